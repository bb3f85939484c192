package network.superblock.market;

import java.time.Duration;

/**
 * The rate at which simulated users arrive, each for one valid swap. Unlike a {@link Crowd}, this
 * load is open-loop: it does not slow down with the network.
 *
 * @param role a role for which {@link TraderRole#swaps} is true; a newcomer uses a fresh wallet
 */
public record ArrivalRate(TraderRole role, double perSecond) {

  public ArrivalRate {
    if (!role.swaps() || !(perSecond > 0)) {
      throw new IllegalArgumentException(
          "invalid swap rate: %s a second as %s".formatted(perSecond, role));
    }
  }

  /** Returns an arrival rate for simulated users who sign their own swap xTs. */
  public static ArrivalRate withKeys(double perSecond) {
    return new ArrivalRate(TraderRole.SWAPPER, perSecond);
  }

  /** Returns an arrival rate for simulated users who post orders to the relayer. */
  public static ArrivalRate withOrders(double perSecond) {
    return new ArrivalRate(TraderRole.RELAYED_SWAPPER, perSecond);
  }

  /** Returns the number of users who arrive in the given duration. */
  public int countIn(Duration time) {
    return (int) Math.round(perSecond * time.toMillis() / 1e3);
  }
}
