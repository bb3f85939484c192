package network.superblock.superblock.assembly;

import java.time.Instant;
import network.superblock.protocol.Hash32;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.superblock.Superblock;

/** A slot's end, as this service understands it. */
public sealed interface ClosedSlot {

  SlotClosed closed();

  /** The record's own time. */
  Instant at();

  /** It has a superblock. */
  sealed interface Built extends ClosedSlot {

    /** Returns the superblock as the record describes it. */
    Superblock superblock();

    /** Where settlement stands after it. */
    SettledState settled();

    /** How many settlement rollbacks the publisher had applied before it. */
    long rollBacks();

    /** The superblock's hash, as the record says. */
    default Hash32 hash() {
      return settled().hash();
    }
  }

  /** Its superblock is sound. */
  record Sound(
      SlotClosed closed, Superblock superblock, SettledState settled, long rollBacks, Instant at)
      implements Built {}

  /**
   * The superblock is not what its content makes it: nothing is published from here on.
   *
   * @param reason for people
   */
  record Unsound(
      SlotClosed closed,
      Superblock superblock,
      SettledState settled,
      long rollBacks,
      String reason,
      Instant at)
      implements Built {}

  /** Nothing had to settle. */
  record Unbuilt(SlotClosed closed, Instant at) implements ClosedSlot {}
}
