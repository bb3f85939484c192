package network.superblock.sequencer.domain.api;

import java.time.Duration;

/**
 * Settings of a sequencer that proxies between op-node and its execution client.
 *
 * @param maxSafeLag voting stops while the safe head lags the head by more than this
 * @param maxRestore how long blocks exclude mempool transactions while reorged-out xTs wait to be
 *     included again
 * @param minL1Depth voting stops while the next block's L1 origin is younger than this; set by the
 *     network
 */
public record OpRules(Duration maxSafeLag, Duration maxRestore, Duration minL1Depth) {

  public static final OpRules DEFAULT =
      new OpRules(Duration.ofMinutes(30), Duration.ofMinutes(10), Duration.ofSeconds(48));
}
