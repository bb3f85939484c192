package network.superblock.protocol.slot.scheduling;

import java.util.Collections;
import java.util.List;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtOffer;
import org.pcollections.PMap;
import org.pcollections.PSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The offers of a slot. An offer stands until a decision counts for its xT, so an xT that is put
 * off keeps its rank. See docs/protocol.md, P2.
 *
 * @param firstAttempts the attempt of each xT's first offer in this slot
 * @param decisions how many decisions have counted for each xT in this slot. A new leader reads all
 *     offers again, and finds the used ones by these two numbers
 * @param putOffs how often each xT was put off in this slot
 * @param blamed the xTs that have spoiled a bundle in this slot and must run alone
 */
public record WaitingOffers(
    PMap<XtId, XtOffer> byId,
    PMap<XtId, Integer> firstAttempts,
    PMap<XtId, Integer> decisions,
    PMap<XtId, Integer> putOffs,
    PSet<XtId> blamed) {

  static final WaitingOffers NONE =
      new WaitingOffers(
          TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), TreePSet.empty());

  List<XtOffer> byRank() {
    return byId.values().stream().sorted(XtOffer.BY_RANK).toList();
  }

  /** Adds the offer unless it is used already. Above {@code limit} it drops the worst-ranked. */
  public WaitingOffers with(XtOffer offer, int limit) {
    var first = firstAttempts.getOrDefault(offer.id(), offer.attempt());
    var isUsed = offer.attempt() - first < decisions.getOrDefault(offer.id(), 0);
    var kept = isUsed ? byId : byId.plus(offer.id(), offer);
    if (kept.size() > limit) {
      kept = kept.minus(Collections.max(kept.values(), XtOffer.BY_RANK).id());
    }
    return new WaitingOffers(
        kept, firstAttempts.plus(offer.id(), first), decisions, putOffs, blamed);
  }

  public WaitingOffers without(XtId xt) {
    return new WaitingOffers(byId.minus(xt), firstAttempts, decisions, putOffs, blamed);
  }

  WaitingOffers used(List<XtId> xts) {
    return new WaitingOffers(
        byId.minusAll(xts), firstAttempts, raised(decisions, xts), putOffs, blamed);
  }

  WaitingOffers putOff(List<XtId> xts, List<XtId> culprits) {
    return new WaitingOffers(
        byId, firstAttempts, decisions, raised(putOffs, xts), blamed.plusAll(culprits));
  }

  boolean isBlamed(XtOffer offer) {
    return blamed.contains(offer.id());
  }

  int putOffsOf(XtOffer offer) {
    return putOffs.getOrDefault(offer.id(), 0);
  }

  private static PMap<XtId, Integer> raised(PMap<XtId, Integer> before, List<XtId> xts) {
    var counts = before;
    for (var xt : xts) {
      counts = counts.plus(xt, counts.getOrDefault(xt, 0) + 1);
    }
    return counts;
  }
}
