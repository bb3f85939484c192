package network.superblock.protocol.superblock;

import java.time.Instant;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.SlotRecord.SlotClosed;

/** A closed slot and the result of checking its superblock. */
public sealed interface SlotCheckResult {

  SlotClosed closed();

  Instant at();

  /** The closed slot produced a superblock. */
  sealed interface Built extends SlotCheckResult {

    /** Returns the superblock that the {@code SlotClosed} record describes. */
    Superblock superblock();

    /** Returns this superblock's number, hash and slot, and each rollup's settled head after it. */
    SettledState settled();

    /** Returns how many settlement rollbacks the publisher had applied before this superblock. */
    long rollBacks();

    /** Returns the superblock hash stated in the {@code SlotClosed} record. */
    default Hash32 hash() {
      return settled().hash();
    }
  }

  /** The slot's superblock passed the checks and may be published. */
  record Sound(
      SlotClosed closed, Superblock superblock, SettledState settled, long rollBacks, Instant at)
      implements Built {}

  /**
   * The slot's superblock failed validation, so neither it nor later ones are published to L1.
   *
   * @param canBeRebuilt whether only its number, parent or hash is wrong. Mailbox roots that
   *     disagree would disagree again in a new superblock
   */
  record Unsound(
      SlotClosed closed,
      Superblock superblock,
      SettledState settled,
      long rollBacks,
      String reason,
      boolean canBeRebuilt,
      Instant at)
      implements Built {}

  /** The slot had nothing to settle and produced no superblock. */
  record Unbuilt(SlotClosed closed, Instant at) implements SlotCheckResult {}
}
