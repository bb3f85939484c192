package network.superblock.sequencer.domain.voting;

import java.util.Locale;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.message.vote.VoteRefusal.Cause;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.sequencer.domain.client.ClientCommand.Build;

/**
 * Excuses an xT that has failed on a state for which it was not planned. See
 * docs/spec/sequencer.md, "Stale plans".
 */
final class StalePlans {

  private StalePlans() {}

  /** Returns the refusal to vote with, if {@code trial} has given this one for the legs. */
  static VoteRefusal excuse(VoteRefusal why, BundleLegs legs, Build trial) {
    if (why.isForNow() || holdsOnAnyState(why, legs) || !isStale(legs, trial)) {
      return why;
    }
    var cause = why.cause().name().toLowerCase(Locale.ROOT);
    return new VoteRefusal(
        Cause.STALE_PLAN,
        why.detail().isEmpty() ? cause : cause + ": " + why.detail(),
        why.transaction(),
        why.revertData(),
        why.missingMessage(),
        Wei.ZERO);
  }

  /**
   * Whether a refusal would be the same on any state, so that a stale plan cannot excuse it. A leg
   * over its gas limits is refused before any leg runs, so it is the one that is blamed.
   */
  private static boolean holdsOnAnyState(VoteRefusal why, BundleLegs legs) {
    return why.cause() == Cause.BAD_BINDING
        || why.cause() == Cause.DEADLINE_PASSED
        || (why.cause() == Cause.OVER_BUDGET
            && legs.top().stream()
                .map(xt -> LegBudget.gasLimitOf(xt.leg().transactions()))
                .anyMatch(sum -> LegBudget.toGasLimits(sum).isPresent()));
  }

  static boolean isStale(BundleLegs legs, Build trial) {
    var block = trial.attributes();
    var draft = trial.top().subList(0, trial.top().size() - legs.top().size());
    var base =
        Bundle.baseOf(
            block.parent().hash(),
            block.timestamp().getEpochSecond(),
            block.randomness(),
            draft.stream().map(xt -> xt.leg().xt()).toList());
    var planned = legs.bundle().bases().getOrDefault(legs.top().getFirst().leg().chain(), base);
    // The first deposit sets the L1 attributes. The planner does not run the users' deposits.
    var hasUsersDeposits = block.depositCount() > 1;
    // An xT of the draft can run otherwise in the block than in the plan, and so fail those behind
    // it.
    return !planned.equals(base) || hasUsersDeposits || !draft.isEmpty();
  }
}
