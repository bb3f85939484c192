package network.superblock.xtqueue.domain.scheduler;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * A token bucket that limits the share of a rollup's time lost to failed bundles. See
 * docs/policy/reputation.md, "Waste".
 */
final class TokenBucket {

  /** Failing bundles may waste one in this many seconds of the rollups' time. */
  private static final int PARTS = 8;

  /**
   * The refill time of the token bucket that limits time lost to failed bundles. It holds 4 s,
   * enough to absorb the single timeout that a crash causes.
   */
  private static final long MILLIS_TO_FILL = 4_000 * PARTS;

  private Instant fullAt = Instant.EPOCH;

  /**
   * Takes the time lost on a failed bundle from the token bucket. It goes negative by at most one
   * deduction, so failures on an idle network, where nothing is throttled, build up no debt.
   */
  void take(Duration waste, Instant now) {
    var missing = Math.clamp(Duration.between(now, fullAt).toMillis(), 0, MILLIS_TO_FILL);
    // Charge a failed bundle at most one vote timeout, so that a long pause of this process is not
    // held against xTs or rollups.
    var taken = Math.clamp(waste.toMillis(), 0, Attempt.TIMEOUT.toMillis());
    fullAt = Collections.max(List.of(fullAt, now.plusMillis(missing + taken * PARTS)));
  }

  /** Returns whether the token bucket is at least this full, from 0 (not overdrawn) to 1 (full). */
  boolean holds(double level, Instant now) {
    return Duration.between(now, fullAt).toMillis() <= (1 - level) * MILLIS_TO_FILL;
  }
}
