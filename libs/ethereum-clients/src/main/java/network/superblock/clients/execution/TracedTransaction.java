package network.superblock.clients.execution;

/** A transaction that was executed with a tracer, so the number of its inner calls is known. */
public interface TracedTransaction extends ExecutedTransaction {

  /** Traces the transaction again, to find the first failed call of a given contract function. */
  CallWatch.Result watch(CallWatch watch);
}
