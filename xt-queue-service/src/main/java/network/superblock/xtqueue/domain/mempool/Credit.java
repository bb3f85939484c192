package network.superblock.xtqueue.domain.mempool;

import java.time.Duration;

/** The gas that somebody has paid for and not lost since. See docs/policy/credit.md, "Credit". */
public record Credit(long gas) {

  public static final Credit NONE = new Credit(0);

  /** A credit that has not changed for this long is forgotten. */
  public static final Duration MEMORY = Duration.ofDays(5);

  /**
   * A credit stops growing here, so that an attacker cannot save up for a long attack. The limit
   * still covers 256 waiting xTs with gas limits of 500,000 each.
   */
  static final long MAX_GAS = 128_000_000;

  public boolean covers(long stake) {
    return gas >= stake;
  }

  public Credit plus(long earned) {
    return new Credit(Math.min(gas + earned, MAX_GAS));
  }

  public Credit minus(long stake) {
    return new Credit(gas - stake);
  }
}
