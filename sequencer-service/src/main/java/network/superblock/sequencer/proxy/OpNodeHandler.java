package network.superblock.sequencer.proxy;

import java.util.Optional;
import java.util.function.Supplier;
import network.superblock.sequencer.proxy.ForkChoice.Job;
import network.superblock.sequencer.proxy.engine.EngineCall;
import network.superblock.sequencer.proxy.engine.EngineResponse;

/**
 * Handles op-node's Engine API calls in one sequencer mode (off, observe or on). op-node waits
 * while these methods run.
 */
interface OpNodeHandler {

  /** Forwards op-node's calls to the execution client unchanged, while xTs are switched off. */
  OpNodeHandler FORWARDING = (_, _, forward) -> forward.get();

  /**
   * Returns true if xTs are enabled. Only then does the proxy restore blocks that the execution
   * client has lost in a crash.
   */
  default boolean guardsXts() {
    return false;
  }

  /** Called when op-node's fork choice may have changed. Must not block. */
  default void forkChosen() {}

  /**
   * Handles op-node's getPayload.
   *
   * @param job empty if this process did not see the build job start
   * @param forward forwards the call to the execution client
   */
  EngineResponse getPayload(EngineCall call, Optional<Job> job, Supplier<EngineResponse> forward)
      throws InterruptedException;
}
