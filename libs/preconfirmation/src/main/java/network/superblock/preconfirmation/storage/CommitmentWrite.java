package network.superblock.preconfirmation.storage;

import network.superblock.preconfirmation.ssz.PreconfHead;
import network.superblock.preconfirmation.ssz.SignedCommitment;

/** The result of storing a commitment. */
public sealed interface CommitmentWrite {

  /**
   * The commitment is stored, and its signer is bound to it.
   *
   * @param head the highest block known from now on
   * @param withNewList whether the list that came with it was not here before
   */
  record Kept(PreconfHead head, boolean withNewList) implements CommitmentWrite {}

  /** The commitment was stored before. Its list is now stored too. */
  record KeptBefore(boolean withNewList) implements CommitmentWrite {}

  /** The signer has signed another commitment for this block and slot. Nothing was stored. */
  record Contradicts(SignedCommitment first) implements CommitmentWrite {}

  /** There is no room for the list that came with it: nothing was done. */
  record NoRoom() implements CommitmentWrite {}
}
