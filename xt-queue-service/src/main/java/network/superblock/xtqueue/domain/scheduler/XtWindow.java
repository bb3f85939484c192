package network.superblock.xtqueue.domain.scheduler;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElseGet;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.queue.Account;
import network.superblock.protocol.queue.CallerName;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler.CandidateQuery;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler.WaitingXt;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler.WindowXt;
import network.superblock.xtqueue.domain.status.OpenSlot;
import network.superblock.xtqueue.domain.status.XtEntry;
import network.superblock.xtqueue.domain.status.XtStatus;

/**
 * The xTs that the scheduler holds in memory. Each is flagged in the database as offered in the
 * current slot before it is planned, so every queue replica can tell whether it may still start.
 */
final class XtWindow {

  /**
   * Shares the scheduler's capacity among submitters. Each may add an xT only while it holds fewer
   * entries than remain free, so a few submitters cannot take them all.
   */
  private static final class Quota {
    private final Map<CallerName, Integer> held = new HashMap<>();
    private int free;

    Quota(int free) {
      this.free = free;
    }

    boolean admits(CallerName caller) {
      return held.getOrDefault(caller, 0) < free;
    }

    void take(CallerName caller) {
      held.merge(caller, 1, Integer::sum);
      free--;
    }
  }

  /** The xTs that share a capacity in the window, so that no other xT can displace them. */
  private record Kind(boolean covered, boolean anonymous) {
    static final List<Kind> ALL =
        List.of(
            new Kind(true, false),
            new Kind(false, false),
            new Kind(true, true),
            new Kind(false, true));
  }

  /** The window's capacity for one {@link Kind} of xT, in total and on each rollup. */
  private record Capacity(Quota all, Map<ChainId, Quota> byChain) {
    boolean admits(ChainId chain, CallerName caller) {
      return all.admits(caller) && byChain.containsKey(chain) && byChain.get(chain).admits(caller);
    }

    void take(Set<ChainId> chains, CallerName caller) {
      all.take(caller);
      chains.stream().map(byChain::get).filter(Objects::nonNull).forEach(it -> it.take(caller));
    }
  }

  /**
   * The submitters that have used up their quota of in-memory xTs, and may have many more waiting
   * in the database.
   */
  final Set<CallerName> callersAtQuota = new HashSet<>();

  private final OfferScheduler.Store store;
  private final OfferRules rules;

  private final Map<XtId, PendingXt> byId = new HashMap<>();
  private final NavigableSet<PendingXt> byRank = new TreeSet<>(PendingXt.BY_RANK);

  /**
   * The xTs that left the scheduler when their slot ended. They are kept so that their simulated
   * messages and penalties survive if they are loaded again.
   */
  private final SequencedMap<XtId, PendingXt> unmarked = new LinkedHashMap<>();

  private boolean hasInherited;
  private boolean isOrdered;

  XtWindow(OfferRules rules, OfferScheduler.Store store) {
    this.store = store;
    this.rules = rules;
  }

  Optional<PendingXt> find(XtId id) {
    return Optional.ofNullable(byId.get(id));
  }

  /** Finds an xT that the scheduler holds in memory, or recently unloaded and still caches. */
  Optional<PendingXt> recall(XtId id) {
    return find(id).or(() -> Optional.ofNullable(unmarked.get(id)));
  }

  Collection<PendingXt> byRank() {
    return Collections.unmodifiableCollection(byRank);
  }

  void changed(XtEntry entry) {
    var isQueued = entry.status() instanceof XtStatus.Queued;
    find(entry.id()).ifPresent(xt -> xt.setQueued(isQueued));
    if (entry.offeredIn().isEmpty()) {
      remove(entry.id()).filter(_ -> isQueued).ifPresent(xt -> unmarked.put(xt.id, xt));
    }
    while (unmarked.size() > 2 * rules.maxOffers()) {
      unmarked.pollFirstEntry();
    }
  }

  void abort(PendingXt xt, Decision.AbortReason reason, Instant now) {
    store.abort(xt.id, reason, now);
    var _ = remove(xt.id);
  }

  private Optional<PendingXt> remove(XtId id) {
    var xt = Optional.ofNullable(byId.remove(id));
    xt.ifPresent(byRank::remove);
    isOrdered &= xt.isEmpty();
    return xt;
  }

