package network.superblock.clients.jsonrpc;

import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** Lets reactive code make JSON-RPC calls, which block. */
public final class JsonRpcThreads {

  /** Runs blocking calls on virtual threads, so cancelling a call also aborts its socket read. */
  public static final Scheduler SCHEDULER =
      Schedulers.newBoundedElastic(64, 1_000, Thread.ofVirtual().name("json-rpc").factory(), 60);

  private JsonRpcThreads() {}
}
