package network.superblock.protocol.queue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import network.superblock.ethereum.Address;

/**
 * Remembers who has wasted the turns of one group of rollups. Wallets are free, so a strike also
 * casts doubt on the xTs that may come from the same hands. See docs/policy/credit.md, "Strikes".
 */
final class Strikes {

  private static final Duration MEMORY = Duration.ofMinutes(5);
  private static final int KEPT = 64;

  /** Once so many callers have sent culprits, a new address proves nothing. */
  private static final int CROWD = 8;

  /**
   * Says how much speaks against an xT, from the least to the most. All but the first are suspects.
   */
  enum Suspicion {
    NONE,
    LIKE_A_CULPRIT,
    ONE_STRIKE,
    MORE_STRIKES
  }

  private record Strike(List<Address> owners, CallerName caller, long credit, Instant until) {}

  private final Deque<Strike> recent = new ArrayDeque<>();

  void add(PendingXt xt, Instant now) {
    xt.strike(now);
    recent.add(new Strike(xt.owners, xt.stored.caller(), xt.credit(), now.plus(MEMORY)));
    if (recent.size() > KEPT) {
      recent.remove();
    }
  }

  Suspicion against(PendingXt xt, Instant now) {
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
    var isAlike = callers.contains(caller) || (callers.size() >= CROWD && !caller.hasKey());
    return switch (Math.max(ofOwners, xt.strikes)) {
      case 0 -> isAlike ? Suspicion.LIKE_A_CULPRIT : Suspicion.NONE;
      case 1 -> Suspicion.ONE_STRIKE;
      default -> Suspicion.MORE_STRIKES;
    };
  }
}
