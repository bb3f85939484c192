package network.superblock.xtqueue.domain.scheduler;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * Gives those who waste the rollups' time a fixed part of it. See docs/policy/credit.md, "Waste".
 */
final class TokenBucket {

  /** The bucket gains one part in this many of the time that passes. */
  private static final int PARTS = 8;

  /** It holds 4 s, and so forgives the one timeout that a crash causes. */
  private static final long MILLIS_TO_FILL = 4_000 * PARTS;

  private Instant fullAt = Instant.EPOCH;

  /**
   * Takes time out. Waste that nobody minded must not add up, so only the last one can leave a
   * debt.
   */
  void take(Duration waste, Instant now) {
    var missing = Math.clamp(Duration.between(now, fullAt).toMillis(), 0, MILLIS_TO_FILL);
    // A leader that was paused must not charge its own delay.
    var taken = Math.clamp(waste.toMillis(), 0, Turn.PATIENCE.toMillis());
    fullAt = Collections.max(List.of(fullAt, now.plusMillis(missing + taken * PARTS)));
  }

  /** Says whether it is filled to at least this level, from 0 for no debt to 1 for full. */
  boolean holds(double level, Instant now) {
    return Duration.between(now, fullAt).toMillis() <= (1 - level) * MILLIS_TO_FILL;
  }
}