  /**
   * Fills the scheduler's memory with the highest-priority waiting xTs, if {@code isOpen}. Also
   * flags the xTs in memory that have been cancelled.
   */
  void refill(OpenSlot slot, boolean isOpen, Instant now) {
    if (!hasInherited) {
      hasInherited = true;
      // After a leader change, assume that the publisher may start any xT that the store marks as
      // offered in this slot, because the previous queue leader may have sent that offer.
      store.offered(slot.slot()).forEach(stored -> add(stored, now).offered());
    }
    if (isOpen) {
      fill(slot, now);
    }
    // Cancellations are read last, so no plan contains both an xT and its replacement.
    if (!byId.isEmpty()) {
      for (var id : store.toCancel(slot.slot())) {
        find(id).ifPresent(PendingXt::cancel);
        isOrdered = false;
      }
    }
  }

  private void fill(OpenSlot slot, Instant now) {
    var queries = new ArrayList<CandidateQuery>();
    callersAtQuota.clear();
    orderByNonces();
    var capacities = new HashMap<Kind, Capacity>();
    Kind.ALL.forEach(kind -> capacities.put(kind, count(kind, slot, queries)));
    var candidates = queries.isEmpty() ? List.<WaitingXt>of() : store.candidates(queries, now);
    var chosen = new ArrayList<XtId>();
    for (var xt : candidates.stream().sorted(Comparator.comparingLong(WaitingXt::rank)).toList()) {
      var capacity =
          requireNonNull(capacities.get(new Kind(xt.covered(), xt.caller().isAnonymous())));
      if (xt.chains().stream().anyMatch(chain -> capacity.admits(chain, xt.caller()))) {
        capacity.take(xt.chains(), xt.caller());
        chosen.add(xt.id());
      }
    }
    var marked = chosen.isEmpty() ? List.<WindowXt>of() : store.mark(chosen, slot.slot());
    marked.forEach(stored -> add(stored, now));
    // Query the store for more xTs, because the last result may have been filled by xTs of a
    // submitter that has now reached its quota.
    if (!marked.isEmpty() && chosen.size() < candidates.size()) {
      fill(slot, now);
    }
  }

  /**
   * Counts the window's xTs of one kind, and prepares a database query for each rollup that has
   * capacity for more.
   */
  private Capacity count(Kind kind, OpenSlot slot, List<CandidateQuery> queries) {
    var capacity = new Capacity(new Quota(rules.maxOffers()), new TreeMap<>());
    slot.chains().forEach(chain -> capacity.byChain().put(chain, new Quota(rules.maxPerChain())));
    byRank.stream()
        .filter(xt ->
            xt.stored.covered() == kind.covered()
                && xt.isAnonymous() == kind.anonymous()
                && !xt.isCancelled())
        // An xT behind an earlier nonce may wait for long, so it takes no rollup's capacity.
        .forEach(xt ->
            capacity.take(xt.predecessors.isEmpty() ? xt.chains : Set.of(), xt.stored.caller()));
    capacity
        .byChain()
        .forEach((chain, quota) -> {
          var full =
              capacity.all().held.keySet().stream()
                  .filter(it -> !capacity.admits(chain, it))
                  .toList();
          callersAtQuota.addAll(full);
          if (capacity.all().free > 0 && quota.free > 0) {
            queries.add(
                new CandidateQuery(
                    chain,
                    kind.covered(),
                    kind.anonymous(),
                    quota.free,
                    full.stream().map(CallerName::value).toList()));
          }
        });
    return capacity;
  }

  private PendingXt add(WindowXt stored, Instant now) {
    var id = stored.request().id();
    var _ = remove(id);
    var xt = requireNonNullElseGet(unmarked.remove(id), () -> pending(stored, now));
    xt.stored = stored;
    xt.setQueued(stored.queued());
    byId.put(id, xt);
    byRank.add(xt);
    isOrdered = false;

    return xt;
  }

  private PendingXt pending(WindowXt stored, Instant now) {
    var xt = new PendingXt(stored, now);
    store.prepared(stored.request()).ifPresent(xt::passed);
    return xt;
  }

  /**
   * Links each xT to the xTs with its signers' preceding nonces. One pass suffices, because the
   * queue ranks each signer's xTs in nonce order.
   */
  void orderByNonces() {
    if (isOrdered) {
      return;
    }
    isOrdered = true;
    var last = new HashMap<Account, PendingXt>();
    for (var xt : byRank) {
      if (!xt.isCancelled()) {
        xt.predecessors =
            xt.accounts.stream().map(last::get).filter(Objects::nonNull).distinct().toList();
        xt.accounts.forEach(account -> last.put(account, xt));
      }
    }
  }
}
