package network.superblock.slot.domain.scheduling;

import java.time.Duration;
import network.superblock.protocol.SlotSchedule;

/**
 * The settings that all publisher replicas share.
 *
 * @param sealGrace how long before the cutover no xT starts any more, so that those that run can
 *     still be decided
 * @param maxUnsettled above how many unsettled xTs none starts for the rollups that can't settle
 * @param settleAfter how old the last superblock becomes before one is built without an xT
 * @param patience at how many seals in a row a rollup may miss blocks with outstanding xTs, before
 *     its partners settle without it
 */
public record SlotRules(
    SlotSchedule schedule,
    Duration sealGrace,
    int maxUnsettled,
    Duration settleAfter,
    int patience) {

  public SlotRules {
    if (sealGrace.isNegative() || sealGrace.compareTo(schedule.sealCutover()) >= 0) {
      throw new IllegalArgumentException("seal grace must lie between slot start and cutover");
    }
    if (settleAfter.isNegative()) {
      throw new IllegalArgumentException("settleAfter must not be negative");
    }
    if (maxUnsettled < 1 || patience < 1) {
      throw new IllegalArgumentException("maxUnsettled and patience must be at least 1");
    }
  }

  /** Returns {@link #settleAfter}, counted in slots. */
  public long settleAfterSlots() {
    return settleAfter.dividedBy(schedule.duration());
  }
}
