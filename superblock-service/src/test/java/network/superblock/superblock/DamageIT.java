package network.superblock.superblock;

import static network.superblock.api.superblock.SuperblockState.FINALIZED;
import static network.superblock.api.superblock.SuperblockState.INCLUDED;
import static network.superblock.api.superblock.SuperblockState.QUEUED;
import static network.superblock.api.superblock.SuperblockState.SENT;

import network.superblock.superblock.check.SlotScript.WrittenSlot;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/**
 * The service with rows that somebody has damaged: it says which, and goes on once they are whole.
 */
@Timeout(240)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("acceptance")
class DamageIT {

  @AutoClose private final PublishingFixture fixture = PublishingFixture.start();

  @Test
  void haltsAtARowThatDoesNotReadAndGoesOnWhenItIsPutRight() {
    var damaged = fixture.build();
    fixture.mineUntil(number(damaged), FINALIZED);
    corrupt(damaged);

    awaitHalt(damaged, "stored data cannot be read");
    var next = fixture.build();
    fixture.awaitStatus(number(next), QUEUED);
    mend(damaged);
    fixture.mineUntil(number(next), FINALIZED);
    fixture.awaitUp();
  }

  @Test
  void clearsAFaultOfASuperblockThatL1HasReorgedOut() {
    var damaged = fixture.build();
    fixture.awaitStatus(number(damaged), SENT);
    fixture.l1.mine(1);
    fixture.awaitStatus(number(damaged), INCLUDED);
    corrupt(damaged);
    awaitHalt(damaged, "stored data cannot be read");
    fixture.l1.reorg(1);
    fixture.awaitStatus(number(damaged), SENT);
    awaitHalt(damaged, "stored data cannot be read");
    mend(damaged);

    fixture.mineUntil(number(damaged), FINALIZED);
    fixture.awaitUp();
  }

  @Test
  void namesARowWithAHashOfTheWrongLength() {
    var damaged = fixture.build();
    fixture.awaitStatus(number(damaged), SENT);
    fixture
        .schema()
        .execute(
            "UPDATE superblock SET blocks_root = blocks_root || '\\x00'::bytea WHERE slot = "
                + damaged.closed().slot());
    awaitHalt(damaged, "stored data cannot be read");
    fixture
        .schema()
        .execute(
            "UPDATE superblock SET blocks_root = substring(blocks_root FOR 32) WHERE slot = "
                + damaged.closed().slot());

    fixture.mineUntil(number(damaged), FINALIZED);
    fixture.awaitUp();
  }

  private void corrupt(WrittenSlot slot) {
    fixture
        .schema()
        .execute(
            "UPDATE superblock SET slot_closed = '\\xff'::bytea || slot_closed WHERE slot = "
                + slot.closed().slot());
  }

  private void mend(WrittenSlot slot) {
    fixture
        .schema()
        .execute(
            "UPDATE superblock SET slot_closed = substring(slot_closed FROM 2) WHERE slot = "
                + slot.closed().slot());
  }

  private void awaitHalt(WrittenSlot at, String reason) {
    fixture.await().untilAsserted(() -> fixture.assertHalted(number(at) - 1, reason));
  }

  private static long number(WrittenSlot slot) {
    return slot.number();
  }
}
