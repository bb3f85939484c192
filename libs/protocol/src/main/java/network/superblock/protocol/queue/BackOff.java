package network.superblock.protocol.queue;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.SlotSchedule;

/**
 * Gives each party that wastes the rollups' time a fifth of that time, as a token bucket does. Its
 * pause counts only while somebody else wants the rollups. See docs/policy/credit.md, "Waste".
 */
final class BackOff {

  private static final int SHARE = 5;

  /** A reservation, or an offer that does not start, holds the rollups as long as an SCP timer. */
  static final Duration PATIENCE = Duration.ofSeconds(SlotSchedule.DEFAULT_SCP_SECONDS);

  /** A party may waste that much before it pauses, because a crash does that too. */
  private static final Duration BURST = PATIENCE.multipliedBy(SHARE);

  /** Says who has wasted time. */
  sealed interface Party {}

  /** The xTs at the tail that name this rollup. */
  record Tail(ChainId chain) implements Party {}

  /** The covered xTs of a group. Its pause holds only those with little credit. */
  record Covered(Set<ChainId> chains) implements Party {}

  /** One rollup, or a group in which nobody knows the culprit. */
  record Rollups(Set<ChainId> chains) implements Party {}

  private final Map<Party, Instant> repaidAt = new HashMap<>();

  /** Charges a party. Waste that nobody minded must not add up, so no pause exceeds its own. */
  void charge(Party party, Duration waste, Instant now) {
    repaidAt.values().removeIf(time -> time.isBefore(now));
    var before = repaidAt.getOrDefault(party, now);
    var after = Collections.min(List.of(before, now.plus(BURST))).plus(waste.multipliedBy(SHARE));
    repaidAt.put(party, Collections.max(List.of(before, after)));
  }

  void chargeTail(Set<ChainId> chains, Duration waste, Instant now) {
    chains.forEach(chain -> charge(new Tail(chain), waste, now));
  }

  boolean isPaused(Party party, Instant now) {
    return repaidAt.getOrDefault(party, now).isAfter(now.plus(BURST));
  }

  boolean isTailPaused(Set<ChainId> chains, Instant now) {
    return chains.stream().anyMatch(chain -> isPaused(new Tail(chain), now));
  }

  /** Says whether the group or one of its rollups is paused. */
  boolean isPaused(Set<ChainId> group, Instant now) {
    return isPaused(new Rollups(group), now)
        || group.stream().anyMatch(chain -> isPaused(new Rollups(Set.of(chain)), now));
  }
}
