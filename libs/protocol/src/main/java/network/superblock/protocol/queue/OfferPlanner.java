package network.superblock.protocol.queue;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtWithdrawal;
import network.superblock.protocol.message.slot.Lane;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.queue.OfferWindow.WaitingXt;

/**
 * Decides which offers and withdrawals the queue's leader writes, and which xTs it simulates first.
 * It has an offer marked in the store before it returns it. After a takeover or a failed write it
 * returns the marked offers again, which does the publisher no harm. Only one thread may use it.
 */
public final class OfferPlanner {

  /**
   * This many newcomers for the same rollups may be simulated or offered at a time. So simulations
   * run no faster than the lane does, and their results are fresh.
   */
  private static final int NEWCOMERS_PER_GROUP = 32;

  /** An offer that the store holds. It is not {@code queued} if its user has withdrawn the xT. */
  public record MarkedOffer(XtOffer offer, boolean queued) {}

  /** Asks for the best xTs of one lane that name a chain. */
  public record Room(ChainId chain, Lane lane, int places) {}

  /** The queue's durable xTs. After a call has failed, the planner must be replaced. */
  public interface Store {

    /** Lists the open offers of a slot, best rank first. */
    List<MarkedOffer> offered(Slot slot);

    /** Lists the offered xTs that are withdrawn or replaced, or {@code all} offered ones. */
    List<XtId> toWithdraw(Slot slot, boolean all);

    /** Finds the best xTs for each room that are not offered and may run in the open slot. */
    List<WaitingXt> candidates(List<Room> rooms, Instant now);

    /** Marks those of the xTs as offered that are still candidates, and returns them by rank. */
    List<MarkedOffer> mark(List<XtId> xts, Slot slot);

    /** Aborts an xT that has failed its simulation, if it still waits and is not offered. */
    void abort(XtId xt, Decision.AbortReason reason, Instant now);
  }

  private final Store store;
  private final int maxPerChain;
  private final Map<Lane, OfferWindow> windows = new EnumMap<>(Lane.class);
  private final SimulationSlots simulations = new SimulationSlots();
  private final List<XtId> toSimulate = new ArrayList<>();
  private final List<XtId> toOffer = new ArrayList<>();
  private final Set<XtId> offered = new HashSet<>();
  private final Set<XtId> withdrawn = new HashSet<>();
  private boolean mustResend = true;

  public OfferPlanner(OfferRules rules, Store store) {
    this.store = store;
    this.maxPerChain = rules.maxPerChain();
    for (var lane : Lane.values()) {
      windows.put(lane, new OfferWindow(rules));
    }
  }

  /** Frees the places of the offers that a fold has ended, by a decision or by a new slot. */
  public void folded(List<XtEventApplier.XtChange> changes) {
    for (var change : changes) {
      if (change.after().offeredIn().isEmpty()) {
        free(change.after().id());
        offered.remove(change.after().id());
        withdrawn.remove(change.after().id());
      }
    }
  }

  /** Notes that some of the messages so far may not have reached the topic. */
  public void writeFailed() {
    mustResend = true;
  }

  /** Returns the xTs whose simulation must start now. Each needs one call of {@link #simulated}. */
  public List<XtId> takeSimulations() {
    var taken = List.copyOf(toSimulate);
    toSimulate.clear();
    return taken;
  }

  /**
   * Ends a simulation.
   *
   * @param failure why the xT would be aborted through its own fault. It is empty if the xT passed,
   *     and also if the simulation gave no answer, because that is never the xT's fault
   */
  public void simulated(XtId xt, Optional<Decision.AbortReason> failure, Instant now) {
    simulations.ended(xt, failure.isPresent(), now);
    if (failure.isPresent()) {
      free(xt);
      store.abort(xt, failure.get(), now);
    } else {
      toOffer.add(xt);
    }
  }

  /** Returns the offers and withdrawals that are due, in the order in which to write them. */
  public List<ProtocolMessage> due(OpenSlot open, XtTraffic traffic, Instant now) {
    if (open.chains().isEmpty() || traffic == XtTraffic.NOT_READ_YET) {
      return List.of();
    }
    var halted = traffic != XtTraffic.OPEN;
    var messages = new ArrayList<ProtocolMessage>();
    if (mustResend) {
      mustResend = false;
      withdrawn.clear();
      for (var marked : store.offered(open.slot())) {
        occupy(marked.offer());
        if (marked.queued() && !halted) {
          messages.add(marked.offer());
        }
      }
    }
    // The withdrawals are read after the new offers and written before them. So the publisher never
    // holds an xT together with its replacement.
    var offers = new LinkedHashMap<XtId, XtOffer>();
    if (!halted) {
      fill(open, now).forEach(offer -> offers.put(offer.id(), offer));
    }
    if (!offered.isEmpty()) {
      for (var xt : store.toWithdraw(open.slot(), halted)) {
        offers.remove(xt);
        // Otherwise a user could fill the window with withdrawn offers until the slot ends.
        free(xt);
        if (withdrawn.add(xt)) {
          messages.add(new XtWithdrawal(open.slot(), xt));
        }
      }
    }
    messages.addAll(offers.values());
    return messages;
  }

  private List<XtOffer> fill(OpenSlot open, Instant now) {
    var rooms = rooms(open);
    var candidates = rooms.isEmpty() ? List.<WaitingXt>of() : store.candidates(rooms, now);
    windows.forEach((lane, window) -> {
      var ofLane = candidates.stream().filter(each -> each.lane() == lane).toList();
      for (var chosen : window.fill(ofLane, now, candidate -> admits(candidate, window, now))) {
        (needsSimulation(chosen) ? toSimulate : toOffer).add(chosen.id());
      }
    });
    if (toOffer.isEmpty()) {
      return List.of();
    }
    var marked = store.mark(List.copyOf(toOffer), open.slot());
    // A user may have withdrawn a chosen xT in the meantime.
    toOffer.forEach(this::free);
    toOffer.clear();
    var offers = marked.stream().map(MarkedOffer::offer).toList();
    offers.forEach(this::occupy);
    return offers;
  }

  private List<Room> rooms(OpenSlot open) {
    var rooms = new ArrayList<Room>();
    windows.forEach((lane, window) -> {
      var chains = window.withRoom(open.chains());
      var places = lane == Lane.NEWCOMER ? NEWCOMERS_PER_GROUP : maxPerChain;
      // An xT needs two chains.
      if (chains.size() >= 2) {
        chains.forEach(chain -> rooms.add(new Room(chain, lane, places)));
      }
    });
    return rooms;
  }

  private boolean admits(WaitingXt candidate, OfferWindow window, Instant now) {
    if (candidate.lane() != Lane.NEWCOMER) {
      return true;
    }
    return window.sizeOf(candidate.chains()) < NEWCOMERS_PER_GROUP
        && (!needsSimulation(candidate)
            || simulations.tryStart(candidate.id(), candidate.chains(), now));
  }

  private static boolean needsSimulation(WaitingXt candidate) {
    return candidate.lane() == Lane.NEWCOMER && !candidate.wasOffered();
  }

  private void occupy(XtOffer offer) {
    offered.add(offer.id());
    free(offer.id());
    requireNonNull(windows.get(offer.lane())).add(offer.id(), offer.xt().chains());
  }

  private void free(XtId xt) {
    windows.values().forEach(window -> window.remove(xt));
  }
}
