package network.superblock.relayer.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.relayer.domain.EscrowEvent.Escrow;
import network.superblock.relayer.domain.EscrowEvent.Fill;
import network.superblock.relayer.domain.EscrowLifecycle.Effect;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EscrowLifecycleTest {

  private static final Instant DEADLINE = Instant.EPOCH.plus(Duration.ofDays(7));
  private static final EscrowedOrder.Terms TERMS =
      new EscrowedOrder.Terms(
          Hash32.ZERO,
          new ChainId(1),
          Address.ZERO,
          Address.ZERO,
          DEADLINE,
          Address.ZERO,
          BigInteger.ONE,
          true);

  private Instant now = Instant.EPOCH;
  private EscrowedOrder order = EscrowLifecycle.toFill(TERMS, now);

  @Test
  void anOrderThatAlwaysFailsGetsBoundedAttemptsBeforeItsMarginAndAfterItsDeadline() {
    var fills = new ArrayList<Instant>();
    var refunds = new ArrayList<Instant>();
    while (order.state() instanceof EscrowedOrder.Scheduled) {
      var effect = whenDue(Escrow.OPEN, Fill.NONE);
      if (effect != Effect.NONE) {
        (effect == Effect.FILL ? fills : refunds).add(now);
      }
    }

    assertThat(fills).hasSizeBetween(40, 50).startsWith(Instant.EPOCH, Instant.ofEpochSecond(3));
    assertThat(fills.getLast()).isBefore(DEADLINE.minus(EscrowLifecycle.FILL_MARGIN));
    assertThat(refunds).hasSizeBetween(50, 60).startsWith(DEADLINE.plusSeconds(1));
    assertThat(order.state()).isInstanceOf(EscrowedOrder.Abandoned.class);
  }

  @Test
  void theLastXtOfAnOrderExpiresBeforeTheOrderDoes() {
    assertThat(EscrowLifecycle.hasTimeToFill(TERMS, DEADLINE.minusSeconds(31))).isTrue();
    assertThat(EscrowLifecycle.hasTimeToFill(TERMS, DEADLINE.minusSeconds(30))).isFalse();
    assertThat(EscrowLifecycle.FILL_MARGIN).isGreaterThan(RelayLifecycle.XT_LIFETIME);
  }

  @Test
  void waitingForAnXtOrAKeyIsNoAttempt() {
    assertThat(whenDue(Escrow.OPEN, Fill.UNDER_WAY)).isEqualTo(Effect.NONE);
    on(new EscrowEvent.Postponed());

    assertThat(order.state()).isEqualTo(new EscrowedOrder.Filling(now.plusSeconds(1), 0));
  }

  @Test
  void anOrderThatANodeDoesNotKnowIsNeitherFilledNorDropped() {
    assertThat(whenDue(Escrow.NONE, Fill.NONE)).isEqualTo(Effect.NONE);
    assertThat(whenDue(Escrow.OPEN, Fill.NONE)).isEqualTo(Effect.FILL);
  }

  @ParameterizedTest
  @EnumSource
  void anOrderWhoseXtHasCommittedIsNeverFilledAgainOrRefunded(Escrow afterRewind) {
    for (var start : List.of(order, EscrowLifecycle.toRefund(TERMS))) {
      order = start;
      assertThat(whenDue(afterRewind, Fill.COMMITTED)).isEqualTo(Effect.NONE);
      assertThat(whenDue(Escrow.OPEN, Fill.NONE)).isEqualTo(Effect.NONE);
      assertThat(order.state()).isInstanceOf(EscrowedOrder.Filled.class);
    }
  }

  @Test
  void anXtThatTheQueueDoesNotDecideDoesNotHoldUpTheRefund() {
    order = EscrowLifecycle.toRefund(TERMS);

    assertThat(whenDue(Escrow.OPEN, Fill.UNDER_WAY)).isEqualTo(Effect.REFUND);
  }

  @Test
  void aRefundThatAReorgUndoesIsSentAgain() {
    order = EscrowLifecycle.toRefund(TERMS);
    whenDue(Escrow.REFUNDED, Fill.NONE);
    assertThat(order.state()).isInstanceOf(EscrowedOrder.Refunded.class);

    assertThat(whenDue(Escrow.OPEN, Fill.NONE)).isEqualTo(Effect.REFUND);
  }

  @Test
  void anOrderIsLeftToItsUserAfterTwoRefundsHaveReverted() {
    order = EscrowLifecycle.toRefund(TERMS);
    for (var i = 0; i < 2; i++) {
      assertThat(whenDue(Escrow.OPEN, Fill.NONE)).isEqualTo(Effect.REFUND);
      on(new EscrowEvent.RefundSigned(Hash32.ZERO));
      on(new EscrowEvent.RefundReverted());
    }

    assertThat(whenDue(Escrow.OPEN, Fill.NONE)).isEqualTo(Effect.NONE);
    assertThat(order.state()).isInstanceOf(EscrowedOrder.Abandoned.class);
  }

  @Test
  void theBudgetForUnpaidRefundsLastsAnHour() {
    var budget = new RefundBudget(Wei.of(10));

    assertThat(List.of(6, 6, 4, 1))
        .map(cost -> budget.spend(Wei.of(cost), now))
        .containsExactly(true, false, true, false);
    assertThat(budget.spend(Wei.of(10), now.plusSeconds(3_599))).isFalse();
    assertThat(budget.spend(Wei.of(10), now.plusSeconds(3_600))).isTrue();
  }

  private Effect whenDue(Escrow escrow, Fill fill) {
    if (order.state() instanceof EscrowedOrder.Scheduled it) {
      now = it.dueAt();
    }
    return on(new EscrowEvent.Observed(escrow, fill));
  }

  private Effect on(EscrowEvent event) {
    var step = EscrowLifecycle.on(order, event, now);
    order = step.order();
    return step.effect();
  }
}
