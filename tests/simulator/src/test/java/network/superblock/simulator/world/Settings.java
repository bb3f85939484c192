package network.superblock.simulator.world;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import network.superblock.protocol.SlotSchedule;
import network.superblock.slot.domain.scheduling.SlotRules;
import network.superblock.xtqueue.domain.scheduler.OfferRules;

/**
 * Holds the settings that the operators of a simulated network have chosen.
 *
 * @param slowBlocks how probably a rollup has a block time of 2 s instead of 1 s
 * @param unverified how probably a rollup has no verifying client
 * @param gasLimit the block gas limit that the rollups announce, of which xTs may use half
 */
record Settings(
    Duration slot,
    Duration scpTimer,
    OfferRules offers,
    double slowBlocks,
    double unverified,
    long gasLimit) {

  /** Short slots and low limits, so that a short history reaches them. */
  static final Settings SMALL =
      new Settings(
          Duration.ofSeconds(3),
          Duration.ofMillis(800),
          new OfferRules(48, 24),
          /* slowBlocks= */ 0.2,
          /* unverified= */ 0.3,
          // This is more than the blocks hold, so that some bundles do not fit.
          /* gasLimit= */ 60_000_000);

  /** The slot, the SCP timer and the window that the services have by default. */
  static final Settings SHIPPED =
      new Settings(
          Duration.ofSeconds(SlotSchedule.DEFAULT_SLOT_SECONDS),
          Duration.ofSeconds(SlotSchedule.DEFAULT_SCP_SECONDS),
          new OfferRules(OfferRules.DEFAULT_MAX_OFFERS, OfferRules.DEFAULT_MAX_PER_CHAIN),
          /* slowBlocks= */ 0,
          /* unverified= */ 0,
          /* gasLimit= */ 14_000_000);

  Settings withSlowBlocks(double chance) {
    return new Settings(slot, scpTimer, offers, chance, unverified, gasLimit);
  }

  /** Returns the publisher's rules. Their limits on settlement are lower than the service's. */
  SlotRules rules(Instant genesis) {
    return new SlotRules(
        new SlotSchedule(genesis, slot, slot.multipliedBy(2).dividedBy(3), scpTimer),
        /* sealGrace= */ Duration.ofMillis(250),

        /* maxUnsettled= */ 1_000,
        /* settleAfter= */ Duration.ofSeconds(12),
        /* maxMissedSeals= */ 4,
        /* ruling= */ Optional.empty());
  }
}
