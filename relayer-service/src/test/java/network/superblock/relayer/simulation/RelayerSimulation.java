package network.superblock.relayer.simulation;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.relayer.domain.Relayer;
import network.superblock.relayer.domain.escrow.EscrowEvent.Escrow;
import network.superblock.relayer.domain.escrow.EscrowLifecycle;
import network.superblock.relayer.domain.escrow.EscrowedOrder;
import network.superblock.relayer.domain.escrow.Refund;
import network.superblock.relayer.domain.escrow.RefundCost;
import network.superblock.relayer.domain.keys.KeyBalances;
import network.superblock.relayer.domain.relay.Authorization;
import network.superblock.relayer.domain.relay.Outcome;
import network.superblock.relayer.domain.relay.Purpose;
import network.superblock.relayer.domain.relay.Relay;
import network.superblock.relayer.domain.relay.RelayInput;
import network.superblock.relayer.domain.relay.SkipRule;
import network.superblock.relayer.domain.terms.Budget;
import network.superblock.relayer.domain.terms.Failure;
import network.superblock.relayer.domain.terms.FeeOffer;
import network.superblock.relayer.domain.terms.Terms;
import network.superblock.relayer.simulation.Order.Kind;

/** One seed's users and crashes, and what must be true at their end. */
final class RelayerSimulation {

  private static final long MAX_COST = 400_000_000;
  private static final long SPONSOR_BUDGET = 700_000_000;
  private static final long FEE = 2 * Rollup.BASE_FEE * 500_000;
  private static final long REFUND_FEE = Rollup.BASE_FEE * RefundCost.MAX_GAS * 5 / 4;
  private static final Duration LIFETIME = Duration.ofMinutes(5);

  static final Terms TERMS =
      new Terms(
          List.of(Rollup.CHAIN),
          address(1),
          Map.of(),
          false,
          Wei.of(MAX_COST),
          Wei.of(SPONSOR_BUDGET),
          Duration.ofSeconds(15));

  final Timeline time;
  final Map<Hash32, Order> orders = new LinkedHashMap<>();
  final Store store = new Store();
  final Rollup rollup;
  final XtQueue queue;
  final KeyBalances keys;

  /** The signed orders and transactions whose callers were told that they had failed. */
  private final Set<Hash32> refused = new HashSet<>();

  private Optional<RelayerProcess> relayer = Optional.empty();
  private int ids = 1_000;

  private RelayerSimulation(long seed) {
    time = new Timeline(seed);
    rollup = new Rollup(time, orders);
    queue = new XtQueue(time, rollup, orders);
    keys =
        new KeyBalances(
            IntStream.range(10, 26).mapToObj(RelayerSimulation::address).toList(), Map.of());
  }

  /** Runs a seed, and returns what its orders have ended as. */
  static List<Escrow> run(long seed) {
    var simulation = new RelayerSimulation(seed);
    try {
      simulation.begin();
      simulation.time.runFor(Duration.ofMinutes(130));
      simulation.rollup.isClosed = true;
      simulation.time.runFor(Duration.ofHours(3));
      simulation.checkOrders();
      simulation.checkRequests();
      simulation.checkBudgets();
    } catch (RuntimeException | AssertionError e) {
      throw new AssertionError(
          "the seed %d fails at %s: %s".formatted(seed, simulation.time.now(), e.getMessage()), e);
    }
    return simulation.orders.values().stream().map(it -> it.escrow).toList();
  }

  private void begin() {
    queue.listener = report -> relayer.ifPresent(it -> time.within(50, () -> it.tell(report)));
    time.every(Relayer.TICK, () -> relayer.ifPresent(RelayerProcess::tick));
    if (time.oneIn(4)) {
      // The relayer starts late, on a node that has pruned its first blocks.
      time.disturb(Duration.ofSeconds(40));
      time.after(
          Duration.ofSeconds(40),
          () -> {
            rollup.firstWithLogs = 1L + time.random.nextInt(8);
            start();
          });
    } else {
      start();
    }
    for (var i = time.random.nextInt(6); i > 0; i--) {
      time.within(8 * 60_000, () -> relayer.ifPresent(it -> it.isDoomed = true));
    }
    time.sometimes(
        20,
        () -> open(Kind.HONEST, newUser(), FEE, REFUND_FEE).failuresLeft = time.random.nextInt(3));
    time.sometimes(10, () -> open(Kind.SLIPPING, newUser(), FEE, REFUND_FEE));
    time.within(120_000, () -> open(Kind.COSTLY, newUser(), FEE, 10 * REFUND_FEE));
    time.sometimes(2, () -> takeBackLater(open(Kind.REFUSING, newUser(), FEE, REFUND_FEE)));
    time.sometimes(4, this::openForeign);
    time.within(60_000, this::flood);
    time.sometimes(2, this::burn);
    time.sometimes(12, this::signOrders);
    time.sometimes(12, this::sendTransactions);
  }

