package network.superblock.embedded.kafka;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.utils.internals.Exit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an embedded Kafka broker from exiting the JVM after a fatal error: only the calling thread
 * fails. Reports the error for all brokers in this JVM, as Kafka does not say which one failed.
 */
final class ProcessExit implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(ProcessExit.class);
  private static final Set<ProcessExit> WATCHES = ConcurrentHashMap.newKeySet();

  static {
    Exit.setExitProcedure(ProcessExit::refuse);
    Exit.setHaltProcedure(ProcessExit::refuse);
  }

  private final CompletableFuture<String> exitRequested = new CompletableFuture<>();

  private ProcessExit() {}

  static ProcessExit watch() {
    var watch = new ProcessExit();
    WATCHES.add(watch);
    return watch;
  }

  /** Returns a future that completes with the reason when Kafka tries to exit the JVM. */
  CompletionStage<String> exitRequested() {
    return exitRequested.minimalCompletionStage();
  }

  @Override
  public void close() {
    WATCHES.remove(this);
  }

  private static void refuse(int status, String message) {
    var reason = "Kafka asked to end the process with status " + status + ": " + message;
    log.error(reason);
    WATCHES.forEach(watch -> watch.exitRequested.complete(reason));
    throw new IllegalStateException(reason);
  }
}
