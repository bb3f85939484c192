package network.superblock.xtqueue.domain.scheduler;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;

/**
 * Says how a turn has ended. Each ending is one row of the table in docs/policy/order.md, "How a
 * turn ends". Where {@code rollups} is empty, nobody knows which one is behind it.
 */
sealed interface Ending {

  record Committed() implements Ending {}

  /** Time or room ran out, and no xT is named. */
  record Late(Set<ChainId> rollups) implements Ending {}

  /** One xT has failed, was too slow, or was withdrawn. */
  record Spoiled(PendingXt culprit, Set<ChainId> rollups) implements Ending {}

  /** The rollups could not try the bundle, or not on the state of its plan. */
  record Unavailable(Set<ChainId> rollups) implements Ending {}

  /** The publisher has ended the instance for a reason of its own. */
  record Interrupted() implements Ending {}

  static Ending of(Decision decision, Turn turn, List<PendingXt> xts, Instant now) {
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
            // A stale plan fails at whichever xT first reads a busy contract.
            case AbortReason.VotedDown(var chain, _) when abort.isForStalePlan() ->
                now.isAfter(turn.dueAt())
                    ? new Late(Set.of(chain))
                    : new Unavailable(Set.of(chain));
            case AbortReason.VotedDown(var chain, _) -> blame(abort, xts, Set.of(chain));
            case AbortReason.MailboxMismatch _ -> blame(abort, xts, Set.of());
            case AbortReason.CandidateRejected it -> new Late(Set.of(it.chain()));
            case AbortReason.TimedOut(var silent) -> new Late(silent);
            case AbortReason.RootsDiffer _ -> new Unavailable(Set.of());
            case AbortReason.CutOff _, AbortReason.LeaderChanged _ -> new Interrupted();
          };
    };
  }

  private static Ending blame(Decision.Abort abort, List<PendingXt> xts, Set<ChainId> voters) {

    var hasFailedAlone = xts.size() == 1 && abort.isCausedByAnXt();
    return xts.stream()
        .filter(xt -> hasFailedAlone || abort.blamed().contains(xt.id))
        .findFirst()
        .<Ending>map(xt -> new Spoiled(xt, voters))
        .orElse(new Late(voters));
  }
}
