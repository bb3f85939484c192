package network.superblock.clients.execution;

/** A transaction that was executed with a tracer, so the number of its inner calls is known. */
public interface TracedTransaction extends ExecutedTransaction {

  /**
   * Re-executes this transaction with a tracer, to find the first failed call that it makes to a
   * given contract function.
   */
  CallWatch.Result watch(CallWatch watch);
}
