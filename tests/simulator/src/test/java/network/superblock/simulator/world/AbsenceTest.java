package network.superblock.simulator.world;

import static network.superblock.simulator.world.Scene.A;
import static network.superblock.simulator.world.Scene.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.XtsOverdue;
import network.superblock.xtqueue.domain.status.XtStatus;
import org.junit.jupiter.api.Test;

/** A rollup stays away although the network waits for its block with a committed xT. */
class AbsenceTest {

  private static final int THREE_SLOTS = 9_000;
  private static final int SLOTS_BEYOND_MAX_MISSED_SEALS = 7;

  @Test
  void itComesBackAfterThreeSlots() {
    Scene.playFor(
        THREE_SLOTS,
        s ->
            s.upon(
                Decided.class::isInstance,
                () -> {
                  s.excuse(A);
                  s.rollup(A).sequencer().crashFor(s.downtime());
                  var other = s.world().users().request(XtKind.PING_PONG, List.of(B, Scene.C));
                  s.world().users().submit(other, Duration.ofMinutes(5));
                  s.after(
                      2_000,
                      () ->
                          assertThat(s.said(Decided.class))
                              .as("the others go on")
                              .anyMatch(end ->
                                  end.xts().contains(other.id()) && end.decision().isCommit()));
                }),
        s -> {
          assertThat(s.said(SlotClosed.class)).anyMatch(closed -> closed.leftOut().contains(B));
          assertThat(FinalChecks.isSettled(s.status())).isTrue();
        });
  }

  @Test
  void itKeepsItsBlocksIfItIsCutOffForLongerThanMaxMissedSeals() {
    Scene.playForSlots(
        SLOTS_BEYOND_MAX_MISSED_SEALS,
        s ->
            s.upon(
                Decided.class::isInstance,
                () -> s.after(100, () -> s.rollup(A).sequencer().cutOffFor(s.downtime()))),
        s -> {
          assertThat(s.said(XtsOverdue.class)).isNotEmpty();
          assertThat(FinalChecks.isSettled(s.status())).isTrue();
        });
  }

  @Test
  void itsPartnersSettleIfItNeverComesBack() {
    Scene.playFor(
        0,
        s -> s.upon(Decided.class::isInstance, () -> s.world().abandon(s.rollup(A))),
        s -> {
          assertThat(s.said(XtsOverdue.class)).isNotEmpty();
          assertThat(s.said(SlotClosed.class).getLast().leftOut()).containsExactly(A);
          assertThat(s.status()).isInstanceOf(XtStatus.Committed.class);
        });
  }
}
