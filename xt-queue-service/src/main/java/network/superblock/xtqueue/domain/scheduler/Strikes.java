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
 * Remembers who has wasted the turns of one group of rollups. Wallets are free, so a strike also
 * casts doubt on the xTs that may come from the same hands. See docs/policy/credit.md, "Strikes".
 */
final class Strikes {

  private static final Duration MEMORY = Duration.ofMinutes(5);
  private static final int KEPT = 64;

  /** Once so many callers have sent culprits, a new address proves nothing. */
  private static final int CROWD = 8;

  /** The suspicion against an owner with one strike. */
  static final int ONE_STRIKE = 2;

  private record Strike(
      List<Address> owners,
      CallerName caller,
      long credit,
      List<CallerName> ahead,
      Instant until) {}

  private final Deque<Strike> recent = new ArrayDeque<>();
  private final Map<CallerName, TokenBucket> lateness = new HashMap<>();

  /** Notes a late turn, of which each xT may have taken up to 2 s for a million gas. */
  void late(List<PendingXt> xts, Instant now) {
    lateness.values().removeIf(bucket -> bucket.holds(1, now));
    for (var xt : xts) {
      var bucket = lateness.computeIfAbsent(xt.stored.caller(), _ -> new TokenBucket());
      bucket.take(Duration.ofMillis(xt.gas / 500), now);
    }
  }

  /** Says whether its caller has had much gas in late turns. That proves nothing against it. */
  boolean isOftenLate(PendingXt xt, Instant now) {
    var bucket = lateness.get(xt.stored.caller());
    return bucket != null && !bucket.holds(0, now);
  }

  void add(PendingXt xt, Instant now) {
    add(xt, List.of(), now);
  }

  /** Strikes an xT, which may be the victim of those that ran {@code ahead} of it. */
  void add(PendingXt xt, List<PendingXt> ahead, Instant now) {
    var callers =
        ahead.stream().filter(it -> it.isTail() == xt.isTail()).map(it -> it.stored.caller());
    xt.strike(now);
    recent.add(
        new Strike(xt.owners, xt.stored.caller(), xt.credit(), callers.toList(), now.plus(MEMORY)));
    if (recent.size() > KEPT) {
      recent.remove();
    }
  }

  /** Returns 1 for an xT that is like a culprit, 2 for one strike of its own, and 3 for more. */
  int against(PendingXt xt, Instant now) {
    recent.removeIf(strike -> strike.until().isBefore(now));
    var ofOwners = 0;
    var callers = new HashSet<CallerName>();
    for (var strike : recent) {
      ofOwners += Collections.disjoint(strike.owners(), xt.owners) ? 0 : 1;
      if (xt.credit() / 2 <= strike.credit()) {
        callers.add(strike.caller());
      }
    }
    var caller = xt.stored.caller();
    var isAlike =
        callers.contains(caller)
            || (callers.size() >= CROWD && caller instanceof CallerName.IpAddress);
    var own = Math.max(ofOwners, xt.strikes);
    return own > 0 ? Math.min(own + 1, ONE_STRIKE + 1) : isAlike ? 1 : 0;
  }

  /** Counts how often its caller has lately run ahead of a blamed xT. */
  long timesAhead(PendingXt xt) {
    return recent.stream().filter(strike -> strike.ahead().contains(xt.stored.caller())).count();
  }
}
