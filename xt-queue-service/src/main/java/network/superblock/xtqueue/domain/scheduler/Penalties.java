package network.superblock.xtqueue.domain.scheduler;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import network.superblock.ethereum.Address;
import network.superblock.protocol.queue.CallerName;

/**
 * Tracks whose xTs have made bundles fail on one set of rollups. New wallets are free, so a penalty
 * also throttles xTs that may have the same origin. See docs/policy/reputation.md, "Penalties".
 */
final class Penalties {

  private static final Duration RETENTION = Duration.ofMinutes(5);
  private static final int MAX_ENTRIES = 64;

  /**
   * Once this many callers are penalized, the queue assumes a Sybil attack, and treats all callers
   * without an API key as one.
   */
  private static final int SYBIL_THRESHOLD = 8;

  private record Penalty(
      List<Address> owners,
      CallerName caller,
      long reputation,
      List<CallerName> ahead,
      Instant until) {}

  private final Deque<Penalty> recent = new ArrayDeque<>();
  private final Map<CallerName, TokenBucket> lateness = new HashMap<>();

  /**
   * Records that a bundle ran out of time. Each xT costs its submitter 2 s per million gas from a
   * time budget, and a submitter over that budget loses priority.
   */
  void late(List<PendingXt> xts, Instant now) {
    lateness.values().removeIf(bucket -> bucket.holds(1, now));
    for (var xt : xts) {
      var bucket = lateness.computeIfAbsent(xt.stored.caller(), _ -> new TokenBucket());
      bucket.take(Duration.ofMillis(xt.gas / 500), now);
    }
  }

  /**
   * Returns whether the xT's submitter recently had a lot of gas in bundles that ran out of time.
   * That proves no fault, so it only lowers the xT's priority.
   */
  boolean isOftenLate(PendingXt xt, Instant now) {
    var bucket = lateness.get(xt.stored.caller());
    return bucket != null && !bucket.holds(0, now);
  }

  void add(PendingXt xt, Instant now) {
    add(xt, List.of(), now);
  }

  /**
   * Penalizes an xT, and records who submitted the xTs before it in its bundle, since those may
   * have made it fail.
   */
  void add(PendingXt xt, List<PendingXt> ahead, Instant now) {
    var callers = ahead.stream().filter(it -> it.lane() == xt.lane()).map(it -> it.stored.caller());
    xt.penalize(now);
    recent.add(
        new Penalty(
            xt.owners, xt.stored.caller(), xt.reputation(), callers.toList(), now.plus(RETENTION)));
    if (recent.size() > MAX_ENTRIES) {
      recent.remove();
    }
  }

  /**
   * Returns an xT's penalty level: 2 if the xT or one of its owners has a penalty, 1 if it may come
   * from the same attacker as an offender, and otherwise 0.
   */
  int levelOf(PendingXt xt, Instant now) {
    recent.removeIf(penalty -> penalty.until().isBefore(now));
    var isOffender = xt.penalties() > 0;
    var callers = new HashSet<CallerName>();
    for (var penalty : recent) {
      isOffender |= !Collections.disjoint(penalty.owners(), xt.owners);
      if (xt.reputation() / 2 <= penalty.reputation()) {
        callers.add(penalty.caller());
      }
    }
    var isAlike =
        callers.contains(xt.stored.caller())
            || (callers.size() >= SYBIL_THRESHOLD && xt.isAnonymous());
    return isOffender ? 2 : isAlike ? 1 : 0;
  }

  /**
   * Counts the recently penalized xTs that ran after an xT of this submitter in their bundle. A
   * high count suggests that the submitter makes other xTs fail.
   */
  long timesAhead(PendingXt xt) {
    return recent.stream().filter(penalty -> penalty.ahead().contains(xt.stored.caller())).count();
  }
}
