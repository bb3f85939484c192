package network.superblock.superblock.domain;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.superblock.domain.L1Change.Finalized;
import network.superblock.superblock.domain.L1Change.Followed;
import network.superblock.superblock.domain.L1Change.Included;
import network.superblock.superblock.domain.L1Change.Reorged;
import network.superblock.superblock.domain.L1Change.RollBackReorgedOut;
import network.superblock.superblock.domain.L1Change.RollBackSeen;
import network.superblock.superblock.domain.ReviewResult.Agreed;
import network.superblock.superblock.domain.ReviewResult.Ahead;
import network.superblock.superblock.domain.ReviewResult.Disagreed;
import network.superblock.superblock.domain.SuperblockProgress.Queued;
import network.superblock.superblock.domain.SuperblockProgress.Sent;

/** Compares L1 with the stored state of the superblocks. */
public final class SettlementReview {

  private SettlementReview() {}

  /** Finds the status changes that bring the stored superblocks up to date with L1. */
  public static ReviewResult of(StoredSettlement settlement, L1View view) {
    if (view.rollBacks() < settlement.rollBacks()) {
      return new Disagreed(
          settlement.base().number(),
          "L1 counts %d rollbacks, of which %d were final"
              .formatted(view.rollBacks(), settlement.rollBacks()));
    }
    var chain = NetSettlementEvents.of(view, settlement.rollBacks());
    // Return newly finalized superblock rollbacks on their own. The caller stores them, and then
    // compares the database with L1 again to find any other changes.
    if (!chain.finalRollBacks().isEmpty()) {
      return new Agreed(List.copyOf(chain.finalRollBacks()));
    }

    var disagreement = disagreement(settlement, view, chain.published());
    if (disagreement.isPresent()) {
      return disagreement.get();
    }
    var changes = new ArrayList<>(holdChanges(settlement, view.rollBacks()));
    for (var candidate : settlement.candidates().values()) {
      changes.addAll(
          progress(
              candidate,
              Optional.ofNullable(chain.published().get(candidate.number())),
              view.finalized().number()));
    }
    return close(settlement, view, changes);
  }

  private static ReviewResult close(
      StoredSettlement settlement, L1View view, List<L1Change> changes) {
    // If L1 has superblocks that this service has not stored yet, do not mark their L1 blocks as
    // processed, so that their events are read again later.
    if (view.head().number().compareTo(settlement.highest()) > 0) {
      return new Ahead(changes, settlement.highest().next());
    }
    // Mark L1 as processed only up to the last block whose events were fetched, even if a newer
    // block was finalized in the meantime.
    var followed = Math.min(view.finalized().number(), view.latest().number());
    if (followed > settlement.followed()) {
      changes.add(new Followed(followed));
    }
    return new Agreed(changes);
  }

  /** Lists the non-final settlement rollbacks that have appeared or were reorged out. */
  private static List<L1Change> holdChanges(StoredSettlement settlement, long counted) {
    var unsettled = counted > settlement.rollBacks();
    return switch (settlement.hold()) {
      case RollBackHold.Open _ ->
          unsettled ? List.of(new RollBackSeen(counted)) : List.<L1Change>of();
      case RollBackHold.Held(var ordinal) when !unsettled ->
          // The superblock rollback is no longer pending. Report it as reorged out of L1, unless it
          // became final, which has already been reported.
          ordinal > settlement.rollBacks() ? List.of(new RollBackReorgedOut(ordinal)) : List.of();
      case RollBackHold.Held(var ordinal) when counted > ordinal ->
          List.of(new RollBackSeen(counted));
      // An L1 reorg removed some pending superblock rollbacks, but others remain. Report a
      // remaining one first: reporting the removal first would briefly unpause publishing.
      case RollBackHold.Held(var ordinal) when counted < ordinal ->
          List.of(new RollBackSeen(counted), new RollBackReorgedOut(ordinal));
      case RollBackHold.Held _ -> List.of();
    };
  }

  private static List<L1Change> progress(
      UnfinalizedSuperblock candidate,
      Optional<NetSettlementEvents.PublishedEvent> entry,
      long finalBlock) {
    var changes = new ArrayList<L1Change>();
    var number = candidate.number();
    var hash = candidate.hash();
    switch (candidate.progress()) {
      case Queued _, Sent _ ->
          entry.ifPresent(e -> changes.add(new Included(number, hash, e.where())));
      case SuperblockProgress.Included(var before) -> {
        if (entry.isEmpty()) {
          changes.add(new Reorged(number, hash));
        } else if (!entry.get().where().equals(before)) {
          changes.add(new Reorged(number, hash));
          changes.add(new Included(number, hash, entry.get().where()));
        }
      }
    }
    entry
        .filter(e -> e.where().block().number() <= finalBlock)
        .ifPresent(e -> changes.add(new Finalized(number, hash, e.where())));
    return changes;
  }

  private static Optional<Disagreed> disagreement(
      StoredSettlement settlement,
      L1View view,
      SortedMap<SuperblockNumber, NetSettlementEvents.PublishedEvent> published) {
    for (var entry : published.values()) {
      var header = entry.log().header();
      var candidate = settlement.candidates().get(header.number());
      var known = settlement.hashOf(header.number());
      if (known.filter(hash -> !hash.equals(entry.log().hash())).isPresent()) {
        return Optional.of(
            new Disagreed(
                header.number(),
                "L1 holds %s where %s belongs".formatted(entry.log().hash(), known.get())));
      }
      if (candidate != null && !candidate.header().equals(header)) {
        return Optional.of(
            new Disagreed(header.number(), "L1 holds another header under the same hash"));
      }
    }
    // While a rollback awaits L1 finality, do not compare the contract's latest superblock with the
    // database, because they are expected to differ.
    return view.rollBacks() > settlement.rollBacks()
        ? Optional.empty()
        : wrongHead(settlement, view);
  }

  private static Optional<Disagreed> wrongHead(StoredSettlement settlement, L1View view) {
    var head = view.head();
    if (head.number().compareTo(settlement.base().number()) < 0) {
      return Optional.of(
          new Disagreed(
              head.number().next(),
              "L1 has lost superblocks up to %s that were final"
                  .formatted(settlement.base().number())));
    }
    return settlement
        .hashOf(head.number())
        .filter(hash -> !hash.equals(head.hash()))
        .map(hash ->
            new Disagreed(
                head.number(), "L1's head is %s where %s belongs".formatted(head.hash(), hash)));
  }
}
