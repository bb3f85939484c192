package network.superblock.preconfirmation.lookahead;

import network.superblock.preconfirmation.ssz.UInt256;

/** Looks up the scheduled signer of a slot. Thread-safe, and does no I/O. */
@FunctionalInterface
public interface Lookahead {

  /**
   * Returns who may preconfirm blocks in the slot that contains a block's timestamp. As in Taiko's
   * lookahead, a slot contains its end but not its start.
   *
   * @param timestamp the block's timestamp, in Unix seconds
   * @param submissionWindowEnd the end time of that slot, as claimed by the block's preconfirmation
   */
  SlotAssignment assignmentOf(UInt256 timestamp, UInt256 submissionWindowEnd);
}
