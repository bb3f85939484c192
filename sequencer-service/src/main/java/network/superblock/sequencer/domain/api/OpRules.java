package network.superblock.sequencer.domain.api;

import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a sequencer that stands between op-node and its execution client.
 *
 * @param maxBlockDelay how long op-node's getPayload may wait for the log; empty if without limit
 * @param maxSafeLag the rollup votes on nothing while its safe head is older than its head by more
 * @param maxDoubt how long blocks keep an xT possible whose vote has no answer
 * @param maxRestore how long blocks go without the mempool while lost xTs are put back
 * @param minL1Depth the rollup votes on nothing while its L1 origin is younger; the network sets it
 */
public record OpRules(
    Optional<Duration> maxBlockDelay,
    Duration maxSafeLag,
    Duration maxDoubt,
    Duration maxRestore,
    Duration minL1Depth) {

  public static final OpRules DEFAULT =
      new OpRules(
          Optional.empty(),
          Duration.ofMinutes(30),
          Duration.ofMinutes(2),
          Duration.ofMinutes(10),
          Duration.ofSeconds(48));

  /** Returns these rules with a limit, after which a block goes without an xT that may commit. */
  public OpRules withMaxBlockDelay(Duration limit) {
    return new OpRules(Optional.of(limit), maxSafeLag, maxDoubt, maxRestore, minL1Depth);
  }
}
