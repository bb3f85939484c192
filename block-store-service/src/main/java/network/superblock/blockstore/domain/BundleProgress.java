package network.superblock.blockstore.domain;

import network.superblock.blockstore.domain.ChainInput.CandidateSent;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.message.Bundle;

/** The state of a bundle on one rollup, until it is included in a block or aborted. */
public sealed interface BundleProgress {

  Bundle bundle();

  /**
   * The bundle's two-phase commit has started, and the block store is waiting for a valid candidate
   * block from this rollup.
   *
   * @param released the number of the rollup's last withdrawn vote on this bundle
   */
  record Started(Bundle bundle, VoteNumber released) implements BundleProgress {}

  /** The rollup has voted on the bundle, which is neither committed nor aborted yet. */
  record VotedOn(Bundle bundle, Candidate candidate) implements BundleProgress {}

  /** The bundle is committed and must be in the next block, or a later one on an OP rollup. */
  sealed interface Owed extends BundleProgress {

    /** Returns the hashes of the mailbox messages that a committed bundle must write and read. */
    Digests digests();

    /**
     * Returns the hash of the block that last executed the bundle, which is a candidate block or
     * one dropped by a reorg. Returns zero if it is unknown.
     */
    Hash32 ranIn();
  }

  /** A committed bundle, with the candidate block that the rollup voted with. */
  record Committed(Bundle bundle, Candidate candidate) implements Owed {

    @Override
    public Digests digests() {
      return candidate.digests();
    }

    @Override
    public Hash32 ranIn() {
      return candidate.hash();
    }
  }

  /** The bundle was committed before the block store saw the rollup's candidate block. */
  record Inherited(Bundle bundle, Digests digests) implements Owed {
    @Override
    public Hash32 ranIn() {
      return Hash32.ZERO;
    }
  }

  /** The bundle must be included again, because a rewind has dropped its block. */
  record Lost(Bundle bundle, Digests digests, Hash32 ranIn) implements Owed {}

  /** An accepted candidate block, and the hashes of its bundle's mailbox messages. */
  record Candidate(CandidateSent sent, Digests digests) {

    public Hash32 hash() {
      return sent.block().hash();
    }

    VoteNumber vote() {
      return sent.candidate().vote();
    }
  }
}
