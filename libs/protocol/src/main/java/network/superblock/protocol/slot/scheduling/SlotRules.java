package network.superblock.protocol.slot.scheduling;

import java.time.Duration;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.message.Bundle;

/**
 * The settings that all publisher replicas share.
 *
 * @param sealGrace how long before the cutover no xT starts any more, so that those that run can
 *     still be decided
 * @param maxConcurrentInstances how many bundles may be voted on at a time
 * @param maxBundleSize how many xTs one bundle holds at most
 * @param reserveAfter how old a blocked offer becomes before no lower-ranked one may take its
 *     chains
 * @param maxWaiting how many offers of a slot wait for their turn at most; the worst ranked gives
 *     way
 * @param maxUnsettled above how many unsettled xTs none starts for the rollups that can't settle
 * @param settleAfter how old the last superblock becomes before one is built without an xT
 * @param patience at how many seals in a row a rollup may miss blocks with outstanding xTs, before
 *     its partners settle without it
 */
public record SlotRules(
    SlotSchedule schedule,
    Duration sealGrace,
    int maxConcurrentInstances,
    int maxBundleSize,
    Duration reserveAfter,
    int maxWaiting,
    int maxUnsettled,
    Duration settleAfter,
    int patience) {

  public SlotRules {
    if (sealGrace.isNegative() || sealGrace.compareTo(schedule.sealCutover()) >= 0) {
      throw new IllegalArgumentException("seal grace must lie between slot start and cutover");
    }
    if (maxConcurrentInstances < 1) {
      throw new IllegalArgumentException("at least one instance must be allowed");
    }
    if (maxBundleSize < 1 || maxBundleSize > Bundle.MAX_SIZE) {
      throw new IllegalArgumentException("maxBundleSize must be 1 to " + Bundle.MAX_SIZE);
    }
    if (reserveAfter.isNegative() || settleAfter.isNegative()) {
      throw new IllegalArgumentException("reserveAfter and settleAfter must not be negative");
    }
    if (maxWaiting < 1 || maxUnsettled < 1 || patience < 1) {
      throw new IllegalArgumentException("at least one of each must be allowed");
    }
  }

  /** {@link #settleAfter}, counted in slots. */
  public long settleAfterSlots() {
    return settleAfter.dividedBy(schedule.duration());
  }
}
