package network.superblock.protocol.queue;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;

/**
 * Bounds the simulations that the queue runs before it offers xTs. They cost the rollups' clients
 * time too, and a failing one is free for its signer. See docs/protocol.md, "Lanes".
 */
final class SimulationSlots {

  /** A slow rollup holds the slots of its own groups, and leaves the other rollups some. */
  private static final int PER_GROUP = 2;

  private static final int PER_CHAIN = 4;
  private static final int IN_ALL = 16;

  /** Failing simulations take a quarter of a group's time. */
  private static final int PAUSE_AFTER_FAILURE = 3;

  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(3);

  private record Running(Set<ChainId> group, Instant since) {}

  private final Map<XtId, Running> running = new HashMap<>();
  private final Map<Set<ChainId>, Instant> pausedUntil = new HashMap<>();

  /** Takes a slot for the xT, if one is free. */
  boolean tryStart(XtId xt, Set<ChainId> group, Instant now) {
    pausedUntil.values().removeIf(until -> !now.isBefore(until));
    var isFree =
        running.size() < IN_ALL
            && !running.containsKey(xt)
            && !pausedUntil.containsKey(group)
            && count(group::equals) < PER_GROUP
            && group.stream().allMatch(chain -> count(other -> other.contains(chain)) < PER_CHAIN);
    if (isFree) {
      running.put(xt, new Running(group, now));
    }
    return isFree;
  }

  void ended(XtId xt, boolean hasFailed, Instant now) {
    var run = running.remove(xt);
    if (run != null && hasFailed) {
      var pause = Duration.between(run.since(), now).multipliedBy(PAUSE_AFTER_FAILURE);
      pausedUntil.put(run.group(), now.plus(Collections.min(List.of(pause, LONGEST_PAUSE))));
    }
  }

  private long count(Predicate<Set<ChainId>> groups) {
    return running.values().stream().map(Running::group).filter(groups).count();
  }
}
