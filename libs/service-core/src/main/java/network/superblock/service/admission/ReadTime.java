package network.superblock.service.admission;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import network.superblock.protocol.queue.CallerName;

/**
 * A token bucket for the time that each caller without an API key spends on database reads. Even
 * one read after the other would keep a core busy, and delay xTs on a small machine. Thread-safe.
 */
final class ReadTime {

  /** A caller may read for one in this many seconds. */
  private static final int PARTS = 10;

  /** A full bucket outlasts the statement timeout, so that one slow read causes no pause. */
  private static final Duration TIME_TO_FILL = Duration.ofSeconds(5).multipliedBy(PARTS);

  /** When each caller's bucket is full again, on the scale of {@link System#nanoTime}. */
  private final Cache<CallerName, Long> fullAt = Caffeine.newBuilder().maximumSize(100_000).build();

  /** Charges a read that has just ended, and returns how long its caller's bucket is overdrawn. */
  Duration charge(CallerName caller, Duration took, long nowNanos) {
    if (!caller.isAnonymous()) {
      return Duration.ZERO;
    }
    var cost = took.toNanos() * PARTS;
    long full =
        fullAt
            .asMap()
            .merge(
                caller,
                nowNanos + cost,
                (before, _) -> nowNanos + Math.max(0, before - nowNanos) + cost);
    return Duration.ofNanos(Math.max(0, full - nowNanos - TIME_TO_FILL.toNanos()));
  }
}