  private void start() {
    relayer = Optional.of(new RelayerProcess(this));
  }

  void crash() {
    relayer.orElseThrow().isAlive = false;
    relayer = Optional.empty();
    time.disturb(Duration.ofSeconds(10));
    time.within(10_000, this::start);
  }

  private Order open(Kind kind, Address user, long fee, long refundFee) {
    var isOwn = kind != Kind.FOREIGN && (kind != Kind.BURNING || time.oneIn(2));
    var order =
        new Order(AbiWord.of(++ids), kind, user, time.now().plus(LIFETIME), fee, refundFee, isOwn);
    orders.put(order.id, order);
    rollup.open(order);
    return order;
  }

  private void openForeign() {
    var order = open(Kind.FOREIGN, newUser(), FEE, time.oneIn(2) ? 0 : REFUND_FEE);
    if (time.oneIn(2)) {
      time.within(60_000, () -> rollup.close(order, Escrow.FILLED));
    }
    takeBackLater(order);
  }

  /** May let an order's user refund it, in a race with the relayer or long after that. */
  private void takeBackLater(Order order) {
    if (time.oneIn(2)) {
      var delay = time.oneIn(2) ? Duration.ofSeconds(2) : Duration.ofMinutes(100);
      time.after(LIFETIME.plus(delay), () -> rollup.close(order, Escrow.REFUNDED));
    }
  }

  private void flood() {
    var user = newUser();
    var fee = time.oneIn(2) ? 1 : FEE;
    IntStream.range(0, time.random.nextInt(120)).forEach(_ -> open(Kind.FLOODING, user, fee, 0));
  }

  /** Opens orders whose refunds revert, for one contract or each for its own. */
  private void burn() {
    var user = Optional.of(newUser()).filter(_ -> time.oneIn(2));
    for (var i = time.random.nextInt(32); i > 0; i--) {
      takeBackLater(open(Kind.BURNING, user.orElseGet(this::newUser), 1, REFUND_FEE));
    }
  }

  /** Posts one or two orders with one nonce at once, and may post them again later. */
  private void signOrders() {
    var user = newUser();
    for (var i = time.random.nextInt(2); i >= 0; i--) {
      var request =
          new Relay.Request(
              AbiWord.of(++ids), Relay.Kind.ORDER, Rollup.CHAIN, user, BigInteger.ONE);
      time.within(300, () -> send(request, Purpose.ORDER));
      time.within(20_000, () -> send(request, Purpose.ORDER));
    }
  }

  /** Sends a wallet's transactions, of which one may replace another or follow a nonce gap. */
  private void sendTransactions() {
    var wallet = newUser();
    for (var i = time.random.nextInt(4); i >= 0; i--) {
      var nonce = time.random.nextInt(2);
      var request =
          new Relay.Request(
              AbiWord.of(++ids),
              Relay.Kind.SPONSORED,
              Rollup.CHAIN,
              wallet,
              BigInteger.valueOf(nonce));
      time.within(
          3_000,
          () ->
              send(
                  request,
                  nonce > queue.nonces.getOrDefault(wallet, 0L) ? Purpose.HOLD : Purpose.SPONSOR));
    }
  }

  private void send(Relay.Request request, Purpose purpose) {
    var replaces =
        store.withNonceOf(request).stream().filter(Relay::isHeld).map(Relay::id).collect(toSet());
    var caller = "caller " + time.random.nextInt(4);
    Consumer<Outcome> onOutcome =
        outcome -> {
          if (outcome instanceof Outcome.Failed || outcome instanceof Outcome.KeptAborting) {
            refused.add(request.id());
          }
          assertThat(
                  purpose == Purpose.SPONSOR
                      && replaces.isEmpty()
                      && outcome instanceof Outcome.Kept(var cause)
                      && cause.is(Failure.Delay.QUEUE_CLOSED))
              .as("a paused queue's refusal reaches the wallet")
              .isFalse();
        };
    relayer.ifPresent(it -> {
      refused.remove(request.id());
      it.request(new RelayInput.Received(request, caller, purpose, replaces), onOutcome);
    });
  }

