package network.superblock.protocol.message.vote;

import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxRoots;

/** A vote is for its bundle or against it, and the ballot says which and on what grounds. */
public sealed interface Ballot {

  /**
   * The rollup's execution client has built and executed the block that holds the bundle.
   *
   * @param digests the messages of each xT, by which the leader finds one to blame
   * @param roots the mailbox's roots after the candidate block, towards each other participant
   * @param bundle the hash of the bundle that the sequencer has run
   * @param plan the hash of the plan whose messages the sequencer has delivered and confirmed
   * @param signature covers the vote's {@link SignedVote#statement statement}, and travels on in
   *     the decision. It is empty until the vote's envelope is signed
   */
  record Commit(
      CandidateRef candidate,
      Digests digests,
      MailboxRoots roots,
      Hash32 bundle,
      Hash32 plan,
      Bytes signature)
      implements Ballot {

    /** Makes a ballot that is not signed yet. */
    public Commit(
        CandidateRef candidate, Digests digests, MailboxRoots roots, Hash32 bundle, Hash32 plan) {
      this(candidate, digests, roots, bundle, plan, Bytes.EMPTY);
    }

    /** Makes a ballot that is not signed yet, for a bundle without messages. */
    public Commit(CandidateRef candidate, Digests digests, MailboxRoots roots, Hash32 bundle) {
      this(candidate, digests, roots, bundle, Hash32.ZERO);
    }

    public Commit signed(Bytes by) {
      return new Commit(candidate, digests, roots, bundle, plan, by);
    }
  }

  /**
   * The rollup cannot execute the bundle.
   *
   * @param blamed the first xT that left the plan, if that is known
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
