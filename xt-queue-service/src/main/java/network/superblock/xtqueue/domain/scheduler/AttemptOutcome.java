package network.superblock.xtqueue.domain.scheduler;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;

/**
 * The outcome of an attempt to plan and commit a bundle. Each type is a row of the table in
 * docs/policy/order.md, "How an attempt ends". An empty {@code rollups} means that the responsible
 * rollup is unknown.
 */
sealed interface AttemptOutcome {

  record Committed() implements AttemptOutcome {}

  /** The bundle ran out of time or block space, and no xT is blamed. */
  record Late(Set<ChainId> rollups) implements AttemptOutcome {}

  /** One xT made the bundle abort: it failed, was too slow, or was cancelled. */
  record Blamed(PendingXt offender, Set<ChainId> rollups) implements AttemptOutcome {}

  /** The rollups could not execute the bundle, or their state changed since it was planned. */
  record Unavailable(Set<ChainId> rollups) implements AttemptOutcome {}

  /** The publisher aborted the bundle for an unrelated reason, such as a leader change. */
  record Interrupted() implements AttemptOutcome {}

  static AttemptOutcome of(Decision decision, Attempt attempt, List<PendingXt> xts, Instant now) {
    return switch (decision) {
      case Decision.Commit _ -> new Committed();
      case Decision.Abort abort ->
          switch (abort.reason()) {
            case AbortReason.VotedDown(var chain, var why)
                when why.cause() == VoteRefusal.Cause.RECOVERING
                    || why.cause() == VoteRefusal.Cause.OPERATOR_POLICY ->
                new Unavailable(Set.of(chain));
            case AbortReason.VotedDown(var chain, var why)
                when why.cause() == VoteRefusal.Cause.BLOCK_FULL || abort.isForDeadline() ->
                new Late(Set.of(chain));
            // If the rollup's state changed after the bundle was planned, no xT is blamed, because
            // the failing xT was merely the first to read the changed state.
            case AbortReason.VotedDown(var chain, _) when abort.isForStalePlan() ->
                now.isAfter(attempt.dueAt())
                    ? new Late(Set.of(chain))
                    : new Unavailable(Set.of(chain));
            case AbortReason.VotedDown(var chain, _) -> blame(abort, xts, Set.of(chain));
            case AbortReason.MailboxMismatch _ -> blame(abort, xts, Set.of());
            case AbortReason.CandidateRejected it -> new Late(Set.of(it.chain()));
            case AbortReason.TimedOut(var unresponsive) -> new Late(unresponsive);
            case AbortReason.RootsDiffer _ -> new Unavailable(Set.of());
            case AbortReason.CutOff _, AbortReason.LeaderChanged _ -> new Interrupted();
          };
    };
  }

  private static AttemptOutcome blame(
      Decision.Abort abort, List<PendingXt> xts, Set<ChainId> voters) {

    var hasFailedAlone = xts.size() == 1 && abort.isCausedByAnXt();
    return xts.stream()
        .filter(xt -> hasFailedAlone || abort.blamed().contains(xt.id))
        .findFirst()
        .<AttemptOutcome>map(xt -> new Blamed(xt, voters))
        .orElse(new Late(voters));
  }
}
