package network.superblock.acceptance.bank;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.acceptance.Await;
import network.superblock.api.xt.XtReport;
import network.superblock.cli.command.Exit;
import network.superblock.client.ApiException;
import network.superblock.contracts.node.NodeClient;
import network.superblock.embedded.opstack.OpChainOptions;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.market.ArrivalRate;
import network.superblock.market.BookedXt;
import network.superblock.market.Crowd;
import network.superblock.market.EscrowBooks;
import network.superblock.market.Market;
import network.superblock.market.Trade;
import network.superblock.market.TraderRole;
import network.superblock.market.Wave;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import org.awaitility.core.ThrowingRunnable;

/**
 * Runs the market through faults. It checks the network by the rollups' own JSON-RPC, the public
 * API and the command line.
 */
final class BankRun implements AutoCloseable {
  /** Two cores must also have time to start JVMs. */
  private static final Crowd CROWD =
      Crowd.NOBODY
          .with(TraderRole.SWAPPER, 1)
          .with(TraderRole.RELAYED_SWAPPER, 1)
          .with(TraderRole.SPONSORED_SWAPPER, 1)
          .with(TraderRole.MOVER, 1)
          .with(TraderRole.NEWCOMER, 1)
          .with(TraderRole.LOCAL_TRADER, 1)
          .withGreedyUsers()
          .withPause(Duration.ofSeconds(4));

  /** These users trade from shortly before a fault of the moment {@code RUSH} until its end. */
  private static final Crowd RUSH =
      CROWD
          .with(TraderRole.SWAPPER, 6)
          .with(TraderRole.MOVER, 6)
          .with(TraderRole.NONCE_THIEF, 4)
          .with(TraderRole.ONE_BLOCK, 4)
          .withPause(Duration.ZERO);

  /** One user of each role joins both crowds, if the contracts have on-chain orders. */
  private static final List<TraderRole> ONCHAIN =
      List.of(TraderRole.ONCHAIN_SWAPPER, TraderRole.ONCHAIN_BUYER);

  /** These arrive meanwhile, which is more than two cores can serve. */
  private static final ArrivalRate RUSH_RATE = ArrivalRate.withKeys(15);

  /** While this many wait, nobody else arrives. */
  private static final int RUSH_USERS = 100;

  /** Such a fault waits for a bundle with at least this many xTs. */
  private static final int LARGE_BUNDLE = 5;

  /** A sequencer may pause its votes for a minute, and the users' old xTs must expire. */
  private static final Duration TO_HEAL = Duration.ofMinutes(2);

  /** A rollup that a fault does not concern makes a block this often, even on a busy machine. */
  private static final Duration UNTOUCHED_GAP = Duration.ofSeconds(10);

  /**
   * A held block may outlast its fault by this much. Kafka's clients must connect again, a leader
   * must be elected, and op-node may have to ask again.
   */
  private static final Duration TO_RECOVER = Duration.ofSeconds(20);

  private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(15);

  private final BankNetwork network;
  private final BankOperator operator;
  private final Market market;
  private final Depositor depositor;
  private final HeightWatch onA;
  private final HeightWatch onB;
  private final Arrivals commits = new Arrivals();
  private final Arrivals greedyCommits = new Arrivals();
  private Optional<Wave> lastRush = Optional.empty();
  private int faults;

  BankRun(BankNetwork network, long seed) {
    this.network = network;
    this.operator = new BankOperator(network);
    var contracts = network.forMarket().newestContracts();
    this.market = Market.open(network.forMarket(), contracts, withOnchainOrders(RUSH), seed);
    this.depositor = new Depositor(network.opChains());
    this.onA = new HeightWatch(network.clientsOf(A));
    this.onB = new HeightWatch(network.clientsOf(B));
    market.onCommit(trade -> {
      commits.add();
      if (trade.role().isGreedy()) {
        greedyCommits.add();
      }
    });
  }

  private static Crowd withOnchainOrders(Crowd crowd) {
    var all = crowd;
    for (var role : ONCHAIN) {
      all = all.with(role, 1);
    }
    return all;
  }

  /** Starts the trading, and returns when all is well. */
  void open() {
    step(
        "the start",
        () -> {
          market.start(withOnchainOrders(CROWD));
          heal();
        });
    System.out.println(
        "| At | Fault | Lasted | No block on A | No block on B | No xT | From its end to an xT |");
    System.out.println("|---|---|---|---|---|---|---|");
  }

