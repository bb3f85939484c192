package network.superblock.preconfirmation.storage;

import network.superblock.preconfirmation.ssz.PreconfHead;
import network.superblock.preconfirmation.ssz.SignedCommitment;

/** The result of storing a commitment. */
public sealed interface CommitmentWrite {

  /**
   * It is kept, and its signer is bound to it.
   *
   * @param head the highest block known from now on
   * @param withNewList whether the list that came with it was not here before
   */
  record Kept(PreconfHead head, boolean withNewList) implements CommitmentWrite {}

  /** It was kept before; the list that came with it is kept as well now. */
  record KeptBefore(boolean withNewList) implements CommitmentWrite {}

  /** Its signer is bound to another promise of the same block and slot: nothing was done. */
  record Contradicts(SignedCommitment first) implements CommitmentWrite {}

  /** There is no room for the list that came with it: nothing was done. */
  record NoRoom() implements CommitmentWrite {}
}
