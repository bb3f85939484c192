package network.superblock.relayer;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Knows the callers whose orders keep failing their simulation. Such an order costs its caller
 * nothing, but takes the rollups' time. Safe for many threads.
 */
final class FailingCallers {

  private static final int IN_A_ROW = 6;
  private static final Duration MEMORY = Duration.ofSeconds(30);
  private static final int MAX_CALLERS = 10_000;

  private record Failures(int count, Instant last) {}

  private final SequencedMap<String, Failures> callers = new LinkedHashMap<>();

  synchronized void failed(String caller, Instant now) {
    callers.putLast(caller, new Failures(Math.min(countOf(caller, now) + 1, IN_A_ROW), now));
    if (callers.size() > MAX_CALLERS) {
      callers.pollFirstEntry();
    }
  }

  synchronized void passed(String caller) {
    callers.remove(caller);
  }

  synchronized boolean contains(String caller, Instant now) {
    return countOf(caller, now) == IN_A_ROW;
  }

  private int countOf(String caller, Instant now) {
    var known = callers.get(caller);
    return known == null || now.isAfter(known.last().plus(MEMORY)) ? 0 : known.count();
  }
}
