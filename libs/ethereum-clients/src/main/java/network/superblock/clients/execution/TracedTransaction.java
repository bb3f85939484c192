package network.superblock.clients.execution;

import java.util.List;
import network.superblock.ethereum.block.ContractLog;

/** A transaction that the client has run. The logs and a watch may each cost another execution. */
public interface TracedTransaction {

  CallSummary summary();

  /** Returns the logs of a transaction that has succeeded. */
  List<ContractLog> logs();

  CallWatch.Result watch(CallWatch watch);
}
