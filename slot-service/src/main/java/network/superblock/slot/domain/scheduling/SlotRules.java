package network.superblock.slot.domain.scheduling;

import java.time.Duration;
import java.util.Optional;
import network.superblock.protocol.SlotSchedule;

/**
 * The settings that all publisher replicas share.
 *
 * @param sealGrace how long before a slot's seal new xTs stop starting, so that running ones can
 *     still be decided
 * @param maxUnsettled the number of unsettled xTs at which rollups that cannot settle get no new
 *     xTs
 * @param settleAfter the time after which a superblock is built even without xTs
 * @param maxMissedSeals for how many consecutive slots a rollup may fail to include committed xTs
 *     before its partners settle without it
 * @param ruling how to end an instance that would otherwise stay undecided
 */
public record SlotRules(
    SlotSchedule schedule,
    Duration sealGrace,
    int maxUnsettled,
    Duration settleAfter,
    int maxMissedSeals,
    Optional<Ruling> ruling) {

  public SlotRules {
    if (sealGrace.isNegative() || sealGrace.compareTo(schedule.sealCutover()) >= 0) {
      throw new IllegalArgumentException("seal grace must lie between slot start and cutover");
    }
    if (settleAfter.isNegative()) {
      throw new IllegalArgumentException("settleAfter must not be negative");
    }
    if (maxUnsettled < 1 || maxMissedSeals < 1) {
      throw new IllegalArgumentException("maxUnsettled and maxMissedSeals must be at least 1");
    }
  }

  /** Returns the number of slots after which a superblock is built even without xTs. */
  public long settleAfterSlots() {
    return settleAfter.dividedBy(schedule.duration());
  }
}
