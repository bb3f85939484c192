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

/** The publisher's decision on an instance. */
public sealed interface Decision {

  /**
   * Every participant voted for it, their digests and roots agree, and their candidate blocks are
   * accepted.
   *
   * @param votes the vote of each participant on which the decision rests
   */
  record Commit(SortedMap<ChainId, CountedVote> votes) implements Decision {

    public Commit {
      votes = Collections.unmodifiableSortedMap(new TreeMap<>(votes));
    }
  }

  /**
   * Nothing of the bundle commits.
   *
   * @param blamed the xTs that spoiled a bundle of several, or made any trial slow, if that is
   *     known
   */
  record Abort(AbortReason reason, List<XtId> blamed) implements Decision {

    public Abort {
      blamed = List.copyOf(blamed);
    }

    /** Says whether the xT that ran alone, or the blamed ones, wasted the rollups' time. */
    public boolean isCausedByAnXt() {
      return !reason.mayRunAgain() || isForNonceGap();
    }

    /** Says whether the bundle came too late for the deadline of one of its xTs. */
    public boolean isForDeadline() {
      return reason instanceof AbortReason.VotedDown(_, var refusal)
          && refusal.cause() == VoteRefusal.Cause.DEADLINE_PASSED;
    }

    /** Says whether an xT has left a plan that was made for another state. */
    public boolean isForStalePlan() {
      return reason instanceof AbortReason.VotedDown(_, var refusal)
          && refusal.cause() == VoteRefusal.Cause.STALE_PLAN;
    }

    /** Says whether a trial has run out of time. */
    public boolean isForSlowTrial() {
      return reason instanceof AbortReason.VotedDown(_, var refusal)
          && refusal.cause() == VoteRefusal.Cause.TOO_SLOW;
    }

    /**
     * Whether a rollup voted against the xT because a nonce was too high. The queue offers no xT
     * with a nonce gap, so its signer has made the gap afterwards.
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

    /** A participant voted against it. */
    record VotedDown(ChainId chain, VoteRefusal refusal) implements AbortReason {}

    /** All voted for it, but what one chain sent is not what the other consumed. */
    record MailboxMismatch(ChainId one, ChainId other) implements AbortReason {}

    /**
     * The roots that {@code one} has signed towards {@code other} have no match. An earlier xT ran
     * on only one of them, or an admin has reset the roots, or a sequencer lies.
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
     * The SCP timer ran out.
     *
     * @param silent the chains whose votes or verdicts were missing
     */
    record TimedOut(SortedSet<ChainId> silent) implements AbortReason {

      public TimedOut {
        silent = Collections.unmodifiableSortedSet(new TreeSet<>(silent));
      }
    }

    /** The slot was sealed before the decision. */
    record CutOff() implements AbortReason {}

    /** Another replica took the lead before the decision. */
    record LeaderChanged() implements AbortReason {}

    /** Says whether the xT may run again, because it did not cause the abort. */
    default boolean mayRunAgain() {
      return switch (this) {
        case VotedDown v -> v.refusal().isForNow();
        case MailboxMismatch _ -> false;
        case RootsDiffer _, CandidateRejected _, TimedOut _, CutOff _, LeaderChanged _ -> true;
      };
    }
  }
}
