package network.superblock.protocol.message.vote;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;

/** The leader's decision to commit or abort a bundle. */
public sealed interface Decision {

  /**
   * All participants voted to commit, their message digests and mailbox roots agree, and their
   * candidate blocks are accepted.
   *
   * @param votes each participant's counted vote
   */
  record Commit(SortedMap<ChainId, CountedVote> votes) implements Decision {

    public Commit {
      votes = Collections.unmodifiableSortedMap(new TreeMap<>(votes));
    }
  }

  /**
   * The whole bundle is aborted.
   *
   * @param blamed the xTs that made a multi-xT bundle fail, or made execution too slow, if known
   */
  record Abort(AbortReason reason, List<XtId> blamed) implements Decision {

    public Abort {
      blamed = List.copyOf(blamed);
    }

    /** Returns true if an xT, rather than a rollup or the network, made the bundle abort. */
    public boolean isCausedByAnXt() {
      return !reason.mayRunAgain() || isForNonceGap();
    }

    /** Returns true if the bundle aborted because an xT's deadline had passed. */
    public boolean isForDeadline() {
      return reason instanceof AbortReason.VotedDown(_, var refusal)
          && refusal.cause() == VoteRefusal.Cause.DEADLINE_PASSED;
    }

    /** Returns true if the bundle aborted because the state changed after it was planned. */
    public boolean isForStalePlan() {
      return reason instanceof AbortReason.VotedDown(_, var refusal)
          && refusal.cause() == VoteRefusal.Cause.STALE_PLAN;
    }

    /** Returns true if the bundle aborted because its trial execution timed out. */
    public boolean isForSlowTrial() {
      return reason instanceof AbortReason.VotedDown(_, var refusal)
          && refusal.cause() == VoteRefusal.Cause.TOO_SLOW;
    }

    /**
     * Returns true if a rollup voted to abort because a nonce was too high. That is the signer's
     * fault, because the queue checks for nonce gaps before it offers an xT.
     */
    private boolean isForNonceGap() {
      return reason instanceof AbortReason.VotedDown(_, var refusal)
          && refusal.cause() == VoteRefusal.Cause.NONCE_TOO_HIGH;
    }
  }

  record CountedVote(VoteNumber number, Ballot.Commit ballot) {}

  static Decision abort(AbortReason reason) {
    return new Abort(reason, List.of());
  }

  default boolean isCommit() {
    return this instanceof Commit;
  }

  sealed interface AbortReason {

    /** A participant voted to abort. */
    record VotedDown(ChainId chain, VoteRefusal refusal) implements AbortReason {}

    /** All voted to commit, but the messages one chain sent differ from those its peer read. */
    record MailboxMismatch(ChainId one, ChainId other) implements AbortReason {}

    /**
     * Two rollups signed different mailbox roots for each other. Either an earlier xT ran on only
     * one of them, an admin reset the roots, or a sequencer is dishonest.
     */
    record RootsDiffer(ChainId one, ChainId other) implements AbortReason {}

    /**
     * The candidate block of a participant is not valid. That is the fault of its sequencer, not of
     * the xT.
     *
     * @param fault the rule that it breaks, as in the block's verdict
     */
    record CandidateRejected(ChainId chain, Hash32 candidate, String fault)
        implements AbortReason {}

    /**
     * The bundle's voting timeout expired.
     *
     * @param unresponsive the rollups that had not voted, or whose candidate block the block store
     *     had not yet validated
     */
    record TimedOut(SortedSet<ChainId> unresponsive) implements AbortReason {

      public TimedOut {
        unresponsive = Collections.unmodifiableSortedSet(new TreeSet<>(unresponsive));
      }
    }

    /** The bundle aborted because its slot ended before the leader had decided. */
    record CutOff() implements AbortReason {}

    /** The bundle aborted because the leader changed while the vote was still open. */
    record LeaderChanged() implements AbortReason {}

    /** Returns true if the xT may be retried, because it did not cause the abort. */
    default boolean mayRunAgain() {
      return switch (this) {
        case VotedDown v -> v.refusal().isTransient();
        case MailboxMismatch _ -> false;
        case RootsDiffer _, CandidateRejected _, TimedOut _, CutOff _, LeaderChanged _ -> true;
      };
    }
  }
}
