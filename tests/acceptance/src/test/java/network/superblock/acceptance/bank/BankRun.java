package network.superblock.acceptance.bank;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.acceptance.Await;
import network.superblock.api.xt.XtReport;
import network.superblock.cli.command.Exit;
import network.superblock.client.ApiException;
import network.superblock.embedded.opstack.OpChainOptions;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.market.BookedXt;
import network.superblock.market.Books;
import network.superblock.market.Crowd;
import network.superblock.market.Market;
import network.superblock.market.TraderRole;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import org.awaitility.core.ThrowingRunnable;

/**
 * Runs the market through faults. It judges the network by the rollups' own JSON-RPC, the public
 * API and the command line.
 */
final class BankRun implements AutoCloseable {
  /** Two cores must also have time to start JVMs. */
  private static final Crowd CROWD =
      Crowd.NOBODY
          .with(TraderRole.SWAPPER, 1)
          .with(TraderRole.RELAYED_SWAPPER, 1)
          .with(TraderRole.MOVER, 1)
          .with(TraderRole.NEWCOMER, 1)
          .with(TraderRole.LOCAL_TRADER, 1)
          .withGreedyUsers()
          .withPause(Duration.ofSeconds(4));

  /** A sequencer may pause its votes for a minute, and the users' old xTs must expire. */
  private static final Duration TO_HEAL = Duration.ofMinutes(2);

  /**
   * A fault outside a rollup may cost it a block time and {@code max-block-delay}. We allow twice
   * that.
   */
  private static final Duration UNTOUCHED_GAP = Duration.ofSeconds(10);

  private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(15);

  private final BankNetwork network;
  private final BankOperator operator;
  private final Market market;
  private final HeightWatch onA;
  private final HeightWatch onB;
  private final Arrivals commits = new Arrivals();
  private final Arrivals greedyCommits = new Arrivals();
  private final List<Incident> incidents = new ArrayList<>();
  private final Set<XtId> excused = new HashSet<>();
  private final Set<XtId> resumed = new HashSet<>();

  BankRun(BankNetwork network, long seed) {
    this.network = network;
    this.operator = new BankOperator(network);
    this.market = Market.open(network.forMarket(), CROWD, seed);
    this.onA = new HeightWatch(network.clientsOf(A));
    this.onB = new HeightWatch(network.clientsOf(B));
    market.onCommit(trade -> {
      commits.add();
      if (trade.role() == TraderRole.NONCE_THIEF || trade.role() == TraderRole.ONE_BLOCK) {
        greedyCommits.add();
      }
    });
  }

  /** Starts the trading, and returns when all is well. */
  void open() {
    step(
        "the start",
        () -> {
          market.start();
          heal();
        });
    System.out.println(
        "| At | Fault | No block on A | No block on B | No xT | Healed after | Broken xTs |");
    System.out.println("|---|---|---|---|---|---|---|");
  }

  /** Strikes, waits until the network has healed, and prints the fault's row. */
  void survive(BankFault fault) {
    step("the fault '" + fault + "'", () -> strike(fault));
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

  private void strike(BankFault fault) {
    switch (fault.moment()) {
      case COMMIT -> greedyCommits.awaitNext("a greedy user's commit");
      case BLOCK -> {
        greedyCommits.awaitNext("a greedy user's commit");
        (fault.stops(A) ? onA : onB).blocks().awaitNext("a block");
      }
      case VOTE -> network.holdNextDecision();
      case ANY -> {}
    }
    var brokenBefore = excused.size();
    incidents.add(network.strike(fault));
    heal();

    var began = incidents.getLast().began();
    var gapOnA = onA.blocks().longestGapSince(began);
    var gapOnB = onB.blocks().longestGapSince(began);
    System.out.printf(
        "| %tT | %s | %s | %s | %s | %s | %d |%n",
        began.toEpochMilli(),
        fault,
        seconds(gapOnA),
        seconds(gapOnB),
        seconds(commits.longestGapSince(began)),
        seconds(Duration.between(began, Instant.now())),
        excused.size() - brokenBefore);
    fault
        .longestPause()
        .ifPresent(limit ->
            assertThat(commits.longestGapSince(began)).as("the pause in xTs").isLessThan(limit));
    if (network.movesLeadFirst(fault)) {
      assertThat(gapOnA)
          .as("the gap of blocks while the lead moves")
          .isLessThan(OpChainOptions.BLOCK_TIME.multipliedBy(2));
    }
    Map.of(A, gapOnA, B, gapOnB)
        .forEach((rollup, gap) -> {
          if (!fault.stops(rollup)) {
            assertThat(gap)
                .as("the gap of blocks on %s, which was not struck", rollup)
                .isLessThan(UNTOUCHED_GAP);
          }
        });
  }

  private static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
  }

