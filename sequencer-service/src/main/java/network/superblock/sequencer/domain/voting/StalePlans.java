package network.superblock.sequencer.domain.voting;

import java.util.Locale;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.message.vote.VoteRefusal.Cause;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.sequencer.domain.client.ClientCommand.Build;

/**
 * Avoids blaming an xT that failed on a different state than it was planned on. See
 * docs/spec/sequencer.md, "Stale plans".
 */
final class StalePlans {

  private StalePlans() {}

  /**
   * Returns the reason for an abort vote: {@code why}, or STALE_PLAN if the failure may be due to a
   * state change since the queue simulated the bundle.
   */
  static VoteRefusal excuse(VoteRefusal why, BundleLegs legs, Build trial) {
    if (why.isTransient() || holdsOnAnyState(why, legs) || !isStale(legs, trial)) {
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
   * Returns whether an xT would fail on any chain state, so that it is blamed even if the queue
   * simulated it on outdated state: its binding is invalid, its deadline has passed, or a leg's gas
   * limits are too high.
   */
  private static boolean holdsOnAnyState(VoteRefusal why, BundleLegs legs) {
    return why.cause() == Cause.BAD_BINDING
        || why.cause() == Cause.DEADLINE_PASSED
        || (why.cause() == Cause.OVER_BUDGET
            && legs.top().stream()
                .map(xt -> LegBudget.gasLimitOf(xt.leg().transactions()))
                .anyMatch(sum -> LegBudget.checkGasLimits(sum).isPresent()));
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
    // Deposits after the first (L1 attributes) come from users. The queue's simulation omits them,
    // so they can invalidate a bundle's plan.
    var hasUsersDeposits = block.depositCount() > 1;
    // Also distrust the plan if committed xTs precede the bundle in the block, because they may
    // have executed differently than the queue simulated.
    return !planned.equals(base) || hasUsersDeposits || !draft.isEmpty();
  }
}
