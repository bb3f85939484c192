package network.superblock.protocol.planning;

import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.block.ResultBudget;
import network.superblock.protocol.message.LogsDigest;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.scp.SimulationResult;

/**
 * An execution client's result of simulating one leg for the queue.
 *
 * @param transactions one entry per transaction if the leg succeeded, otherwise empty
 * @param traced whether the client traced the leg's calls, even if that was not requested
 * @param logs a hash of the leg's event logs, if it succeeded in the simulation of a bundle
 * @param payees the accounts that the leg pays, if it succeeded
 * @param triedGas gas limits with which the unsigned calls have used the same gas as with ample
 *     gas; empty if none were tried
 */
public record SimulatedLeg(
    SimulationResult result,
    List<CallResult> transactions,
    boolean traced,
    LogsDigest logs,
    Payees payees,
    List<Long> triedGas) {

  /** The maximum bytes of return data and logs that a simulation reports for one leg. */
  public static final int RESULT_BYTES = 32 << 10;

  /** A lower bound on any transaction's gas used: 21,000 minus a generous allowance for refunds. */
  public static final long MIN_GAS = 10_000;

  /**
   * The result of one transaction in a simulated leg.
   *
   * @param gasUsed the gas used after refunds, as in a receipt; too low to serve as a gas limit
   * @param usedMailbox whether it read or wrote a mailbox message, and so fails outside an xT
   * @param cut whether the result was truncated to the size limit, and lacks return data or logs
   */
  public record CallResult(
      long gasUsed, boolean usedMailbox, Bytes returnData, List<ContractLog> logs, boolean cut) {

    public CallResult {
      logs = List.copyOf(logs);
      if (gasUsed < MIN_GAS || gasUsed > LegBudget.GAS_LIMITS) {
        throw new IllegalArgumentException("no transaction uses " + gasUsed + " gas");
      }
    }

    /**
     * Creates a simulated transaction's result, omitting return data and logs over the size limit.
     */
    public static CallResult within(
        ResultBudget budget,
        long gasUsed,
        boolean usedMailbox,
        Bytes output,
        List<ContractLog> logs) {
      var returned = budget.take(output.size()) ? output : Bytes.EMPTY;
      var kept = budget.takeFirst(logs);
      var isCut = returned.size() < output.size() || kept.size() < logs.size();
      return new CallResult(gasUsed, usedMailbox, returned, kept, isCut);
    }
  }

  /** Creates the result of a leg for which no gas limits were tried. */
  public SimulatedLeg(
      SimulationResult result,
      List<CallResult> transactions,
      boolean traced,
      LogsDigest logs,
      Payees payees) {
    this(result, transactions, traced, logs, payees, List.of());
  }

  /** Creates the result of a leg that pays nobody, and whose logs' hash is unknown. */
  public SimulatedLeg(SimulationResult result, List<CallResult> transactions, boolean traced) {
    this(result, transactions, traced, LogsDigest.UNKNOWN, Payees.NONE);
  }

  /**
   * Validates a leg's simulation result, which may come from a malicious rollup.
   *
   * @throws IllegalArgumentException if it exceeds {@link #RESULT_BYTES}
   */
  public SimulatedLeg {
    transactions = List.copyOf(transactions);
    triedGas = List.copyOf(triedGas);
    var budget = new ResultBudget(RESULT_BYTES);
    for (var each : transactions) {
      if (!budget.take(each.returnData().size())
          || budget.takeFirst(each.logs()).size() < each.logs().size()) {
        throw new IllegalArgumentException("the results exceed " + RESULT_BYTES + " bytes");
      }
    }
  }
}
