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

/** Updates one rollup's settlement state: its accepted blocks and the xTs it must include. */
public final class RollupLedgers {

  /**
   * Accepted blocks are keyed by the earliest slot in which they may settle. This key marks blocks
   * that may settle in any future slot.
   */
  private static final Slot CLOSED = new Slot(0);

  private RollupLedgers() {}

  /** Starts a new rollup at its registered anchor block, with an empty mailbox. */
  static RollupLedger joining(BlockRef anchor) {
    return from(anchor, MailboxRoots.EMPTY, Rewinds.NONE);
  }

  /** Readmits a rollup at a new starting block. Keeps its mailbox roots, which only xTs change. */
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

  /** Returns a rollup's registered starting block as a chain head, with timestamp 0 (unknown). */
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

  /** Adds a committed bundle that the rollup must include in a block. */
  static RollupLedger withOutstanding(RollupLedger r, InstanceId xt, Hash32 candidate) {
    var outstanding = new TreeMap<>(r.outstanding());
    outstanding.put(xt, candidate);
    return with(r, r.accepted(), outstanding);
  }

  /** Adds a block that the block store accepted to the rollup's settlement state. Idempotent. */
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
   * Moves the rollup's last accepted block back after a reorg. Its last settled block does not
   * change until the next superblock that includes the rollup.
   *
   * @param open the slot that currently accepts xTs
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
    // After a reorg, the rollup's blocks may settle only in the current slot or later, because a
    // single new block may restore xTs from several earlier slots.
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

  /** Removes a bundle from those that the rollup must still include. */
  static RollupLedger withoutOutstanding(RollupLedger r, InstanceId xt) {
    return with(r, r.accepted(), without(r.outstanding(), List.of(xt)));
  }

  /** Returns a rollup's mailbox roots for one peer rollup, as of its last accepted block. */
  static PairRoots rootsTowards(RollupLedger r, ChainId peer) {
    return r.accepted().values().stream()
        .reduce(r.settled(), RollupLedgers::followedBy)
        .mailbox()
        .towards(peer);
  }

  /**
   * Returns true if the rollup cannot settle in the given slot's superblock. That is so if it has
   * yet to include an xT committed in or before that slot, or if it has reorged since that slot.
   */
  public static boolean blocksSettlement(RollupLedger r, Slot slot) {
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

  /** Returns true if the rollup has yet to include xTs committed in or before the slot. */
  static boolean owes(RollupLedger r, Slot slot) {
    return !r.outstanding().isEmpty() && !r.outstanding().firstKey().slot().isAfter(slot);
  }

  static RollupLedger sealed(RollupLedger r, Slot last) {
    var missed = blocksSettlement(r, last) ? r.missedSeals() + 1 : 0;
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
   * Returns the rollup's latest block that may enter the slot's superblock, with its mailbox roots.
   * Returns empty if the sequencer's signature for that block is missing, e.g. after a reorg,
   * because an unsigned block would make L1 reject the whole superblock.
   */
  static Optional<ChainHead> settlementPoint(RollupLedger r, Slot slot) {
    return r.accepted().headMap(slot.next()).values().stream()
        .reduce(RollupLedgers::followedBy)
        .filter(point -> point.signature().isSigned())
        .map(point -> followedBy(r.settled(), point));
  }

  /**
   * Records that a superblock has settled the rollup up to {@code head}. Also works on a follower
   * replica, which may not have seen that block being accepted.
   */
  static RollupLedger settling(RollupLedger r, ChainHead head, Slot slot) {
    var accepted = new TreeMap<>(r.accepted());
    accepted.values().removeIf(block -> block.number().compareTo(head.number()) <= 0);
    // Stop tracking the xTs committed up to the settled slot. The rollup's settled blocks contain
    // them all, even those that were included again after a reorg.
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

  /** Carries over the rollup's accepted blocks that did not settle in this slot to later slots. */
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

  /**
   * Applies a superblock rollback to one rollup: its blocks after {@code valid} must settle again,
   * and it no longer has to include the bundles in {@code forgotten}.
   */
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

  /** Permanently excludes the rollup from settlement. */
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
