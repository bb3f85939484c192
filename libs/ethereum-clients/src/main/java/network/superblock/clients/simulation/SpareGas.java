package network.superblock.clients.simulation;

import java.util.List;
import network.superblock.clients.execution.rpc.BlockSimulation;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.scp.MessageChecks;
import network.superblock.service.simulation.SimulateLegRequest;

/**
 * The part of a leg's gas budget that its gas limits leave out. A transaction must use the same gas
 * if it gets that too, or else one of its inner calls has lacked gas. See docs/spec/queue.md,
 * "Caught reverts".
 */
record SpareGas(long gas) {

  /** The refusal of a transaction that uses other gas with the spare gas than without it. */
  static final VoteRefusal NEEDED =
      new VoteRefusal(
          VoteRefusal.Cause.EXECUTION_FAILED,
          MessageChecks.LACKS_GAS + ": it runs differently with more gas; estimate its gas again");

  static SpareGas of(List<Bytes> signed) {
    return new SpareGas(LegBudget.GAS_LIMITS - LegBudget.gasLimitOf(signed));
  }

  /** Returns a leg's spare gas. There is none if an unsigned call may use the whole budget. */
  static SpareGas of(SimulateLegRequest leg) {
    var unsigned =
        leg.calls().stream()
            .mapToLong(it -> it.gasLimit() == 0 ? LegBudget.GAS_LIMITS : it.gasLimit())
            .map(limit -> Math.min(limit, LegBudget.GAS_LIMITS) + XtBinding.ENTRY_GAS)
            .sum();
    return new SpareGas(of(leg.transactions()).gas() - unsigned);
  }

  /**
   * Returns a call with the spare gas. It has no fees, since its sender may not afford that gas.
   */
  BlockSimulation.Call addTo(BlockSimulation.Call call) {
    var it = call.body();
    return gas <= 0
        ? call
        : new BlockSimulation.Call(
            call.sender(),
            new Transaction(
                it.type(),
                it.nonce(),
                it.gasLimit() + gas,
                Wei.ZERO,
                Wei.ZERO,
                it.recipient(),
                it.value(),
                it.data(),
                it.accessList(),
                it.authorizations()));
  }
}