  Authorization authorizationOf(Relay.Request request) {
    var order = Optional.ofNullable(orders.get(request.id()));
    var offer =
        new FeeOffer(
            Rollup.CHAIN,
            Address.ZERO,
            order.map(it -> it.fee).orElse(BigInteger.valueOf(FEE)),
            TERMS.feeRecipient(),
            order.map(it -> it.deadline).orElse(Timeline.START.plus(LIFETIME)),
            false);
    var isOrder = request.kind() == Relay.Kind.ORDER;
    var quote = isOrder ? new SkipRule.OrderQuote(false) : new SkipRule.Estimate(time.now());
    return new Authorization(
        Optional.of(offer).filter(_ -> isOrder),
        Set.of(Rollup.CHAIN),
        order.isEmpty() && time.oneIn(2) ? quote : new SkipRule.NoQuote(),
        Authorization.Payload.NONE);
  }

  private void checkOrders() {
    var oldestOpen = Optional.<Instant>empty();
    for (var order :
        orders.values().stream().filter(it -> it.openedIn >= rollup.firstWithLogs).toList()) {
      var report = requireNonNull(store.orders.get(order.id), () -> "no report of " + order);
      var reported =
          switch (report.state()) {
            case EscrowedOrder.Filled _ -> Escrow.FILLED;
            case EscrowedOrder.Refunded _ -> Escrow.REFUNDED;
            default -> Escrow.OPEN;
          };
      assertThat(reported).as("the report of %s", order).isEqualTo(order.escrow);
      if (Set.of(Kind.HONEST, Kind.SLIPPING, Kind.COSTLY).contains(order.kind)) {
        assertThat(order.escrow)
            .as("%s", report)
            .isEqualTo(order.kind == Kind.HONEST ? Escrow.FILLED : Escrow.REFUNDED);
      }
      if (order.escrow != Escrow.FILLED) {
        assertThat(report.setback().detail()).as("the reason of %s", order).isNotEmpty();
      }
      if (order.escrow == Escrow.OPEN) {
        assertThat(report.refundProblem()).as("the refund problem of %s", order).isNotEmpty();
        oldestOpen = oldestOpen.or(() -> Optional.of(order.deadline).filter(_ -> order.isOwn));
      }
    }
    assertThat(
            relayer
                .orElseThrow()
                .domain
                .oldestOverdue(Rollup.CHAIN, time.now())
                .map(it -> it.deposit().fillDeadline()))
        .as("the oldest overdue order")
        .isEqualTo(oldestOpen);
  }

  private void checkRequests() {
    assertThat(store.all().filter(Relay::isOpen)).as("the open requests").isEmpty();
    assertThat(refused)
        .as("the refused requests that have run")
        .noneMatch(queue.committed::containsKey);
    for (var relay : store.all().filter(it -> !it.isSponsored()).toList()) {
      assertThat(relay.xt().map(Relay.Xt::id))
          .as("the xT of %s", relay)
          .isEqualTo(Optional.ofNullable(queue.committed.get(relay.id())));
    }
  }

  private void checkBudgets() {
    requireHourly("the sponsor's cost", queue.sponsored, SPONSOR_BUDGET);
    for (var pool : Refund.Pool.values()) {
      var mined =
          rollup.mined.stream()
              .filter(it -> it.refund().pool() == pool && !rollup.replayed.contains(it.refund()))
              .toList();
      var overdraft = mined.stream().mapToLong(Rollup.Mined::unpaid).max().orElse(0);
      requireHourly(
          "the unpaid gas of " + pool,
          mined.stream().map(it -> new XtQueue.Paid(it.at(), it.unpaid())).toList(),
          MAX_COST + (pool == Refund.Pool.SUBSIDY ? 0 : overdraft));
    }
    rollup.mined.stream()
        .filter(it -> !it.receipt().succeeded() && !rollup.replayed.contains(it.refund()))
        .collect(groupingBy(it -> it.refund().user()))
        .forEach((user, reverts) ->
            requireHourly(
                "the reverted refunds of " + user,
                reverts.stream().map(it -> new XtQueue.Paid(it.at(), 1)).toList(),
                // A transaction that was replaced can still be mined beside its replacement.
                EscrowLifecycle.MAX_REVERTS + 1));
  }

  private static void requireHourly(String what, List<XtQueue.Paid> payments, long limit) {
    for (var first : payments) {
      var end = first.at().plus(Budget.PERIOD);
      var inHour =
          payments.stream().filter(it -> !it.at().isBefore(first.at()) && it.at().isBefore(end));
      assertThat(inHour.mapToLong(XtQueue.Paid::wei).sum())
          .as("%s from %s on", what, first.at())
          .isLessThanOrEqualTo(limit);
    }
  }

  private Address newUser() {
    return address(++ids);
  }

  private static Address address(int number) {
    return Address.fromHex("0x%040x".formatted(number));
  }
}
