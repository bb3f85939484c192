package network.superblock.xtqueue.domain.mempool;

import java.time.Duration;

/**
 * A signer's reputation, which gives its xTs priority: the gas it has paid for, minus what it
 * forfeited by making bundles fail. See docs/policy/reputation.md, "Reputation".
 */
public record Reputation(long gas) {

  public static final Reputation NONE = new Reputation(0);

  /** Reputation expires after this long without a change. */
  public static final Duration RETENTION = Duration.ofDays(5);

  /**
   * The cap on reputation, so that an attacker cannot save up for a long attack. It still covers
   * 256 waiting xTs with gas limits of 500,000 each.
   */
  static final long MAX_GAS = 128_000_000;

  boolean covers(long stake) {
    return gas >= stake;
  }

  Reputation plus(long earned) {
    return new Reputation(Math.min(gas + earned, MAX_GAS));
  }

  Reputation minus(long stake) {
    return new Reputation(gas - stake);
  }
}
