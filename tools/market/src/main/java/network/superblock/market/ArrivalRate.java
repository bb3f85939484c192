package network.superblock.market;

import java.time.Duration;

/**
 * The rate at which simulated users arrive, each for one valid trade. Unlike a {@link Crowd}, this
 * load is open-loop: it does not slow down with the network.
 *
 * @param role an honest role that sends xTs; a newcomer uses a fresh wallet
 */
public record ArrivalRate(TraderRole role, double perSecond) {

  public ArrivalRate {
    if (role == TraderRole.LOCAL_TRADER || role.isGreedy() || !(perSecond > 0)) {
      throw new IllegalArgumentException(
          "invalid arrival rate: %s a second as %s".formatted(perSecond, role));
    }
  }

  /** Returns an arrival rate for simulated users who sign their own swap xTs. */
  public static ArrivalRate withKeys(double perSecond) {
    return new ArrivalRate(TraderRole.SWAPPER, perSecond);
  }

  /** Returns the number of users who arrive in the given duration. */
  public int countIn(Duration time) {
    return (int) Math.round(perSecond * time.toMillis() / 1e3);
  }
}