  /** Injects the fault, waits until the network has healed, and prints the fault's row. */
  void survive(BankFault fault) {
    step("the fault '" + fault + "'", () -> inject(fault));
  }

  /**
   * Ends the trading. Each commit must become final, and the books and the tools must find nothing.
   */
  void closeBooks() {
    step("the closing of the books", this::checkFinalBooks);
  }

  private void step(String name, Runnable step) {
    System.out.println(Instant.now() + " next is " + name);
    try {
      step.run();
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(
          "Failed at %s. The logs are in %s. %s".formatted(name, network.data(), e.getMessage()),
          e);
    }
  }

  private void inject(BankFault fault) {
    switch (fault.moment()) {
      case COMMIT -> greedyCommits.awaitNext("a greedy user's commit");
      case BLOCK -> {
        greedyCommits.awaitNext("a greedy user's commit");
        (fault.stops(A) ? onA : onB).blocks().awaitNext("a block");
      }
      case VOTE -> network.slotReplicas().holdNextDecision();
      case RUSH -> holdLargeBundle();
      case ANY -> {}
    }
    var began = Instant.now();
    network.inject(fault);
    var ended = Instant.now();
    faults++;
    if (fault.moment() == BankFault.Moment.RUSH) {
      lastRush.ifPresent(Wave::stop);
      market.start(withOnchainOrders(CROWD));
    }
    heal();
    evaluate(fault, began, ended);
  }

  private void holdLargeBundle() {
    if (lastRush.isEmpty()) {
      market.addArrivingUsers(RUSH_RATE.role(), RUSH_USERS);
    }
    market.start(withOnchainOrders(RUSH));
    lastRush = Optional.of(market.arrive(RUSH_RATE, TO_HEAL));
    Await.within(TO_HEAL)
        .alias("a large bundle with a greedy user's xT")
        .pollInterval(Duration.ofMillis(1))
        .until(this::holdNextBundleIfItCanBreak);
  }

  /**
   * Other users' xTs fit into a later block too, and so would hide that a rollup has not waited.
   */
  private boolean holdNextBundleIfItCanBreak() {
    network.slotReplicas().holdNextDecision();
    var bundle = network.queue().xts().withStatus(StatusName.STARTED, 500, null).items();
    var users = market.users(TraderRole::isGreedy);
    var greedy = bundle.stream().filter(xt -> !Collections.disjoint(xt.signers(), users)).count();
    if (bundle.size() < LARGE_BUNDLE || greedy == 0) {
      network.slotReplicas().release();
      return false;
    }
    System.out.printf(
        "The fault meets a bundle of %d xTs, %d of them greedy.%n", bundle.size(), greedy);
    return true;
  }

  /** Prints how long a fault has stopped blocks and xTs, and fails if that was too long. */
  private void evaluate(BankFault fault, Instant began, Instant ended) {
    var length = Duration.between(began, ended);
    var gapOnA = onA.blocks().longestGapSince(began);
    var gapOnB = onB.blocks().longestGapSince(began);
    System.out.printf(
        "| %tT | %s | %s | %s | %s | %s | %s |%n",
        began.toEpochMilli(),
        fault,
        seconds(length),
        seconds(gapOnA),
        seconds(gapOnB),
        seconds(commits.longestGapSince(began)),
        seconds(commits.waitAfter(ended)));
    fault
        .longestPause()
        .ifPresent(limit ->
            assertThat(commits.longestGapSince(began)).as("the pause in xTs").isLessThan(limit));
    if (!fault.stops(A) && !fault.stops(B) && length.compareTo(UNTOUCHED_GAP) > 0) {
      assertALocalSwapRanBetween(began, ended);
    }
    if (network.movesLeadFirst(fault)) {
      assertThat(gapOnA)
          .as("the gap of blocks while the lead moves")
          .isLessThan(OpChainOptions.BLOCK_TIME.multipliedBy(2));
    }
    Map.of(A, gapOnA, B, gapOnB)
        .forEach((rollup, gap) -> {
          if (!fault.stops(rollup)) {
            var mayHold =
                network.waitsForDecisions(rollup)
                    && fault.hidesDecisionFrom(rollup)
                    && (fault.stops(rollup.equals(A) ? B : A) || fault.isUpgrade());
            assertThat(gap)
                .as("the gap of blocks on %s, whose programs ran", rollup)
                .isLessThan(mayHold ? length.plus(TO_RECOVER) : UNTOUCHED_GAP);
          }
        });
  }

