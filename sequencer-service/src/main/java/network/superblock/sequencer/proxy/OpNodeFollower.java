package network.superblock.sequencer.proxy;

import java.util.Optional;
import java.util.function.Supplier;
import network.superblock.sequencer.proxy.ForkChoice.Job;
import network.superblock.sequencer.proxy.engine.EngineAnswer;
import network.superblock.sequencer.proxy.engine.EngineCall;

/** Does the work of one mode. op-node waits while these methods run. */
interface OpNodeFollower {

  /** The mode {@code off}. */
  OpNodeFollower FORWARDING = (_, _, forward) -> forward.get();

  /** Says whether this is the mode {@code on}, in which the client gets lost blocks back. */
  default boolean guardsXts() {
    return false;
  }

  /** Hears that {@link EngineProxy#forkChoice()} may have changed. It must return at once. */
  default void forkChosen() {}

  /**
   * Answers op-node's getPayload.
   *
   * @param job empty if this process has not seen the job start
   * @param forward asks the client
   */
  EngineAnswer getPayload(EngineCall call, Optional<Job> job, Supplier<EngineAnswer> forward)
      throws InterruptedException;
}
