package network.superblock.protocol.queue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtWithdrawal;
import network.superblock.protocol.queue.OfferWindow.WaitingXt;

/**
 * Decides which offers and withdrawals the queue's leader writes. It has an offer marked in the
 * store before it returns it. After a takeover or a failed write it returns the marked offers
 * again, which does the publisher no harm. Only one thread may use it.
 */
public final class OfferPlanner {

  /** An offer that the store holds. It is not {@code queued} if its user has withdrawn the xT. */
  public record MarkedOffer(XtOffer offer, boolean queued) {}

  /** The queue's durable xTs. After a call has failed, the planner must be replaced. */
  public interface Store {

    /** Lists the open offers of a slot, best rank first. */
    List<MarkedOffer> offered(Slot slot);

    /** Lists the offered xTs that their users have withdrawn, or {@code all} offered ones. */
    List<XtId> toWithdraw(Slot slot, boolean all);

    /** Finds the best xTs of each chain that are not offered and may run in the open slot. */
    List<WaitingXt> candidates(SortedSet<ChainId> chains, Instant now, int perChain);

    /** Marks those of the xTs as offered that are still queued, and returns them by rank. */
    List<MarkedOffer> mark(List<XtId> xts, Slot slot, Instant now);
  }

  private final Store store;
  private final int maxPerChain;
  private final OfferWindow window;
  private final Set<XtId> withdrawn = new HashSet<>();
  private boolean mustResend = true;

  public OfferPlanner(OfferRules rules, Store store) {
    this.store = store;
    this.maxPerChain = rules.maxPerChain();
    this.window = new OfferWindow(rules);
  }

  /** Frees the places of the offers that a fold has ended, by a decision or by a new slot. */
  public void folded(List<XtEventApplier.XtChange> changes) {
    for (var change : changes) {
      if (change.after().offeredIn().isEmpty()) {
        window.remove(change.after().id());
        withdrawn.remove(change.after().id());
      }
    }
  }

  /** Notes that some of the messages so far may not have reached the topic. */
  public void writeFailed() {
    mustResend = true;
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
    if (window.size() > 0) {
      for (var xt : store.toWithdraw(open.slot(), halted)) {
        if (withdrawn.add(xt)) {
          messages.add(new XtWithdrawal(open.slot(), xt));
        }
      }
    }
    if (!halted) {
      messages.addAll(fill(open, now));
    }
    return messages;
  }

  private List<XtOffer> fill(OpenSlot open, Instant now) {
    var room = window.withRoom(open.chains());
    // An xT needs two chains.
    if (room.size() < 2) {
      return List.of();
    }
    var candidates = store.candidates(room, now, maxPerChain);
    var chosen = window.fill(candidates, now).stream().map(WaitingXt::id).toList();
    if (chosen.isEmpty()) {
      return List.of();
    }
    var offers = store.mark(chosen, open.slot(), now).stream().map(MarkedOffer::offer).toList();
    // A user may have withdrawn a chosen xT in the meantime.
    chosen.forEach(window::remove);
    offers.forEach(this::occupy);
    return offers;
  }

  private void occupy(XtOffer offer) {
    window.add(offer.id(), offer.xt().chains());
  }
}
