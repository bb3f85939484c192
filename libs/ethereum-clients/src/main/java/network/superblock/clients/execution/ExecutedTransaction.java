package network.superblock.clients.execution;

import java.util.List;
import network.superblock.ethereum.block.ContractLog;

/** A transaction that the execution client has run, with its outcome and logs. */
public interface ExecutedTransaction {

  CallSummary summary();

  /** Returns the logs of a transaction that has succeeded. That may cost another execution. */
  List<ContractLog> logs();
}
