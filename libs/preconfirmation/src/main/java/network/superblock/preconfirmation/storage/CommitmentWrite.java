package network.superblock.preconfirmation.storage;

import network.superblock.preconfirmation.ssz.PreconfHead;
import network.superblock.preconfirmation.ssz.SignedCommitment;

/** The result of storing a preconfirmation commitment. */
public sealed interface CommitmentWrite {

  /**
   * The preconfirmation was newly stored.
   *
   * @param head the latest preconfirmed block after the write
   * @param withNewList whether the accompanying transaction list was new
   */
  record Stored(PreconfHead head, boolean withNewList) implements CommitmentWrite {}

  /** The preconfirmation was already stored. A transaction list sent with it is stored too. */
  record AlreadyStored(boolean withNewList) implements CommitmentWrite {}

  /** Nothing was stored: the signer has another preconfirmation for this block and slot. */
  record Contradicts(SignedCommitment first) implements CommitmentWrite {}

  /** The preconfirmation was not stored, because its transaction list does not fit. */
  record StorageFull() implements CommitmentWrite {}
}
