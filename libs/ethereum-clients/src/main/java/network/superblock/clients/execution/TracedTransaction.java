package network.superblock.clients.execution;

/** A transaction that was executed with a tracer, so its summary counts its inner calls. */
public interface TracedTransaction extends ExecutedTransaction {

  /** Executes the transaction again, and looks for the first failure of the watched function. */
  CallWatch.Result watch(CallWatch watch);
}