  private void assertALocalSwapRanBetween(Instant began, Instant ended) {
    var node = new NodeClient(network.clientsOf(B).getFirst());
    assertThat(market.localSwaps())
        .filteredOn(it -> it.sentAt().isAfter(began))
        .as("the local swaps during the fault")
        .anyMatch(it ->
            node.blockOf(it.transaction())
                .map(node::timestampOf)
                .filter(ended::isAfter)
                .isPresent());
  }

  private static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
  }

  /** Waits until all is well, without anybody's help. A broken xT ends the wait and the test. */
  private void heal() {
    var since = Instant.now();
    eventually(() -> {
      requireNoBrokenXt();
      assertTradesSince(since);
      network.assertProgramsRespond();
      operator.doctor(Exit.OK);
    });
  }

  /** A rollup includes its xTs in order, so it owes no older one when it holds a new one. */
  private void assertTradesSince(Instant since) {
    var trades = market.trades().stream().filter(it -> it.endedAt().isAfter(since)).toList();
    var xts =
        trades.stream()
            .filter(it -> it.committed() && it.sentAt().isAfter(since))
            .flatMap(it -> it.xt().stream())
            .toList();
    assertThat(xts)
        .as(() ->
            "new commits; the last trades are " + trades.reversed().stream().limit(8).toList())
        .isNotEmpty();
    assertThat(report(xts.getFirst()))
        .matches(it -> it.status().hasReached(StatusName.INCLUDED), "included");
  }

  private void requireNoBrokenXt() {
    var broken = network.console().xts().withStatus(StatusName.BROKEN, 1, null).items();
    if (!broken.isEmpty()) {
      var xt = report(broken.getFirst().xtId());
      throw new IllegalStateException(
          "xT %s is BROKEN: %s".formatted(xt.xtId(), requireNonNull(xt.reason()).summary()));
    }
  }

  private XtReport report(XtId xt) {
    return network.console().xts().get(xt);
  }

  private void checkFinalBooks() {
    depositor.close();
    ONCHAIN.forEach(role -> eventually(() -> assertFilledAndRefunded(role)));
    market.stop(TO_HEAL);
    var books = market.awaitBalancedBooks(TO_HEAL);
    requireNoBrokenXt();
    books.committed().stream()
        .map(BookedXt::id)
        .forEach(xt ->
            eventually(() ->
                assertThat(report(xt).status()).as("xT %s", xt).isEqualTo(StatusName.FINALIZED)));
    eventually(depositor::assertEachHasArrivedOnce);
    assertThat(market.books().faults()).as("faults in the final books").isEmpty();
    eventually(() -> assertThat(operator.doctor(Exit.OK)).contains("no xT is BROKEN"));
    assertThat(operator.audit(Exit.OK)).containsPattern("result clean  heads [1-9]");
    System.out.printf(
        "The books balance: %d faults, %d xTs committed, none broken, %d on-chain orders filled, %d refunded.%n",
        faults,
        books.committed().size(),
        books.escrows().orders().stream().mapToInt(EscrowBooks.Order::fills).sum(),
        books.escrows().orders().stream().mapToInt(EscrowBooks.Order::refunds).sum());
  }

  private void assertFilledAndRefunded(TraderRole role) {
    assertThat(market.trades())
        .filteredOn(it -> it.role() == role)
        .map(Trade::outcome)
        .as("the outcomes of the orders of %s", role)
        .contains(Trade.Outcome.COMMITTED, Trade.Outcome.FAILED);
  }

  /** Repeats a check until it holds. A process that is still away fails it. */
  private static void eventually(ThrowingRunnable check) {
    var reports = new AtomicInteger(1);
    Await.within(TO_HEAL)
        .conditionEvaluationListener(it -> {
          if (it.getElapsedTimeInMS() > reports.get() * BETWEEN_REPORTS.toMillis()) {
            reports.incrementAndGet();
            System.out.println("Still waiting: " + it.getDescription());
          }
        })
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() -> {
          try {
            check.run();
          } catch (ApiException | UncheckedIOException | JsonRpcException e) {
            throw new AssertionError(e);
          }
        });
  }

  @Override
  public void close() {
    depositor.close();
    onA.close();
    onB.close();
    market.close();
  }
}
