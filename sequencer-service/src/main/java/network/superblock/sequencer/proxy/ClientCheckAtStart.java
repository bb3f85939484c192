package network.superblock.sequencer.proxy;

import network.superblock.clients.check.ClientCheck;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.service.lifecycle.BackOff;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs a warning at startup for each required capability that the execution client lacks. The check
 * runs in the background and builds no block, so it delays neither op-node nor an xT.
 */
final class ClientCheckAtStart implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(ClientCheckAtStart.class);

  private final Thread thread;

  ClientCheckAtStart(JsonRpcClient node) {
    this.thread = Thread.ofPlatform().daemon().name("client-check").start(() -> run(node));
  }

  private static void run(JsonRpcClient node) {
    try {
      for (var result :
          BackOff.DEFAULT.retry(
              "checking the execution client", () -> new ClientCheck(node).checkReads())) {
        result
            .failure()
            .ifPresent(why ->
                log.warn(
                    "the execution client cannot {}: {}. {}",
                    result.ability(),
                    why,
                    result.remedy()));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      log.warn("the execution client cannot be checked: {}", Failures.describe(e));
    }
  }

  @Override
  public void close() {
    Threads.stop(thread);
  }
}
