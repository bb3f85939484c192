package network.superblock.service.jsonrpc;

import java.util.function.Supplier;
import network.superblock.protocol.UntrustedText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs each JSON-RPC call that a service makes for a caller, at level TRACE. A caller's name goes
 * from the console through the relayer and the queue to the sequencers, so these lines show what
 * its requests cost. The calls that a service makes for itself are left out.
 */
public final class CallTrace {

  private static final Logger log = LoggerFactory.getLogger(CallTrace.class);
  private static final ScopedValue<String> CALLER = ScopedValue.newInstance();

  private CallTrace() {}

  /** Runs work, and attributes the calls that it makes on this thread to a caller. */
  public static <T> T callFor(String caller, Supplier<T> work) {
    return ScopedValue.where(CALLER, caller).call(work::get);
  }

  static void runFor(String caller, Runnable work) {
    ScopedValue.where(CALLER, caller).run(work);
  }

  /** Records that this thread calls a node. */
  public static void record(String node, String method) {
    if (log.isTraceEnabled() && CALLER.isBound()) {
      log.trace(
          "{} calls {} on {}",
          UntrustedText.clean(CALLER.get()),
          UntrustedText.clean(method),
          node);
    }
  }
}
