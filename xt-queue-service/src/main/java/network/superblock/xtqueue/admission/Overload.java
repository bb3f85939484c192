package network.superblock.xtqueue.admission;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.queue.CallerName;
import network.superblock.xtqueue.domain.scheduler.Backlog;

/**
 * A snapshot of which groups of rollups have too many waiting xTs. See docs/policy/order.md,
 * "Overload".
 *
 * @param rollups all rollups of the current slot, overloaded or not
 */
public record Overload(Instant at, Set<ChainId> rollups, List<Backlog> backlogs) {

  public static final Overload NONE = new Overload(Instant.EPOCH, Set.of(), List.of());

  public static final String DETAIL =
      "Too many xTs wait for these rollups, so this request was not taken. Ask again after a pause";

  /** Returns whether to reject a request because exactly this set of rollups is overloaded. */
  public boolean refuses(Set<ChainId> chains, CallerName caller, Backlog.Work work) {
    return backlogs.stream().anyMatch(it -> it.chains().equals(chains) && !it.admits(caller, work));
  }

  /**
   * Returns whether overload rules out preparing the caller's xT on these rollups, whichever other
   * rollups its simulation might add.
   */
  public boolean refusesEveryQuoteWith(Set<ChainId> chains, CallerName caller) {
    var refusing =
        backlogs.stream()
            .filter(it -> it.chains().containsAll(chains) && rollups.containsAll(it.chains()))
            .filter(it -> !it.admits(caller, Backlog.Work.QUOTE))
            .count();
    // Count the sets of rollups that the xT could end up using. Each set contains the rollups known
    // so far, and has at least two members.
    var groups = Math.pow(2, rollups.size() - chains.size()) - (chains.size() == 1 ? 1 : 0);
    return refusing > 0 && refusing >= groups;
  }
}
