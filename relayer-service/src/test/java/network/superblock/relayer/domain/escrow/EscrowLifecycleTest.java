package network.superblock.relayer.domain.escrow;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.relayer.domain.escrow.EscrowEvent.Committed;
import network.superblock.relayer.domain.escrow.EscrowEvent.Escrow;
import network.superblock.relayer.domain.escrow.EscrowEvent.GaveUp;
import network.superblock.relayer.domain.escrow.EscrowEvent.NotFilled;
import network.superblock.relayer.domain.escrow.EscrowEvent.NotRefunded;
import network.superblock.relayer.domain.escrow.EscrowEvent.Observed;
import network.superblock.relayer.domain.escrow.EscrowEvent.Postponed;
import network.superblock.relayer.domain.escrow.EscrowEvent.RefundReverted;
import network.superblock.relayer.domain.escrow.EscrowEvent.Rewound;
import network.superblock.relayer.domain.relay.RelayLifecycle;
import network.superblock.relayer.domain.terms.Setback;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EscrowLifecycleTest {

  private static final Instant DEADLINE = Instant.EPOCH.plus(Duration.ofDays(7));
  private static final EscrowedOrder.Deposit DEPOSIT =
      new EscrowedOrder.Deposit(
          Hash32.ZERO,
          new ChainId(1),
          Address.ZERO,
          Address.ZERO,
          DEADLINE,
          Address.ZERO,
          BigInteger.ONE,
          true,
          1);
  private static final Setback REVERT = new Setback("It reverts", Bytes.EMPTY, false);
  private static final Setback BUSY = new Setback("No key is free", Bytes.EMPTY, true);

  private Instant now = Instant.EPOCH;
  private EscrowedOrder order = EscrowLifecycle.found(DEPOSIT, Optional.empty(), now);

  @Test
  void anOrderThatAlwaysFailsGetsBoundedAttemptsBeforeItsMarginAndAfterItsDeadline() {
    var fills = new ArrayList<Instant>();
    var refunds = new ArrayList<Instant>();
    while (dueAt().isBefore(EscrowLifecycle.lastStartOf(DEPOSIT))) {
      whenDue(new NotFilled(REVERT));
      fills.add(now);
    }
    whenDue(new GaveUp());
    while (order.state() instanceof EscrowedOrder.Scheduled) {
      whenDue(new NotRefunded("It would fail", false));
      refunds.add(now);
    }

    assertThat(fills).hasSizeBetween(40, 50).startsWith(Instant.EPOCH, Instant.ofEpochSecond(3));
    assertThat(refunds).hasSizeBetween(50, 60).startsWith(DEADLINE.plusSeconds(1));
    assertThat(order.state()).isInstanceOf(EscrowedOrder.Abandoned.class);
    assertThat(order.refundProblem()).isEqualTo("It would fail");
  }

  @Test
  void theLastXtOfAnOrderExpiresBeforeTheOrderDoes() {
    assertThat(Stream.of(31, 30))
        .map(left -> EscrowLifecycle.found(DEPOSIT, Optional.empty(), DEADLINE.minusSeconds(left)))
        .map(it -> it.state() instanceof EscrowedOrder.Filling)
        .containsExactly(true, false);
    assertThat(EscrowLifecycle.FILL_MARGIN).isGreaterThan(RelayLifecycle.XT_LIFETIME);
  }

  @Test
  void waitingForCapacityIsNoAttemptAndHidesNoRealCause() {
    whenDue(new Postponed(BUSY));
    assertThat(order.state()).isEqualTo(new EscrowedOrder.Filling(now, 0));
    assertThat(order.setback()).isEqualTo(BUSY);

    Stream.of(new NotFilled(REVERT), new Postponed(BUSY), new NotFilled(BUSY), new GaveUp())
        .forEach(this::whenDue);
    assertThat(order.setback()).isEqualTo(REVERT);
  }

  @Test
  void anOrderThatNeverHadItsTurnSaysSo() {
    whenDue(new GaveUp());

    assertThat(order.setback().detail()).contains("no capacity");
  }

  @ParameterizedTest
  @EnumSource
  void anOrderWhoseXtHasCommittedIsNeverFilledAgainOrRefunded(Escrow afterRewind) {
    Stream.of(new Committed(), new Rewound(), new Observed(afterRewind, 2)).forEach(this::whenDue);

    assertThat(order.state()).isInstanceOf(EscrowedOrder.Filled.class);
  }

  @Test
  void aRefundThatAReorgUndoesIsDueAgain() {
    Stream.of(new GaveUp(), new Observed(Escrow.REFUNDED, 2)).forEach(this::whenDue);
    assertThat(order.state()).isEqualTo(new EscrowedOrder.Refunded(2));

    whenDue(new Rewound());
    assertThat(order.state()).isEqualTo(new EscrowedOrder.Refunding(now, 0));
  }

  @Test
  void anOrderIsLeftToItsUserAfterTwoRefundsHaveRevertedAndStillFollowsItsEscrow() {
    Stream.of(new GaveUp(), new RefundReverted(), new RefundReverted()).forEach(this::whenDue);
    assertThat(order.state()).isInstanceOf(EscrowedOrder.Abandoned.class);

    whenDue(new Observed(Escrow.REFUNDED, 2));
    assertThat(order.isOpen()).isFalse();
    assertThat(order.refundProblem()).isEmpty();
  }

  private Instant dueAt() {
    return order.state() instanceof EscrowedOrder.Scheduled it ? it.dueAt() : now;
  }

  private void whenDue(EscrowEvent event) {
    now = dueAt();
    order = EscrowLifecycle.on(order, event, now);
  }
}
