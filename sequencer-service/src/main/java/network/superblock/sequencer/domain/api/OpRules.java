package network.superblock.sequencer.domain.api;

import java.time.Duration;
import java.util.Optional;

/**
 * Settings of a sequencer that proxies between op-node and its execution client.
 *
 * @param maxBlockDelay how long op-node's getPayload may wait for the publisher; empty if unlimited
 * @param maxSafeLag voting stops while the safe head lags the head by more than this
 * @param maxDoubt how long blocks exclude transactions that conflict with an xT in doubt
 * @param maxRestore how long blocks exclude mempool transactions while reorged-out xTs wait to be
 *     included again
 * @param minL1Depth voting stops while the next block's L1 origin is younger than this; set by the
 *     network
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

  /** Returns a copy with a timeout after which a block is built without an undecided xT. */
  public OpRules withMaxBlockDelay(Duration limit) {
    return new OpRules(Optional.of(limit), maxSafeLag, maxDoubt, maxRestore, minL1Depth);
  }
}
