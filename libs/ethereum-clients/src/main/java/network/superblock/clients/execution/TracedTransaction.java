package network.superblock.clients.execution;

/** A transaction whose summary counts its calls. */
public interface TracedTransaction extends ExecutedTransaction {

  /** Executes the transaction again, and looks for the first failure of the watched function. */
  CallWatch.Result watch(CallWatch watch);
}
