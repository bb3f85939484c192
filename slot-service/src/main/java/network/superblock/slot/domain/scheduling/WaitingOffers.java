package network.superblock.slot.domain.scheduling;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.XtOffer;

/**
 * The bundles that the queue has offered in this slot and that have not started yet. No two share a
 * rollup. See docs/spec/publisher.md, P2.
 *
 * @param waiting the offers, oldest first
 * @param lastStarts the last two-phase commit started on each rollup in this slot. A new leader
 *     uses it to skip replayed offers that have already started
 */
public record WaitingOffers(List<XtOffer> waiting, Map<ChainId, InstanceId> lastStarts) {

  static final WaitingOffers NONE = new WaitingOffers(List.of(), Map.of());

  /** Adds a bundle offer unless it is stale, replacing offers that share a rollup with it. */
  public WaitingOffers with(XtOffer offer) {
    if (isVoid(offer)) {
      return this;
    }
    var next = new ArrayList<>(apartFrom(offer.bundle()));
    next.add(offer);
    return new WaitingOffers(List.copyOf(next), lastStarts);
  }

  /** Removes the offered bundle that contains the xT. */
  public WaitingOffers without(XtId xt) {
    var others = waiting.stream().filter(offer -> !offer.bundle().ids().contains(xt)).toList();
    return new WaitingOffers(others, lastStarts);
  }

  WaitingOffers started(StartSc start) {
    var starts = new TreeMap<>(lastStarts);
    start.bundle().chains().forEach(chain -> starts.put(chain, start.instance()));
    return new WaitingOffers(apartFrom(start.bundle()), Collections.unmodifiableMap(starts));
  }

  private boolean isVoid(XtOffer offer) {
    return offer.bundle().chains().stream()
        .map(lastStarts::get)
        .anyMatch(last -> last != null && last.compareTo(offer.earliest()) >= 0);
  }

  private List<XtOffer> apartFrom(Bundle bundle) {
    return waiting.stream()
        .filter(offer -> Collections.disjoint(offer.bundle().chains(), bundle.chains()))
        .toList();
  }
}
