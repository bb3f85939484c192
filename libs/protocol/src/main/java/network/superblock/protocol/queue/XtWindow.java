package network.superblock.protocol.queue;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElseGet;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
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
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.queue.OfferScheduler.Room;
import network.superblock.protocol.queue.OfferScheduler.WindowXt;
import network.superblock.protocol.queue.Strikes.Suspicion;

/**
 * Holds the xTs that the store has marked for the open slot. Only they are planned, so each replica
 * of the queue can tell from the store whether an xT may still start.
 */
final class XtWindow {

  /** One caller's newcomers get this many places, so that a few callers cannot take them all. */
  private static final int PER_CALLER = 48;

  private final OfferScheduler.Store store;
  private final OfferRules rules;

  /** The covered xTs have places of their own, which new keys cannot take. */
  private final Map<Boolean, OfferWindow> places = new TreeMap<>();

  private final Map<XtId, PendingXt> byId = new HashMap<>();
  private final NavigableSet<PendingXt> byRank = new TreeSet<>(PendingXt.BY_RANK);

  /** A new slot ends all marks, but an xT keeps its seeds and its strikes. */
  private final SequencedMap<XtId, PendingXt> unmarked = new LinkedHashMap<>();

  private boolean hasInherited;
  private boolean isOrdered;

  XtWindow(OfferRules rules, OfferScheduler.Store store) {
    this.store = store;
    this.rules = rules;
    places.put(true, new OfferWindow(rules));
    places.put(false, new OfferWindow(rules));
  }

  Optional<PendingXt> find(XtId id) {
    return Optional.ofNullable(byId.get(id));
  }

  /** Finds an xT that is marked, or may soon be marked again. */
  Optional<PendingXt> recall(XtId id) {
    return find(id).or(() -> Optional.ofNullable(unmarked.get(id)));
  }

  List<PendingXt> recall(List<XtId> ids) {
    return ids.stream().flatMap(id -> recall(id).stream()).toList();
  }

  Collection<PendingXt> byRank() {
    return Collections.unmodifiableCollection(byRank);
  }

  void changed(XtEntry entry) {
    var isQueued = entry.status() instanceof XtStatus.Queued;
    find(entry.id()).ifPresent(xt -> xt.isQueued = isQueued);
    if (entry.offeredIn().isEmpty()) {
      remove(entry.id()).filter(_ -> isQueued).ifPresent(xt -> unmarked.put(xt.id, xt));
    }
    while (unmarked.size() > places.size() * rules.maxOffers()) {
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
    free(id);
    return xt;
  }

  /** Marks the best waiting xTs for the free places if {@code isOpen}, and finds withdrawn xTs. */
  void refill(OpenSlot slot, boolean isOpen, Instant now) {
    if (!hasInherited) {
      hasInherited = true;
      // An earlier leader may have offered any of them.
      store.offered(slot.slot()).forEach(stored -> add(stored, now).mayStart = true);
    }
    // An xT whose owner has a strike may wait long, so it leaves its place to another one.
    if (byId.size() < rules.maxOffers()) {
      byRank.stream()
          .filter(xt -> xt.suspicion.compareTo(Suspicion.ONE_STRIKE) >= 0)
          .forEach(xt -> free(xt.id));
    }
    // A caller that has just filled its places may have hidden the others' xTs.
    for (var crowding = -1; isOpen && crowding < crowding().size(); fill(slot, now)) {
      crowding = crowding().size();
    }
    // The withdrawals are read last, so no plan holds an xT together with its replacement.
    if (!byId.isEmpty()) {
      for (var id : store.toWithdraw(slot.slot())) {
        find(id).ifPresent(xt -> xt.isWithdrawn = true);
        isOrdered = false;
        // Otherwise a user could fill the window with withdrawn xTs until the slot ends.
        free(id);
      }
    }
  }

  private void fill(OpenSlot slot, Instant now) {
    var rooms = new ArrayList<Room>();
    places.forEach((covered, window) -> {
      var chains = window.withRoom(slot.chains());
      // An xT needs two chains.
      if (chains.size() >= 2) {
        chains.forEach(chain -> rooms.add(new Room(chain, covered, rules.maxPerChain())));
      }
    });
    var candidates =
        rooms.isEmpty()
            ? List.<OfferWindow.WaitingXt>of()
            : store.candidates(rooms, crowding(), now);
    var taken = newcomersByCaller();
    var fair = new ArrayList<OfferWindow.WaitingXt>();
    for (var xt : candidates.stream().sorted(OfferWindow.WaitingXt.BY_RANK).toList()) {
      if (xt.covered() || taken.merge(xt.caller(), 1, Integer::sum) <= PER_CALLER) {
        fair.add(xt);
      }
    }
    var chosen = new ArrayList<XtId>();
    places.forEach((covered, window) ->
        window
            .fill(fair.stream().filter(each -> each.covered() == covered).toList(), now)
            .forEach(each -> chosen.add(each.id())));
    if (!chosen.isEmpty()) {
      // A user may have withdrawn a chosen xT in the meantime.
      chosen.forEach(this::free);
      store.mark(chosen, slot.slot()).forEach(stored -> add(stored, now));
    }
  }

  private Map<CallerName, Integer> newcomersByCaller() {
    var counts = new HashMap<CallerName, Integer>();
    byRank.stream()
        .filter(xt -> !xt.stored.covered() && !xt.isWithdrawn)
        .forEach(xt -> counts.merge(xt.stored.caller(), 1, Integer::sum));
    return counts;
  }

  /** Lists the callers whose newcomers have all their places. */
  private Set<CallerName> crowding() {
    var counts = newcomersByCaller();
    counts.values().removeIf(count -> count < PER_CALLER);
    return counts.keySet();
  }

  /** Counts these xTs. A caller without a free place may have any number more in the store. */
  Map<CallerName, Integer> countByCaller(List<PendingXt> xts) {
    var counts = new HashMap<CallerName, Integer>();
    xts.forEach(xt -> counts.merge(xt.stored.caller(), 1, Integer::sum));
    crowding().forEach(caller -> counts.replace(caller, Integer.MAX_VALUE));
    return counts;
  }

  private PendingXt add(WindowXt stored, Instant now) {
    var id = stored.request().id();
    var _ = remove(id);
    var xt = requireNonNullElseGet(unmarked.remove(id), () -> pending(stored, now));
    xt.stored = stored;
    xt.isQueued = stored.queued();
    byId.put(id, xt);
    byRank.add(xt);
    isOrdered = false;
    requireNonNull(places.get(stored.covered())).add(id, xt.chains);
    return xt;
  }

  private PendingXt pending(WindowXt stored, Instant now) {
    var xt = new PendingXt(stored, now);
    store.prepared(stored.request()).ifPresent(xt::passed);
    return xt;
  }

  private void free(XtId id) {
    places.values().forEach(window -> window.remove(id));
  }

  /** Tells each xT which ones must commit before it. The ranks follow the nonces. */
  void orderByNonces() {
    if (isOrdered) {
      return;
    }
    isOrdered = true;
    var last = new HashMap<Account, PendingXt>();
    for (var xt : byRank) {
      if (!xt.isWithdrawn) {
        xt.after = xt.accounts.stream().map(last::get).filter(Objects::nonNull).distinct().toList();
        xt.accounts.forEach(account -> last.put(account, xt));
      }
    }
  }
}
