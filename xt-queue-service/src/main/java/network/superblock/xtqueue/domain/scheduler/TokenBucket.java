package network.superblock.xtqueue.domain.scheduler;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/** Limits wasted rollup time to a fixed share. See docs/policy/reputation.md, "Waste". */
final class TokenBucket {

  /** The bucket refills at 1/n of the elapsed time. */
  private static final int PARTS = 8;

  /** The bucket holds 4 s, enough to absorb the single timeout that a crash causes. */
  private static final long MILLIS_TO_FILL = 4_000 * PARTS;

  private Instant fullAt = Instant.EPOCH;

  /**
   * Deducts wasted time. Debt never exceeds one deduction, so that waste on an idle network does
   * not accumulate.
   */
  void take(Duration waste, Instant now) {
    var missing = Math.clamp(Duration.between(now, fullAt).toMillis(), 0, MILLIS_TO_FILL);
    // Cap the charge, so that a pause of this process does not count as wasted time.
    var taken = Math.clamp(waste.toMillis(), 0, Attempt.TIMEOUT.toMillis());
    fullAt = Collections.max(List.of(fullAt, now.plusMillis(missing + taken * PARTS)));
  }

  /** Returns whether the bucket has at least this fill level, from 0 (no debt) to 1 (full). */
  boolean holds(double level, Instant now) {
    return Duration.between(now, fullAt).toMillis() <= (1 - level) * MILLIS_TO_FILL;
  }
}
