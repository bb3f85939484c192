package network.superblock.slot.domain.ledger;

import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.LostBundle;
import network.superblock.protocol.message.settlement.Rewinds;
import network.superblock.protocol.message.settlement.RollupLedger;
import network.superblock.protocol.message.settlement.RollupLedger.Membership;

/** Updates one rollup's part of the ledger. */
public final class RollupLedgers {

  /** Accepted blocks have this key when all their xTs belong to closed slots. */
  private static final Slot CLOSED = new Slot(0);

  private RollupLedgers() {}

  /** Starts a new rollup at its anchor, with an empty mailbox. */
  static RollupLedger joining(BlockRef anchor) {
    return from(anchor, MailboxRoots.EMPTY, Rewinds.NONE);
  }

  /** Restarts a rollup at a new anchor. It keeps its settled mailbox, which only xTs change. */
  static RollupLedger returning(RollupLedger r, BlockRef anchor) {
    return from(anchor, r.settled().mailbox(), lostAmong(r, Set.of()));
  }

  private static RollupLedger from(BlockRef anchor, MailboxRoots mailbox, Rewinds rewinds) {
    return new RollupLedger(
        anchor,
        Membership.ACTIVE,
        headAt(anchor, mailbox),
        Collections.emptySortedMap(),
        Collections.emptySortedMap(),
        0,
        rewinds);
  }

  /**
   * Returns a rollup's head at its anchor. The anchor's timestamp is unknown, so the head gets the
   * epoch.
   */
  static ChainHead headAt(BlockRef anchor, MailboxRoots mailbox) {
    return new ChainHead(anchor.number(), anchor.hash(), Instant.EPOCH, mailbox);
  }

  static RollupLedger with(RollupLedger r, Membership membership) {
    return new RollupLedger(
        r.anchor(),
        membership,
        r.settled(),
        r.accepted(),
        r.outstanding(),
        r.missedSeals(),
        r.rewinds());
  }

  /** Adds a committed xT that the rollup must deliver. */
  static RollupLedger owing(RollupLedger r, InstanceId xt, Hash32 candidate) {
    var outstanding = new TreeMap<>(r.outstanding());
    outstanding.put(xt, candidate);
    return with(r, r.accepted(), outstanding);
  }

  /** Adds an accepted block. A block that is known already changes nothing. */
  static RollupLedger accepting(RollupLedger r, BlockVerdict.Accepted block, Slot closed) {
    if (block.head().number().compareTo(r.head().number()) <= 0) {
      return r;
    }
    var slot = r.accepted().isEmpty() ? CLOSED : r.accepted().lastKey();
    for (var xt : block.xts()) {
      if (xt.slot().isAfter(closed) && xt.slot().isAfter(slot)) {
        slot = xt.slot();
      }
    }
    var accepted = new TreeMap<>(r.accepted());
    accepted.merge(slot, block.head(), RollupLedgers::followedBy);
    return with(r, accepted, without(r.outstanding(), block.xts()));
  }

  /**
   * Moves the rollup's head back. Its settled head stays until a later superblock moves it, even to
   * a lower number.
   *
   * @param open the slot in which xTs start now
   */
  static RollupLedger rewound(
      RollupLedger r,
      BlockVerdict.Rewound verdict,
      SortedMap<InstanceId, LostBundle> lost,
      Slot open) {
    var head = verdict.head();
    var accepted = new TreeMap<Slot, ChainHead>();
    var outstanding = new TreeMap<>(r.outstanding());
    lost.forEach((instance, bundle) -> outstanding.put(instance, bundle.block().hash()));
    var allLost = new TreeMap<>(r.rewinds().lost());
    allLost.putAll(lost);
    // One block may put back xTs of several slots, so no earlier slot has a settlement point.
    accepted.put(open, head);
    return new RollupLedger(
        r.anchor(),
        r.membership(),
        r.settled(),
        accepted,
        outstanding,
        r.missedSeals(),
        new Rewinds(verdict.rewinds(), open, allLost));
  }

  /** Ends the rollup's duty to deliver an instance. */
  static RollupLedger excused(RollupLedger r, InstanceId xt) {
    return with(r, r.accepted(), without(r.outstanding(), List.of(xt)));
  }

  /** Returns the roots of the last accepted block towards a peer. */
  static PairRoots rootsTowards(RollupLedger r, ChainId peer) {
    return r.accepted().values().stream()
        .reduce(r.settled(), RollupLedgers::followedBy)
        .mailbox()
        .towards(peer);
  }

  /** Says whether the rollup cannot settle with the slot: it owes xTs, or has rewound since. */
  public static boolean holdsUp(RollupLedger r, Slot slot) {
    return owes(r, slot) || r.rewinds().last().isAfter(slot);
  }

