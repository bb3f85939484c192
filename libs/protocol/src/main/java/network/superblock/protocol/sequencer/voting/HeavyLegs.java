package network.superblock.protocol.sequencer.voting;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.transaction.Deposit;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.sequencer.client.BlockAttributes;
import network.superblock.protocol.sequencer.client.ClientCommand.Build;

/**
 * Holds a trial back if the gas limits of one of its legs allow an execution that would end after
 * the block is due. The client cannot cancel it. See docs/policy/budgets.md, "Time for voting".
 */
public final class HeavyLegs {

  private record HeldBack(InstanceId instance, BlockRef head) {}

  private Optional<HeldBack> heldBack = Optional.empty();

  /**
   * Says whether the trial may start now. An instance waits for at most one block, because no later
   * moment offers more time than a new head does.
   */
  public boolean mayStart(Build trial, Instant now) {
    var deposits = longestExecutionOfDeposits(trial.attributes());
    if (deposits.isPositive() && now.plus(deposits).isAfter(trial.attributes().timestamp())) {
      return false;
    }
    var instance = trial.top().getLast().leg().instance();
    var head = trial.attributes().parent();
    if (heldBack
        .filter(it -> it.instance().equals(instance) && !it.head().equals(head))
        .isPresent()) {
      return true;
    }
    var heaviest =
        trial.top().stream()
            .filter(xt -> xt.leg().instance().equals(instance))
            .mapToLong(xt -> LegBudget.gasLimitOf(xt.leg().transactions()))
            .max()
            .orElse(0);
    if (now.plus(LegBudget.longestExecution(heaviest)).isAfter(trial.attributes().timestamp())) {
      heldBack = Optional.of(new HeldBack(instance, head));
      return false;
    }
    return true;
  }

  /**
   * Returns the longest time that a trial can spend on the block's deposits. A first trial runs the
   * users' deposits twice before it can give up. Only a block with a new L1 origin has any, so the
   * next one is free again.
   */
  private static Duration longestExecutionOfDeposits(BlockAttributes attributes) {
    var ofUsers = attributes.op().stream().flatMap(op -> op.deposits().stream().skip(1));
    return LegBudget.longestExecution(ofUsers.mapToLong(HeavyLegs::gasLimitOf).sum())
        .multipliedBy(2);
  }

  private static long gasLimitOf(Bytes deposit) {
    try {
      return Deposit.decode(deposit).gasLimit();
    } catch (MalformedRlpException _) {
      // The client refuses such a block at once.
      return 0;
    }
  }
}
