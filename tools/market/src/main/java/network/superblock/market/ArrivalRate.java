package network.superblock.market;

import java.time.Duration;

/**
 * Says how often users arrive, each for one good swap. Unlike a {@link Crowd}, they do not come
 * more slowly when the network is slow.
 *
 * @param role one that {@link TraderRole#swaps}. A newcomer's wallet has sent nothing before
 */
public record ArrivalRate(TraderRole role, double perSecond) {

  public ArrivalRate {
    if (!role.swaps() || !(perSecond > 0)) {
      throw new IllegalArgumentException(
          "no rate of swaps: %s a second as %s".formatted(perSecond, role));
    }
  }

  /** Returns a rate of users who prepare and sign their swaps. */
  public static ArrivalRate withKeys(double perSecond) {
    return new ArrivalRate(TraderRole.SWAPPER, perSecond);
  }

  /** Returns a rate of users who post orders to the relayer. */
  public static ArrivalRate withOrders(double perSecond) {
    return new ArrivalRate(TraderRole.RELAYED_SWAPPER, perSecond);
  }

  /** Counts the users who arrive in this time. */
  public int countIn(Duration time) {
    return (int) Math.round(perSecond * time.toMillis() / 1e3);
  }
}
