package network.superblock.xtqueue.admission;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.queue.CallerName;
import network.superblock.xtqueue.domain.scheduler.Backlog;

/**
 * The overloaded groups of rollups at one moment. See docs/policy/order.md, "Overload".
 *
 * @param rollups all rollups of the open slot
 */
public record Overload(Instant at, Set<ChainId> rollups, List<Backlog> backlogs) {

  public static final Overload NONE = new Overload(Instant.EPOCH, Set.of(), List.of());

  public static final String DETAIL =
      "Too many xTs wait for these rollups, so this request was not taken. Ask again after a pause";

  /** Returns whether load shedding rejects the caller's xT or quote for exactly these rollups. */
  public boolean refuses(Set<ChainId> chains, CallerName caller, Backlog.Work work) {
    return backlogs.stream().anyMatch(it -> it.chains().equals(chains) && !it.admits(caller, work));
  }

  /**
   * Returns whether load shedding would reject the caller's request to quote an xT on these
   * rollups, even if the xT turns out to involve further rollups.
   */
  public boolean refusesEveryQuoteWith(Set<ChainId> chains, CallerName caller) {
    var refusing =
        backlogs.stream()
            .filter(it -> it.chains().containsAll(chains) && rollups.containsAll(it.chains()))
            .filter(it -> !it.admits(caller, Backlog.Work.QUOTE))
            .count();
    // Count the sets of rollups that the xT could end up using: all supersets of its known rollups
    // with at least two members.
    var groups = Math.pow(2, rollups.size() - chains.size()) - (chains.size() == 1 ? 1 : 0);
    return refusing > 0 && refusing >= groups;
  }
}
