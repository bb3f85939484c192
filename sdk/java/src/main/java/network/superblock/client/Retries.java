package network.superblock.client;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * Paces the retries of one call within a time limit, with exponential backoff and full jitter. It
 * uses the TypeScript SDK's parameters.
 */
final class Retries {

  private static final long FIRST_SPREAD_MILLIS = 1_000;
  private static final long WIDEST_SPREAD_MILLIS = 8_000;

  private final RetryClock clock;
  private final long start;
  private final Duration limit;
  private long spread = FIRST_SPREAD_MILLIS;

  Retries(Duration limit, RetryClock clock) {
    this.clock = clock;
    this.start = clock.nanoTime();
    this.limit = limit;
  }

  /** Retries an API call with backoff while it is rejected as overloaded or rate-limited. */
  <T> T whileOverloaded(Supplier<T> call) {
    while (true) {
      try {
        return call.get();
      } catch (ApiException.Refused refusal) {
        if (!refusal.isForLoad() || !pause(refusal.retryAfter())) {
          throw refusal;
        }
      }
    }
  }

  Duration elapsed() {
    return Duration.ofNanos(clock.nanoTime() - start);
  }

  Duration remaining() {
    var rest = limit.minus(elapsed());
    return rest.isNegative() ? Duration.ZERO : rest;
  }

  /**
   * Sleeps for {@code asked} plus jitter. Returns false if the next try would begin after the
   * limit, or if the thread is interrupted.
   */
  boolean pause(Duration asked) {
    var pause = asked.plusMillis(ThreadLocalRandom.current().nextLong(spread));
    spread = Math.min(2 * spread, WIDEST_SPREAD_MILLIS);
    return sleep(pause);
  }

  /** Sleeps without jitter or backoff, and returns false as {@link #pause} does. */
  boolean sleep(Duration pause) {
    if (pause.compareTo(remaining()) >= 0) {
      return false;
    }
    try {
      clock.sleep(pause);
      return true;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
