package network.superblock.xtqueue.domain.scheduler;

import java.util.Map;
import java.util.SortedSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.queue.CallerName;

/**
 * The xTs that wait for a turn of an overloaded group of rollups. It decides who may add to them.
 * See docs/policy/order.md, "Overload".
 *
 * @param places how many xTs the group commits in about three seconds
 * @param waiting how many xTs each caller has waiting
 */
public record Backlog(SortedSet<ChainId> chains, int places, Map<CallerName, Integer> waiting) {

  /** Work that has begun comes first, so a signed xT finds four times as many places as a quote. */
  public enum Work {
    QUOTE,
    XT
  }

  public Backlog {
    waiting = Map.copyOf(waiting);
  }

  /**
   * Says whether one more xT of this caller would get a place, if all callers took places in turn.
   * So the heaviest callers are refused first, and a few cannot shut out the others.
   */
  public boolean admits(CallerName caller, Work work) {
    var round = waiting.getOrDefault(caller, 0) + 1L;
    var ahead = waiting.values().stream().mapToLong(count -> Math.min(count, round)).sum();
    return ahead < (long) places * (work == Work.XT ? 4 : 1);
  }
}
