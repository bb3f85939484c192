package network.superblock.relayer.domain.escrow;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import network.superblock.ethereum.Bytes;
import network.superblock.relayer.domain.escrow.EscrowEvent.Committed;
import network.superblock.relayer.domain.escrow.EscrowEvent.Escrow;
import network.superblock.relayer.domain.escrow.EscrowEvent.GaveUp;
import network.superblock.relayer.domain.escrow.EscrowEvent.NotFilled;
import network.superblock.relayer.domain.escrow.EscrowEvent.NotRefunded;
import network.superblock.relayer.domain.escrow.EscrowEvent.Observed;
import network.superblock.relayer.domain.escrow.EscrowEvent.Postponed;
import network.superblock.relayer.domain.escrow.EscrowEvent.RefundPending;
import network.superblock.relayer.domain.escrow.EscrowEvent.RefundReverted;
import network.superblock.relayer.domain.escrow.EscrowEvent.Rewound;
import network.superblock.relayer.domain.escrow.EscrowedOrder.Abandoned;
import network.superblock.relayer.domain.escrow.EscrowedOrder.Deposit;
import network.superblock.relayer.domain.escrow.EscrowedOrder.Filled;
import network.superblock.relayer.domain.escrow.EscrowedOrder.Filling;
import network.superblock.relayer.domain.escrow.EscrowedOrder.Refunded;
import network.superblock.relayer.domain.escrow.EscrowedOrder.Refunding;
import network.superblock.relayer.domain.escrow.EscrowedOrder.State;
import network.superblock.relayer.domain.relay.RelayLifecycle;
import network.superblock.relayer.domain.terms.Setback;

/**
 * The state machine of an on-chain order, which says when it is due for an attempt or a refund. See
 * docs/operators/relayer.md, "On-chain orders".
 */
public final class EscrowLifecycle {

  /**
   * No attempt starts with less than this time left. The attempt's xT then expires well before the
   * order does, so a rollup that includes it a few blocks late can still execute it.
   */
  public static final Duration FILL_MARGIN = RelayLifecycle.XT_LIFETIME.plusSeconds(10);

  /** How long after its deadline the relayer tries to refund an order. */
  static final Duration REFUND_PERIOD = Duration.ofDays(7);

  /** Limits an order's refunds, since a user can accept ether in an estimate but not in a block. */
  public static final int MAX_REVERTS = 2;

  static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);

  /** Each pause is this much longer than the last, so a week has about fifty attempts. */
  private static final double BACKOFF = 1.25;

  private static final Setback NO_TURN =
      new Setback(
          "The relayer had no capacity for the order before its deadline", Bytes.EMPTY, true);

  private record When(State state, EscrowEvent event) {}

  private final EscrowedOrder order;
  private final Instant now;

  private EscrowLifecycle(EscrowedOrder order, Instant now) {
    this.order = order;
    this.now = now;
  }

  /**
   * Returns an order that was just found.
   *
   * @param defect why no relayer could fill it, if that is so
   */
  public static EscrowedOrder found(Deposit deposit, Optional<String> defect, Instant now) {
    var objection = defect;
    if (!deposit.isOwn()) {
      objection = Optional.of("The order names another relayer");
    } else if (!now.isBefore(lastStartOf(deposit))) {
      objection =
          Optional.of(
              "The relayer found the order less than %d seconds before its deadline"
                  .formatted(FILL_MARGIN.toSeconds()));
    }
    return new EscrowedOrder(
        deposit,
        objection.isEmpty() ? new Filling(now, 0) : toRefund(deposit),
        objection.map(it -> new Setback(it, Bytes.EMPTY, false)).orElse(Setback.NONE),
        "");
  }

  /** Returns the time from which no attempt to fill an order starts. */
  static Instant lastStartOf(Deposit deposit) {
    return deposit.fillDeadline().minus(FILL_MARGIN);
  }

  private static Refunding toRefund(Deposit deposit) {
    return new Refunding(deposit.fillDeadline().plusSeconds(1), 0);
  }

  /** Applies an event to an order. An event that has no meaning in its state changes nothing. */
  public static EscrowedOrder on(EscrowedOrder order, EscrowEvent event, Instant now) {
    return new EscrowLifecycle(order, now).on(event);
  }

  private EscrowedOrder on(EscrowEvent event) {
    return switch (new When(order.state(), event)) {
      // A commit counts even if a rewind has opened the escrow again. The other rollups may have
      // paid, so a second fill or a refund would pay the user twice.
      case When(Filled _, _) -> order;
      case When(_, Committed _) -> to(new Filled(), "");
      case When(_, Observed(var escrow, _)) when escrow == Escrow.FILLED -> to(new Filled(), "");
      case When(_, Observed(var escrow, var height)) when escrow == Escrow.REFUNDED ->
          to(new Refunded(height), "");
      case When(Refunded _, Rewound _) -> to(new Refunding(now, 0), "");

      case When(Filling s, NotFilled(var setback)) -> after(setback, backoff(s));
      case When(Filling s, Postponed(var setback)) -> after(setback, s);
      // An attempt can end after the order's time is up.
      case When(Refunding s, NotFilled(var setback)) -> after(setback, s);
      case When(Filling _, GaveUp _) ->
          after(
              order.setback().equals(Setback.NONE) ? NO_TURN : Setback.NONE,
              toRefund(order.deposit()));

      case When(Refunding s, RefundPending _) -> to(later(s.reverts()), "");
      case When(Refunding _, NotRefunded(var problem, var isFinal)) when isFinal || isLate() ->
          to(new Abandoned(), problem);
      case When(Refunding s, NotRefunded(var problem, _)) -> to(later(s.reverts()), problem);
      case When(Refunding s, RefundReverted _) when s.reverts() + 1 >= MAX_REVERTS ->
          to(new Abandoned(), "Two refunds have reverted in a block");
      case When(Refunding s, RefundReverted _) -> to(new Refunding(now, s.reverts() + 1), "");

      case When(_, Observed _),
          When(_, NotFilled _),
          When(_, Postponed _),
          When(_, GaveUp _),
          When(_, RefundPending _),
          When(_, NotRefunded _),
          When(_, RefundReverted _),
          When(_, Rewound _) ->
          order;
    };
  }

  /** Counts an attempt, and schedules the next one. */
  private Filling backoff(Filling filling) {
    var pause = RelayLifecycle.RETRY_DELAY.toMillis() * Math.pow(BACKOFF, filling.attempts());
    var left = Duration.between(now, lastStartOf(order.deposit())).toMillis();
    return new Filling(now.plusMillis(Math.min((long) pause, left)), filling.attempts() + 1);
  }

  /** Schedules the next look at a refund, after a pause that grows with the order's delay. */
  private Refunding later(int reverts) {
    var pause = Math.max(SHORTEST_PAUSE.toMillis(), (long) (overdue().toMillis() * (BACKOFF - 1)));
    return new Refunding(now.plusMillis(pause), reverts);
  }

  private boolean isLate() {
    return overdue().compareTo(REFUND_PERIOD) > 0;
  }

  private Duration overdue() {
    return Duration.between(order.deposit().fillDeadline(), now);
  }

  private EscrowedOrder after(Setback setback, State state) {
    return new EscrowedOrder(
        order.deposit(), state, order.setback().then(setback), order.refundProblem());
  }

  private EscrowedOrder to(State state, String refundProblem) {
    return new EscrowedOrder(order.deposit(), state, order.setback(), refundProblem);
  }
}
