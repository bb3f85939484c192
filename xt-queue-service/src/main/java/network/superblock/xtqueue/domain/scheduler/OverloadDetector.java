package network.superblock.xtqueue.domain.scheduler;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.superblock.protocol.queue.CallerName;

/**
 * Detects sustained overload from how long xTs wait rather than from the queue's length, like
 * CoDel. See docs/policy/order.md, "Overload".
 */
final class OverloadDetector {

  private static final Duration INTERVAL = Backlog.PERIOD.multipliedBy(2);
  private static final int MIN_CAPACITY = 12;

  private record Served(Instant at, int xts) {}

  private final Deque<Served> attempts = new ArrayDeque<>();
  private Instant overloadedUntil = Instant.MIN;

  /** Records a finished bundle and how many of its xTs committed, to estimate throughput. */
  void served(int xts, Instant now) {
    evictOldAttempts(now);
    attempts.add(new Served(now, xts));
  }

  /**
   * Returns the backlog of a set of rollups if it is overloaded. Rollups that have processed no
   * bundle recently count as unhealthy instead, and their xTs can wait in the database.
   *
   * @param waiting the xTs that are in a bundle or ready for one
   */
  Optional<Backlog> backlog(
      List<PendingXt> waiting, Set<CallerName> callersAtQuota, Duration blockTime, Instant now) {
    evictOldAttempts(now);
    var capacity = Math.max(MIN_CAPACITY, attempts.stream().mapToInt(Served::xts).sum() / 2);
    var isStillFull = now.isBefore(overloadedUntil) && waiting.size() >= capacity;
    var target = now.minus(blockTime.multipliedBy(2));
    if (isStillFull || waiting.stream().anyMatch(xt -> xt.readyAt.isBefore(target))) {
      overloadedUntil = now.plus(INTERVAL);
    }
    var counts = new HashMap<CallerName, Integer>();
    waiting.forEach(xt -> counts.merge(xt.stored.caller(), 1, Integer::sum));
    callersAtQuota.forEach(caller -> counts.replace(caller, Integer.MAX_VALUE));
    return Optional.of(new Backlog(waiting.getFirst().chains, capacity, counts))
        .filter(_ -> now.isBefore(overloadedUntil) && !attempts.isEmpty());
  }

  private void evictOldAttempts(Instant now) {
    attempts.removeIf(attempt -> attempt.at().isBefore(now.minus(INTERVAL)));
  }
}
