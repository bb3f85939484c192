package network.superblock.protocol.block;

import network.superblock.protocol.Hash32;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.block.ChainInput.BlockSent;
import network.superblock.protocol.block.ChainInput.CandidateSent;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.message.Bundle;

/** How far a bundle has come on one rollup, until a block holds it or it is decided 0. */
public sealed interface BundleProgress {

  Bundle bundle();

  /**
   * It runs, and no vote with an accepted candidate block waits for an answer.
   *
   * @param released the rollup's votes up to this number count no more
   */
  record Started(Bundle bundle, VoteNumber released) implements BundleProgress {}

  /** It runs and may be decided 1 at any time: the rollup's next block has to wait for that. */
  record VotedOn(Bundle bundle, Candidate candidate) implements BundleProgress {}

  /** It is decided 1: the rollup's next block holds it. */
  sealed interface Owed extends BundleProgress {

    /** The messages that it has to exchange there with each other participant. */
    Digests digests();
  }

  /** It is decided 1 by this candidate block. */
  record Committed(Bundle bundle, Candidate candidate) implements Owed {

    @Override
    public Digests digests() {
      return candidate.digests();
    }
  }

  /** It was decided 1 before this store knew of the rollup's candidate block. */
  record Inherited(Bundle bundle, Digests digests) implements Owed {}

  /** An accepted candidate block and the messages that the bundle exchanges in it. */
  record Candidate(CandidateSent sent, Digests digests) {

    public Hash32 hash() {
      return sent.block().hash();
    }

    VoteNumber vote() {
      return sent.candidate().vote();
    }

    /** As if the rollup had sent it as its next block. */
    BlockSent asBlock() {
      return new BlockSent(sent.term(), sent.block(), sent.at());
    }
  }
}
