package network.superblock.protocol.superblock;

import java.time.Instant;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.SlotRecord.SlotClosed;

/** A closed slot and the result of checking its superblock. */
public sealed interface SlotCheckResult {

  SlotClosed closed();

  Instant at();

  /** It has a superblock. */
  sealed interface Built extends SlotCheckResult {

    /** Returns the superblock as the record describes it. */
    Superblock superblock();

    /** Returns the state of settlement after the superblock. */
    SettledState settled();

    /** Returns how many settlement rollbacks the publisher had applied before it. */
    long rollBacks();

    /** Returns the superblock's hash, as the record says. */
    default Hash32 hash() {
      return settled().hash();
    }
  }

  /** Its superblock is sound. */
  record Sound(
      SlotClosed closed, Superblock superblock, SettledState settled, long rollBacks, Instant at)
      implements Built {}

  /** The superblock does not match its content, so publishing stops here. */
  record Unsound(
      SlotClosed closed,
      Superblock superblock,
      SettledState settled,
      long rollBacks,
      String reason,
      Instant at)
      implements Built {}

  /** Nothing had to settle. */
  record Unbuilt(SlotClosed closed, Instant at) implements SlotCheckResult {}
}
