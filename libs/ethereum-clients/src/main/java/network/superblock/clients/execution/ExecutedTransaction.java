package network.superblock.clients.execution;

import java.util.List;
import network.superblock.ethereum.block.ContractLog;

/** A transaction that the execution client has run, with its outcome and logs. */
public interface ExecutedTransaction {

  CallSummary summary();

  /** Returns a successful transaction's logs, which may require executing it again. */
  List<ContractLog> logs();
}
