package network.superblock.clients.execution;

import java.util.List;
import network.superblock.ethereum.block.ContractLog;

/** A transaction that the execution client has run, with its outcome and logs. */
public interface ExecutedTransaction {

  CallSummary summary();

  /** Returns a successful transaction's logs, which may require executing it again. */
  List<ContractLog> logs();

  /**
   * Returns the logs of {@link #logs}. For a simulated transaction, it adds an ERC-7528 log for
   * each transfer of ether.
   */
  default List<ContractLog> logsAndEtherTransfers() {
    return logs();
  }
}
