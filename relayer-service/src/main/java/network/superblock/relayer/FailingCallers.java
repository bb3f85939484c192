package network.superblock.relayer;

import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Knows the callers whose orders keep failing their simulation. Such an order costs its caller
 * nothing, but takes the rollups' time. Safe for many threads.
 */
final class FailingCallers {

  private static final int IN_A_ROW = 6;
  private static final Duration MEMORY = Duration.ofSeconds(30);
  private static final int MAX_CALLERS = 10_000;

  private final Map<String, Integer> failures;

  FailingCallers(InstantSource clock) {
    this.failures =
        Caffeine.newBuilder()
            .maximumSize(MAX_CALLERS)
            .expireAfterWrite(MEMORY)
            .ticker(() -> TimeUnit.MILLISECONDS.toNanos(clock.millis()))
            .<String, Integer>build()
            .asMap();
  }

  void failed(String caller) {
    failures.merge(caller, 1, (count, _) -> Math.min(count + 1, IN_A_ROW));
  }

  void passed(String caller) {
    failures.remove(caller);
  }

  boolean contains(String caller) {
    return failures.getOrDefault(caller, 0) == IN_A_ROW;
  }
}
