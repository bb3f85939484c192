package network.superblock.slot.metrics;

import static network.superblock.slot.metrics.SlotRecords.GENESIS;
import static network.superblock.slot.metrics.SlotRecords.SCHEDULE;
import static network.superblock.slot.metrics.SlotRecords.open;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.settlement.ChainPair;
import network.superblock.service.clock.ManualClock;
import org.junit.jupiter.api.Test;
import org.springframework.boot.health.contributor.Status;

class SlotHealthTest {

  private final ManualClock clock = new ManualClock(GENESIS.minusSeconds(1));
  private final SlotHealth health = new SlotHealth(SCHEDULE, clock);

  /** A slot starts at the cutover of the one before. */
  @Test
  void aStuckSlotTurnsItRedWithinTwoSlots() {
    assertThat(slots()).isEqualTo(Status.UNKNOWN);
    clock.set(GENESIS);
    read(open(1));
    assertThat(slots()).isEqualTo(Status.UP);
    clock.set(SCHEDULE.cutoverOf(new Slot(2)).minusMillis(1));
    assertThat(slots()).isEqualTo(Status.UP);
    clock.set(SCHEDULE.cutoverOf(new Slot(2)));
    assertThat(slots()).isEqualTo(Status.DOWN);
    assertThat(health.slots().getDetails())
        .containsEntry("slot", 3L)
        .containsEntry("started", 1L)
        .containsKey("reason");
    read(open(3));
    assertThat(slots()).isEqualTo(Status.UP);
  }

  @Test
  void aReplicaThatReadsNothingIsRedWithinTwoSlotsOfItsStart() {
    clock.set(SCHEDULE.startOf(new Slot(100)));
    var late = new SlotHealth(SCHEDULE, clock);
    assertThat(late.slots().getStatus()).isEqualTo(Status.UNKNOWN);
    clock.set(SCHEDULE.startOf(new Slot(102)));
    assertThat(late.slots().getStatus()).isEqualTo(Status.DOWN);
  }

  @Test
  void aNetworkThatNeverStartsIsRed() {
    clock.set(SCHEDULE.startOf(new Slot(3)));
    assertThat(slots()).isEqualTo(Status.DOWN);
  }

  @Test
  void aRollupIsUnresponsiveWhenItHadNoBlockInTwoSlots() {
    assertThat(rollups()).isEqualTo(Status.UNKNOWN);
    read(open(3, startOf(2), startOf(1)));
    assertThat(rollups()).isEqualTo(Status.UP);
    clock.set(startOf(4));
    read(open(4, startOf(3), startOf(1)));
    assertThat(rollups()).isEqualTo(Status.DOWN);
    assertThat(health.rollups().getDetails())
        .containsEntry(
            "77777", "block 3 in slot 3, 12 s old when this slot opened, 1 bundles outstanding")
        .containsEntry(
            "88888", "block 3 in slot 1, 36 s old when this slot opened, 1 bundles outstanding");
    read(open(5, startOf(4), startOf(4)));
    assertThat(rollups()).isEqualTo(Status.UP);
  }

  @Test
  void aSuspendedPairIsRedUntilItIsResumed() {
    read(open(3, startOf(2), startOf(2), ChainPair.of(SlotRecords.A, SlotRecords.B)));
    assertThat(health.pairs().getStatus()).isEqualTo(Status.DOWN);
    assertThat(health.pairs().toString()).contains("77777 and 88888", "alerts.md#pairsuspended");
    read(open(4));
    assertThat(health.pairs().getStatus()).isEqualTo(Status.UP);
  }

  private static Instant startOf(long slot) {
    return SCHEDULE.startOf(new Slot(slot));
  }

  private Status slots() {
    return health.slots().getStatus();
  }

  private Status rollups() {
    return health.rollups().getStatus();
  }

  private void read(SlotRecord record) {
    SlotRecords.read(health, record, clock.instant());
  }
}
