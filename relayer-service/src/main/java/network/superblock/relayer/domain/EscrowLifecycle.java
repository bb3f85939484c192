package network.superblock.relayer.domain;

import java.time.Duration;
import java.time.Instant;
import network.superblock.relayer.domain.EscrowEvent.Escrow;
import network.superblock.relayer.domain.EscrowEvent.Fill;
import network.superblock.relayer.domain.EscrowEvent.Observed;
import network.superblock.relayer.domain.EscrowEvent.Postponed;
import network.superblock.relayer.domain.EscrowEvent.RefundReverted;
import network.superblock.relayer.domain.EscrowEvent.RefundSigned;
import network.superblock.relayer.domain.EscrowedOrder.Abandoned;
import network.superblock.relayer.domain.EscrowedOrder.Filled;
import network.superblock.relayer.domain.EscrowedOrder.Filling;
import network.superblock.relayer.domain.EscrowedOrder.RefundSent;
import network.superblock.relayer.domain.EscrowedOrder.Refunded;
import network.superblock.relayer.domain.EscrowedOrder.Refunding;
import network.superblock.relayer.domain.EscrowedOrder.State;
import network.superblock.relayer.domain.EscrowedOrder.Terms;

/**
 * Decides when an on-chain order gets an attempt to fill it, and when its refund. {@link
 * RelayLifecycle} follows each attempt's xT. See docs/operators/relayer.md, "On-chain orders".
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
  static final int MAX_REVERTS = 2;

  private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);

  /** Each pause is this much longer than the last, so a week has about fifty attempts. */
  private static final double BACKOFF = 1.25;

  /** The action that the relayer takes for an order. */
  public enum Effect {
    NONE,
    /** Simulate the order, and sign an xT for it. */
    FILL,
    /** Send a refund, if it is affordable. */
    REFUND
  }

  /** The result of an event. */
  public record Step(EscrowedOrder order, Effect effect) {}

  private record When(State state, EscrowEvent event) {}

  private final Terms terms;
  private final Instant now;

  private EscrowLifecycle(Terms terms, Instant now) {
    this.terms = terms;
    this.now = now;
  }

  /** Returns a new order that the relayer tries to fill. */
  public static EscrowedOrder toFill(Terms terms, Instant now) {
    return new EscrowedOrder(terms, new Filling(now, 0));
  }

  /** Returns a new order that the relayer can only refund. */
  public static EscrowedOrder toRefund(Terms terms) {
    return new EscrowedOrder(terms, new Refunding(terms.fillDeadline().plusSeconds(1), 0));
  }

  /** Returns whether an attempt to fill an order may still start. */
  public static boolean hasTimeToFill(Terms terms, Instant now) {
    return now.isBefore(lastStartOf(terms));
  }

  private static Instant lastStartOf(Terms terms) {
    return terms.fillDeadline().minus(FILL_MARGIN);
  }

  /** Applies an event to an order. An event that has no meaning in its state changes nothing. */
  public static Step on(EscrowedOrder order, EscrowEvent event, Instant now) {
    return new EscrowLifecycle(order.terms(), now).on(order.state(), event);
  }

  private Step on(State state, EscrowEvent event) {
    return switch (new When(state, event)) {
      case When(Filled _, _), When(Abandoned _, _) -> to(state);
      // A commit counts even if a rewind has opened the escrow again. The other rollups may have
      // paid, so a second fill or a refund would pay the user twice.
      case When(_, Observed(var escrow, var fill))
          when fill == Fill.COMMITTED || escrow == Escrow.FILLED ->
          to(new Filled());
      case When(_, Observed(var escrow, _)) when escrow == Escrow.REFUNDED -> to(new Refunded());

      case When(Filling _, Observed _) when !hasTimeToFill(terms, now) ->
          to(toRefund(terms).state());
      case When(Filling s, Observed(_, var fill)) when fill == Fill.UNDER_WAY -> soon(s);
      case When(Filling s, Postponed _) -> soon(s);
      // A node that lags behind the opening block does not know the order either, so it stays.
      case When(Filling s, Observed(var escrow, _)) ->
          to(backoff(s), escrow == Escrow.OPEN ? Effect.FILL : Effect.NONE);

      case When(Refunding s, Observed(var escrow, _)) -> refund(s.reverts(), escrow);
      case When(RefundSent s, Observed(var escrow, _)) -> refund(s.reverts(), escrow);
      case When(Refunded _, Observed(var escrow, _)) -> refund(0, escrow);
      case When(Refunding s, RefundSigned(var transaction)) ->
          to(new RefundSent(now, s.reverts(), transaction));
      case When(RefundSent s, RefundReverted _) -> to(new Refunding(now, s.reverts() + 1));

      case When(_, Postponed _), When(_, RefundSigned _), When(_, RefundReverted _) -> to(state);
    };
  }

  private Step soon(Filling filling) {
    return to(new Filling(now.plus(SHORTEST_PAUSE), filling.attempts()));
  }

  /** Counts an attempt, and schedules the next one in case it fails. */
  private Filling backoff(Filling filling) {
    var pause = RelayLifecycle.RETRY_DELAY.toMillis() * Math.pow(BACKOFF, filling.attempts());
    var left = Duration.between(now, lastStartOf(terms)).toMillis();
    return new Filling(now.plusMillis(Math.min((long) pause, left)), filling.attempts() + 1);
  }

  /** Starts a refund, and schedules the next one in case none is sent. */
  private Step refund(int reverts, Escrow escrow) {
    var overdue = Duration.between(terms.fillDeadline(), now);
    if (reverts >= MAX_REVERTS || overdue.compareTo(REFUND_PERIOD) > 0) {
      return to(new Abandoned());
    }
    var pause = Math.max(SHORTEST_PAUSE.toMillis(), (long) (overdue.toMillis() * (BACKOFF - 1)));
    return to(
        new Refunding(now.plusMillis(pause), reverts),
        escrow == Escrow.OPEN ? Effect.REFUND : Effect.NONE);
  }

  private Step to(State state) {
    return to(state, Effect.NONE);
  }

  private Step to(State state, Effect effect) {
    return new Step(new EscrowedOrder(terms, state), effect);
  }
}
