package network.superblock.xtqueue.domain.scheduler;

import java.util.Map;
import java.util.SortedSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.queue.CallerName;

/**
 * The xTs waiting for an overloaded group of rollups. Decides which callers may submit more. See
 * docs/policy/order.md, "Overload".
 *
 * @param capacity how many xTs the group commits in about three seconds
 * @param waiting the number of waiting xTs per caller
 */
public record Backlog(SortedSet<ChainId> chains, int capacity, Map<CallerName, Integer> waiting) {

  /**
   * The kinds of request that load shedding rejects. Quotes are rejected first, and signed xTs only
   * at four times that backlog, so that users who have already signed can finish.
   */
  public enum Work {
    QUOTE,
    XT
  }

  public Backlog {
    waiting = Map.copyOf(waiting);
  }

  /**
   * Returns whether another xT from this caller fits if capacity is shared round-robin. The
   * heaviest callers are rejected first, so a few callers cannot starve the others. A caller with
   * an API key competes only with other keys, because its xTs run first.
   */
  public boolean admits(CallerName caller, Work work) {
    var round = waiting.getOrDefault(caller, 0) + 1L;
    var ahead =
        waiting.entrySet().stream()
            .filter(other -> caller.isAnonymous() || !other.getKey().isAnonymous())
            .mapToLong(other -> Math.min(other.getValue(), round))
            .sum();
    return ahead < (long) capacity * (work == Work.XT ? 4 : 1);
  }
}
