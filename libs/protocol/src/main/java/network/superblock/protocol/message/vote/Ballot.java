package network.superblock.protocol.message.vote;

import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxRoots;

/** The content of a vote: commit or abort, with the supporting data. */
public sealed interface Ballot {

  /**
   * A commit vote: the rollup's execution client has built and executed a block with the bundle.
   *
   * @param digests hashes of each xT's mailbox messages, which let the leader find the xT on which
   *     two rollups disagree
   * @param roots for each other rollup of the bundle, the hashes of all messages exchanged with it,
   *     up to and including the candidate block
   * @param bundle the hash of the executed bundle
   * @param plan the hash of the planned messages that the sequencer delivered and confirmed
   * @param signature signs the vote's {@link SignedVote#statement statement}, and is copied into
   *     the decision. Empty until the vote's Kafka record is signed
   */
  record Commit(
      CandidateRef candidate,
      Digests digests,
      MailboxRoots roots,
      Hash32 bundle,
      Hash32 plan,
      Bytes signature)
      implements Ballot {

    /** Creates an unsigned commit vote. */
    public Commit(
        CandidateRef candidate, Digests digests, MailboxRoots roots, Hash32 bundle, Hash32 plan) {
      this(candidate, digests, roots, bundle, plan, Bytes.EMPTY);
    }

    /** Creates an unsigned commit vote for a bundle without mailbox messages. */
    public Commit(CandidateRef candidate, Digests digests, MailboxRoots roots, Hash32 bundle) {
      this(candidate, digests, roots, bundle, Hash32.ZERO);
    }

    public Commit signed(Bytes by) {
      return new Commit(candidate, digests, roots, bundle, plan, by);
    }
  }

  /**
   * An abort vote: the rollup cannot execute the bundle.
   *
   * @param blamed the first xT that deviated from the plan, if known
   */
  record Abort(VoteRefusal refusal, List<XtId> blamed) implements Ballot {

    public Abort {
      blamed = List.copyOf(blamed);
    }

    public Abort(VoteRefusal refusal) {
      this(refusal, List.of());
    }
  }
}
