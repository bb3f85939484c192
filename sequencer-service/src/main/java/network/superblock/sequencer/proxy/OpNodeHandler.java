package network.superblock.sequencer.proxy;

import java.util.Optional;
import java.util.function.Supplier;
import network.superblock.sequencer.proxy.ForkChoice.Job;
import network.superblock.sequencer.proxy.engine.EngineCall;
import network.superblock.sequencer.proxy.engine.EngineResponse;

/** Handles op-node's calls for one mode of the proxy. op-node waits while these methods run. */
interface OpNodeHandler {

  /** The handler of mode {@code off}, which only forwards. */
  OpNodeHandler FORWARDING = (_, _, forward) -> forward.get();

  /** Returns whether this is mode {@code on}, which restores blocks that the client loses. */
  default boolean guardsXts() {
    return false;
  }

  /** Called when {@link EngineProxy#forkChoice()} may have changed. Must not block. */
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