  /** Waits until all is well. Nobody helps, unless an xT has broken with an excuse. */
  private void heal() {
    var since = Instant.now();
    var broken = new ArrayList<XtReport>();
    eventually(() -> {
      broken.addAll(newlyBroken());
      if (broken.isEmpty()) {
        assertTradesSince(since);
        network.assertProgramsAnswer();
        operator.doctor(Exit.OK);
      }
    });
    if (!broken.isEmpty()) {
      broken.forEach(this::requireExcuse);
      resume();
      heal();
    }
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

  private List<XtReport> newlyBroken() {
    return network.console().xts().withStatus(StatusName.BROKEN, 500, null).items().stream()
        .map(XtReport::xtId)
        .filter(it -> !excused.contains(it))
        .map(this::report)
        .toList();
  }

  private XtReport report(XtId xt) {
    return network.console().xts().get(xt);
  }

  private void requireExcuse(XtReport xt) {
    var timeline = requireNonNull(xt.timeline());
    var committedAt =
        timeline.stream().filter(it -> it.status().wasCommitted()).findFirst().orElseThrow().at();
    var startedAt =
        timeline.stream().filter(it -> it.status() == StatusName.STARTED).toList().getLast().at();
    var reason = requireNonNull(xt.reason());
    var story =
        "xT %s, committed at %s, is BROKEN: %s".formatted(xt.xtId(), committedAt, reason.summary());
    assertThat(reason.chains())
        .as("%s", story)
        .isNotEmpty()
        .allMatch(
            rollup -> incidents.stream().anyMatch(it -> it.excuses(rollup, startedAt, committedAt)),
            "excused");
    if (excused.add(xt.xtId())) {
      System.out.println("Excused: " + story);
    }
  }

  /** The tools must show the damage that the books show. Then the admins resume the pair. */
  private void resume() {

    var broken =
        balancedBooks().broken().stream().filter(it -> !resumed.contains(it.id())).toList();
    var split =
        broken.stream()
            .filter(xt -> xt.legs().stream().anyMatch(leg -> !leg.runs().isEmpty()))
            .map(xt -> xt.id().toString())
            .toArray(String[]::new);
    eventually(() -> {
      network.assertProgramsAnswer();
      assertThat(operator.doctor(Exit.NO))
          .contains("are a suspended pair")
          .contains(broken.stream().map(xt -> xt.id() + " is BROKEN").toList());
      if (split.length == 0) {
        operator.audit(Exit.OK);
      } else {
        assertThat(operator.audit(Exit.NO)).containsAnyOf(split);
      }
    });
    operator.resumeThePair();
    eventually(() -> assertThat(network.console().slots().suspendedPairs()).isEmpty());
    resumed.addAll(excused);
    market.start();
  }

  /** Stops the market. The books correct the supply by what the legs of broken xTs have done. */
  private Books balancedBooks() {
    market.stop(TO_HEAL);
    var books = market.awaitBalancedBooks(TO_HEAL);
    books.broken().forEach(xt -> requireExcuse(report(xt.id())));
    return books;
  }

  private void checkFinalBooks() {
    var books = balancedBooks();
    books.committed().stream()
        .map(BookedXt::id)
        .filter(it -> !excused.contains(it))
        .forEach(xt ->
            eventually(() ->
                assertThat(report(xt).status()).as("xT %s", xt).isEqualTo(StatusName.FINALIZED)));
    assertThat(market.books().faults()).as("faults in the final books").isEmpty();
    eventually(() ->
        assertThat(operator.doctor(Exit.OK))
            .contains(excused.isEmpty() ? "no xT is BROKEN" : "stops no pair any more"));
    assertThat(operator.audit(Exit.OK)).containsPattern("result clean  heads [1-9]");
    System.out.printf(
        "The books balance: %d faults, %d xTs committed, %d of them broken.%n",
        incidents.size(), books.committed().size(), excused.size());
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
    onA.close();
    onB.close();
    market.close();
  }
}
