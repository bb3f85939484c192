package network.superblock.preconfirmation.storage;

import network.superblock.preconfirmation.ssz.PreconfHead;
import network.superblock.preconfirmation.ssz.SignedCommitment;

/** The result of storing a commitment. */
public sealed interface CommitmentWrite {

  /**
   * The commitment was stored, so its signer may not sign another for this block and slot.
   *
   * @param head the head after the write
   * @param withNewList whether the accompanying transaction list was new
   */
  record Stored(PreconfHead head, boolean withNewList) implements CommitmentWrite {}

  /** The commitment was already stored. Any accompanying transaction list is now stored too. */
  record AlreadyStored(boolean withNewList) implements CommitmentWrite {}

  /** The signer has signed another commitment for this block and slot. Nothing was stored. */
  record Contradicts(SignedCommitment first) implements CommitmentWrite {}

  /** The commitment's transaction list exceeds the remaining capacity, so nothing was stored. */
  record StorageFull() implements CommitmentWrite {}
}
