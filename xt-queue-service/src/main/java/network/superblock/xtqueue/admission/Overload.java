package network.superblock.xtqueue.admission;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.CallerName;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.xtqueue.domain.scheduler.Backlog;

/**
 * A snapshot of the busy groups of rollups, by which every replica decides what to refuse. See
 * docs/policy/order.md, "Overload".
 *
 * @param rollups all rollups of the current slot, overloaded or not
 */
public record Overload(Instant at, Set<ChainId> rollups, List<Backlog> backlogs) {

  public static final Overload NONE = new Overload(Instant.EPOCH, Set.of(), List.of());

  public static final String DETAIL =
      "Too many xTs are queued for these rollups, so the request was rejected. Back off and retry";

  /** Returns whether the queue accepts a caller's signed xT now. */
  public boolean admitsXt(XtRequest xt, CallerName caller) {
    return groupAdmits(xt.chains(), it -> it.admitsXt(caller, LegBudget.gasLimitOf(xt)));
  }

  /** Returns whether the queue starts a caller's quote for these rollups now. */
  public boolean admitsQuote(Set<ChainId> chains, CallerName caller) {
    return admits(chains, it -> it.admitsQuote(caller));
  }

  /** Returns whether the queue prepares the xT of a request that the caller has already signed. */
  public boolean admitsSigned(Set<ChainId> chains, CallerName caller) {
    return admits(chains, it -> it.admitsXt(caller, 0));
  }

  /** A quote that names only one rollup so far is refused if no partner makes it admissible. */
  private boolean admits(Set<ChainId> chains, Predicate<Backlog> rule) {
    if (chains.size() != 1) {
      return groupAdmits(chains, rule);
    }
    var chain = chains.iterator().next();
    var partners = rollups.stream().filter(it -> !it.equals(chain)).toList();
    return partners.isEmpty()
        || partners.stream().anyMatch(partner -> groupAdmits(Set.of(chain, partner), rule));
  }

  private boolean groupAdmits(Set<ChainId> chains, Predicate<Backlog> rule) {
    return backlogs.stream().filter(it -> it.chains().equals(chains)).allMatch(rule);
  }
}
