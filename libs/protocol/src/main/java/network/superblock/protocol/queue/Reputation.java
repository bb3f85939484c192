package network.superblock.protocol.queue;

import java.time.Duration;
import java.time.Instant;

/**
 * The history of a signer's xTs for one set of rollups. As in ERC-7562, it counts what was included
 * and what was only seen, and lets both decay. See docs/protocol.md, "Reputation".
 *
 * @param credit commits, less the price of the runs that the signer has spoiled
 * @param failures xTs that failed, less the commits that followed
 * @param updatedAt the time for which both numbers hold
 */
public record Reputation(double credit, double failures, Instant updatedAt) {

  public static final Reputation NONE = new Reputation(0, 0, Instant.EPOCH);

  /** After this time without an xT every reputation has decayed to that of a new signer. */
  public static final Duration MEMORY = Duration.ofDays(5);

  /** This is about the decay of ERC-7562, which keeps 23/24 each hour. */
  private static final Duration CREDIT_HALF_LIFE = Duration.ofHours(16);

  /** Failures fade fast, because a co-signer or a rollup may have caused them. */
  private static final Duration FAILURE_HALF_LIFE = Duration.ofMinutes(10);

  // These are THROTTLING_SLACK and BAN_SLACK of ERC-7562.
  private static final int THROTTLED_ABOVE = 10;
  private static final int BANNED_ABOVE = 50;

  /** This many commits make a signer established, and a spoiled run takes as many away. */
  private static final int PRICE_OF_A_FAULT = 8;

  /** Even the longest history pays for only four faults in a row. */
  private static final int MAX_CREDIT = 4 * PRICE_OF_A_FAULT;

  public Standing standingAt(Instant now) {
    var current = at(now);
    if (Math.round(current.failures) > BANNED_ABOVE) {
      return Standing.BANNED;
    }
    if (Math.round(current.failures) > THROTTLED_ABOVE) {
      return Standing.THROTTLED;
    }
    if (Math.round(current.credit) >= PRICE_OF_A_FAULT) {
      return Standing.ESTABLISHED;
    }
    return Math.round(current.credit) >= 1 ? Standing.GOOD : Standing.NEW;
  }

  /** Counts an xT that committed, and so pays its gas. */
  public Reputation committed(Instant now) {
    return at(now).plus(1, -1);
  }

  /** Counts an xT that wasted the rollups' time, alone or in a bundle. */
  public Reputation spoiled(Instant now) {
    return at(now).plus(-PRICE_OF_A_FAULT, 0);
  }

  /** Counts an xT that failed by itself, in a simulation or in a run. */
  public Reputation failed(Instant now) {
    return at(now).plus(0, 1);
  }

  private Reputation plus(int moreCredit, int moreFailures) {
    return new Reputation(
        Math.clamp(credit + moreCredit, 0, MAX_CREDIT),
        Math.max(0, failures + moreFailures),
        updatedAt);
  }

  private Reputation at(Instant now) {
    if (!now.isAfter(updatedAt)) {
      return this;
    }
    var passed = Duration.between(updatedAt, now);
    return new Reputation(
        credit * left(passed, CREDIT_HALF_LIFE), failures * left(passed, FAILURE_HALF_LIFE), now);
  }

  private static double left(Duration passed, Duration halfLife) {
    return StrictMath.pow(0.5, (double) passed.toMillis() / halfLife.toMillis());
  }
}
