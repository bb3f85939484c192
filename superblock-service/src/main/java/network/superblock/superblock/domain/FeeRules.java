package network.superblock.superblock.domain;

import java.util.Optional;

/**
 * The publisher's limits on L1 gas fees.
 *
 * @param maxFee the cap on the total fee per gas, in wei
 * @param maxPriorityFee the cap on the priority fee, in wei; but see {@link #replacing}
 * @param bumpPercent the fee increase of a replacement transaction; nodes reject less than 10
 */
public record FeeRules(long maxFee, long maxPriorityFee, int bumpPercent) {

  private static final int MIN_BUMP_PERCENT = 10;

  /**
   * Sets the minimum tip of a replacement L1 transaction to 1/100 of the configured tip cap.
   * Without a minimum, a tiny tip would need many percentage bumps to become competitive.
   */
  private static final int MIN_TIP_DIVISOR = 100;

  public FeeRules {
    if (maxPriorityFee <= 0 || maxFee < maxPriorityFee) {
      throw new IllegalArgumentException("the fee caps must be positive, the priority fee's lower");
    }
    if (bumpPercent < MIN_BUMP_PERCENT || bumpPercent > 1_000) {
      throw new IllegalArgumentException("a bump lies between 10 and 1000 percent: " + bumpPercent);
    }
  }

  /**
   * Returns the fees for a new L1 transaction: twice the current base fee plus the tip, up to the
   * configured cap. Returns empty if the base fee alone has reached that cap.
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
   * Returns the fees for a replacement L1 transaction; empty if they would exceed a configured cap.
   * The tip may exceed its cap if the base fee has reached the old transaction's max fee, because
   * nodes accept a replacement only if both the tip and the max fee rise.
   */
  Optional<GasFee> replacing(GasFee before, GasMarket market) {
    var usual = Math.clamp(market.priorityFee(), maxPriorityFee / MIN_TIP_DIVISOR, maxPriorityFee);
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