  private static Rewinds lostAmong(RollupLedger r, Set<InstanceId> outstanding) {
    if (outstanding.containsAll(r.rewinds().lost().keySet())) {
      return r.rewinds();
    }
    var lost = new TreeMap<>(r.rewinds().lost());
    lost.keySet().retainAll(outstanding);
    return new Rewinds(r.rewinds().count(), r.rewinds().last(), lost);
  }

  /** Whether it still has to deliver xTs of the slot or an earlier one. */
  static boolean owes(RollupLedger r, Slot slot) {
    return !r.outstanding().isEmpty() && !r.outstanding().firstKey().slot().isAfter(slot);
  }

  /** Counts a missed seal if the rollup still holds up {@code last}, the seal before. */
  static RollupLedger sealed(RollupLedger r, Slot last) {
    var missed = holdsUp(r, last) ? r.missedSeals() + 1 : 0;
    return missed == r.missedSeals()
        ? r
        : new RollupLedger(
            r.anchor(),
            r.membership(),
            r.settled(),
            r.accepted(),
            r.outstanding(),
            missed,
            r.rewinds());
  }

  /**
   * Returns the newest block that may settle with the slot, with all its mailbox roots. A rewind or
   * a rollback can lead to a block without a signature, such as the anchor. L1 would refuse the
   * whole superblock for it, so the rollup settles only with its next block.
   */
  static Optional<ChainHead> settlementPoint(RollupLedger r, Slot slot) {
    return r.accepted().headMap(slot.next()).values().stream()
        .reduce(RollupLedgers::followedBy)
        .filter(point -> point.signature().isSigned())
        .map(point -> followedBy(r.settled(), point));
  }

  /** Settles at {@code head}. A follower may know fewer accepted blocks than the leader did. */
  static RollupLedger settling(RollupLedger r, ChainHead head, Slot slot) {
    var accepted = new TreeMap<>(r.accepted());
    accepted.values().removeIf(block -> block.number().compareTo(head.number()) <= 0);
    // The head holds all xTs up to the slot, also put-back ones that an earlier superblock lists.
    var owed = new TreeMap<>(r.outstanding());
    owed.keySet().removeIf(xt -> !xt.slot().isAfter(slot));
    return new RollupLedger(
        r.anchor(),
        r.membership(),
        head,
        accepted,
        owed,
        r.missedSeals(),
        lostAmong(r, owed.keySet()));
  }

  /** Lets the blocks that were accepted for a closed slot settle with any later slot. */
  static RollupLedger closed(RollupLedger r, Slot slot) {
    var old = r.accepted().headMap(slot.next());
    if (old.isEmpty() || old.lastKey().equals(CLOSED)) {
      return r;
    }
    var accepted = new TreeMap<>(r.accepted().tailMap(slot.next()));
    old.values().stream()
        .reduce(RollupLedgers::followedBy)
        .ifPresent(last -> accepted.put(CLOSED, last));
    return with(r, accepted, r.outstanding());
  }

  /** Makes the blocks after {@code valid} unsettled again, and drops the forgotten xTs. */
  static RollupLedger rolledBack(
      RollupLedger r, ChainHead valid, Collection<InstanceId> forgotten) {
    var accepted = new TreeMap<>(r.accepted());
    if (!valid.equals(r.settled())) {
      accepted.merge(CLOSED, r.settled(), (later, settled) -> followedBy(settled, later));
    }
    var owed = without(r.outstanding(), forgotten);
    return new RollupLedger(
        r.anchor(),
        r.membership(),
        valid,
        accepted,
        owed,
        r.missedSeals(),
        lostAmong(r, owed.keySet()));
  }

  /** Excludes the rollup from settlement for good. */
  static RollupLedger retired(RollupLedger r) {
    return new RollupLedger(
        r.anchor(),
        Membership.RETIRED,
        r.settled(),
        Collections.emptySortedMap(),
        Collections.emptySortedMap(),
        0,
        lostAmong(r, Set.of()));
  }

  private static SortedMap<InstanceId, Hash32> without(
      SortedMap<InstanceId, Hash32> outstanding, Collection<InstanceId> xts) {
    if (outstanding.isEmpty() || xts.isEmpty()) {
      return outstanding;
    }
    var rest = new TreeMap<>(outstanding);
    xts.forEach(rest::remove);
    return rest;
  }

  private static RollupLedger with(
      RollupLedger r, SortedMap<Slot, ChainHead> accepted, SortedMap<InstanceId, Hash32> owed) {
    return new RollupLedger(
        r.anchor(),
        r.membership(),
        r.settled(),
        accepted,
        owed,
        r.missedSeals(),
        lostAmong(r, owed.keySet()));
  }

  private static ChainHead followedBy(ChainHead earlier, ChainHead later) {
    return later.with(earlier.mailbox().updatedBy(later.mailbox()));
  }
}
