package network.superblock.client;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/** Retries with exponential backoff and full jitter, using the TypeScript SDK's parameters. */
final class Retries {

  private static final long FIRST_SPREAD_MILLIS = 1_000;
  private static final long WIDEST_SPREAD_MILLIS = 8_000;

  private Retries() {}

  /** Retries an API call with backoff while it is rejected as overloaded or rate-limited. */
  static <T> T whileOverloaded(Supplier<T> call, Duration limit) {
    var start = System.nanoTime();
    for (var spread = FIRST_SPREAD_MILLIS; ; spread = Math.min(2 * spread, WIDEST_SPREAD_MILLIS)) {
      try {
        return call.get();
      } catch (ApiException.Refused refusal) {
        var pause = refusal.retryAfter().plusMillis(ThreadLocalRandom.current().nextLong(spread));
        var isInTime = pause.plusNanos(System.nanoTime() - start).compareTo(limit) < 0;
        var isForLoad = refusal.is("overloaded") || refusal.is("rate-limited");
        if (!isForLoad || !isInTime || !sleep(pause)) {
          throw refusal;
        }
      }
    }
  }

  /** Sleeps, and returns false if the thread was interrupted. */
  private static boolean sleep(Duration pause) {
    try {
      Thread.sleep(pause);
      return true;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
