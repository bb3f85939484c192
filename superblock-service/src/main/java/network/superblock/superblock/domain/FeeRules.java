package network.superblock.superblock.domain;

import java.util.Optional;

/**
 * The publisher's limits on gas fees.
 *
 * @param maxFee never more than this, in wei
 * @param maxPriorityFee the most on top of the base fee, in wei; but see {@link #replacing}
 * @param bumpPercent how much more a replacement offers; nodes refuse less than 10
 */
public record FeeRules(long maxFee, long maxPriorityFee, int bumpPercent) {

  private static final int LEAST_BUMP = 10;

  /**
   * A replacement tips at least this part of the cap, because percents of next to nothing stay so.
   */
  private static final int LEAST_TIP_DIVISOR = 100;

  public FeeRules {
    if (maxPriorityFee <= 0 || maxFee < maxPriorityFee) {
      throw new IllegalArgumentException("the fee caps must be positive, the priority fee's lower");
    }
    if (bumpPercent < LEAST_BUMP || bumpPercent > 1_000) {
      throw new IllegalArgumentException("a bump lies between 10 and 1000 percent: " + bumpPercent);
    }
  }

  /**
   * Makes the first offer, with room for the base fee to double; empty while L1 is above the cap.
   */
  Optional<GasFee> first(GasMarket market) {
    if (market.baseFee() >= maxFee) {
      return Optional.empty();
    }
    var priority = Math.min(market.priorityFee(), maxPriorityFee);
    var wanted = Math.addExact(Math.multiplyExact(market.baseFee(), 2), priority);
    var max = Math.min(wanted, maxFee);
    return Optional.of(new GasFee(max, Math.min(priority, max)));
  }

  /**
   * Makes an offer that replaces {@code before}; empty when that would break a cap. Nodes want both
   * fees raised, so the tip may pass its cap by one bump each time that the base fee overtakes the
   * offer.
   */
  Optional<GasFee> replacing(GasFee before, GasMarket market) {
    var usual =
        Math.clamp(market.priorityFee(), maxPriorityFee / LEAST_TIP_DIVISOR, maxPriorityFee);
    var priority = Math.max(bumped(before.priority()), usual);
    var isOvertaken = before.max() <= market.baseFee();
    var wanted = Math.addExact(Math.multiplyExact(market.baseFee(), 2), priority);
    var max = Math.max(bumped(before.max()), Math.min(wanted, maxFee));
    return max > maxFee || (priority > maxPriorityFee && !isOvertaken)
        ? Optional.empty()
        : Optional.of(new GasFee(max, priority));
  }

  private long bumped(long fee) {
    // The fee rises by at least one wei, even from zero.
    return fee + Math.max(1, Math.ceilDiv(Math.multiplyExact(fee, (long) bumpPercent), 100));
  }
}
