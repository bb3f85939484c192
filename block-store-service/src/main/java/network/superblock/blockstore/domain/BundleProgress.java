package network.superblock.blockstore.domain;

import network.superblock.blockstore.domain.ChainInput.CandidateSent;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.message.Bundle;

/** The state of a bundle on one rollup, until a block holds it or it is decided 0. */
public sealed interface BundleProgress {

  Bundle bundle();

  /**
   * The bundle runs, and the rollup has no open vote with an accepted candidate block.
   *
   * @param released the rollup's votes up to this number no longer count
   */
  record Started(Bundle bundle, VoteNumber released) implements BundleProgress {}

  /** The bundle may be decided 1 at any time, so the rollup's next block must wait. */
  record VotedOn(Bundle bundle, Candidate candidate) implements BundleProgress {}

  /**
   * The bundle is decided 1, so the rollup's next block must hold it. An OP rollup may be later.
   */
  sealed interface Owed extends BundleProgress {

    /** Returns the messages that the bundle must exchange in that block. */
    Digests digests();

    /**
     * Returns the hash of the block in which the bundle ran last; zero if the store never saw it.
     */
    Hash32 ranIn();
  }

  /** The bundle was decided 1 with this candidate block. */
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

  /** The bundle was decided 1 before this store saw the rollup's candidate block. */
  record Inherited(Bundle bundle, Digests digests) implements Owed {
    @Override
    public Hash32 ranIn() {
      return Hash32.ZERO;
    }
  }

  /** A rewind has dropped the block that held the bundle. */
  record Lost(Bundle bundle, Digests digests, Hash32 ranIn) implements Owed {}

  /** An accepted candidate block and the messages that the bundle exchanges in it. */
  record Candidate(CandidateSent sent, Digests digests) {

    public Hash32 hash() {
      return sent.block().hash();
    }

    VoteNumber vote() {
      return sent.candidate().vote();
    }
  }
}
