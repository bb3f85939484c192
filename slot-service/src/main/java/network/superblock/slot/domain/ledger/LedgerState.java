package network.superblock.slot.domain.ledger;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toCollection;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.SettlementEvent;
import network.superblock.protocol.message.SettlementEvent.RebuildRequested;
import network.superblock.protocol.message.SettlementEvent.RollBackFinalized;
import network.superblock.protocol.message.SettlementEvent.VoidXts;
import network.superblock.protocol.message.SettlementEvent.Voids;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.settlement.ChainPair;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.settlement.RollBacks;
import network.superblock.protocol.message.settlement.RollupLedger;
import network.superblock.protocol.message.settlement.RollupLedger.Membership;
import network.superblock.protocol.message.settlement.UndecidedInstance;
import network.superblock.protocol.message.vote.CommitProof;
import network.superblock.protocol.message.vote.Decision;
import org.pcollections.TreePMap;

/**
 * The publisher's in-memory record of what has settled and what has yet to settle. Accepted blocks
 * and rollbacks come from the input topics; all other state derives from the slot log. The maps are
 * immutable and share structure, so updates stay cheap with thousands of rollups and xTs.
 *
 * @param commits the signed votes for each committed bundle that some rollup had yet to include
 *     when the slot began
 * @param undecided the pre-committed instances that await an ack or a pre-abort. They do not affect
 *     settlement, because no block of their rollups is accepted meanwhile
 * @param superblocks what superblock-service has reported since the slot began
 */
public record LedgerState(
    SuperblockNumber number,
    Hash32 hash,
    Slot built,
    Slot sealed,
    Slot closed,
    TreePMap<ChainId, RollupLedger> rollups,
    TreePMap<InstanceId, CommittedBundle> unsettled,
    TreePMap<InstanceId, CommitProof> commits,
    TreePMap<InstanceId, UndecidedInstance> undecided,
    RollBacks rollBacks,
    Suspensions suspensions,
    Superblocks superblocks) {

  /** Whether the superblocks that the next one would build on are still valid. */
  public sealed interface Superblocks {

    /** The superblocks are valid. */
    record Valid() implements Superblocks {}

    /** The superblocks are valid, and xTs of void ones join the ledger when the next slot opens. */
    record Returning(VoidXts batch) implements Superblocks {}

    /** The latest superblocks are void. Nothing settles until the next slot takes them back. */
    record Voided(Voids by) implements Superblocks {}
  }

  public static LedgerState of(Ledger ledger) {
    return new LedgerState(
        ledger.number(),
        ledger.hash(),
        ledger.built(),
        ledger.sealed(),
        ledger.closed(),
        TreePMap.from(ledger.rollups()),
        TreePMap.from(ledger.unsettled()),
        TreePMap.from(ledger.commits()),
        TreePMap.from(ledger.undecided()),
        ledger.rollBacks(),
        new Suspensions(TreePMap.from(ledger.suspended())),
        new Superblocks.Valid());
  }

  /**
   * Returns the snapshot of the settlement state that the publisher writes at each slot's start.
   */
  public Ledger toLedger() {
    var owed = new HashSet<InstanceId>();
    rollups.values().forEach(rollup -> owed.addAll(rollup.outstanding().keySet()));
    var needed = new TreeMap<>(commits);
    needed.keySet().retainAll(owed);
    return new Ledger(
        number,
        hash,
        built,
        sealed,
        closed,
        rollups,
        unsettled,
        rollBacks,
        suspensions.pairs(),
        needed,
        undecided);
  }

  /** Returns true if settlement is decided for the last slot that stopped accepting xTs. */
  public boolean isClosed() {
    return closed.equals(sealed);
  }

  /** Returns true if a rollup has yet to include an xT from the last slot whose voting ended. */
  public boolean isSealedSlotOwed() {
    return rollups.values().stream()
        .flatMap(rollup -> rollup.outstanding().keySet().stream())
        .anyMatch(xt -> xt.slot().equals(sealed));
  }

  /** Returns the xTs committed in a slot that is not closed yet, in sequence order. */
  public List<XtId> committedIn(Slot slot) {
    var committed = new TreeMap<InstanceId, CommittedBundle>();
    unsettled.forEach((instance, xt) -> {
      if (instance.slot().equals(slot)) {
        committed.put(instance, xt);
      }
    });
    return CommittedBundle.idsOf(committed);
  }

  public int countUnsettledXts() {
    return unsettled.values().stream().mapToInt(bundle -> bundle.ids().size()).sum();
  }

  /** Returns the rollups left out of settlement: those with unsettled xTs from closed slots. */
  public SortedSet<ChainId> leftOut() {
    var leftOut = new TreeSet<ChainId>();
    unsettled.forEach((instance, xt) -> {
      if (!instance.slot().isAfter(closed)) {
        leftOut.addAll(xt.participants());
      }
    });
    return Collections.unmodifiableSortedSet(leftOut);
  }

  /**
   * Returns the groups of rollups that must settle together: the participants of each of {@code
   * xts}, and the rollups whose heads a rollback has reverted. Any two of the latter may share a
   * void xT that has not returned to the ledger yet.
   */
  List<SortedSet<ChainId>> groupsOf(Collection<CommittedBundle> xts) {
    return Stream.concat(
            xts.stream().map(CommittedBundle::participants), Stream.of(rollBacks.reverted()))
        .distinct()
        .toList();
  }

  /** Returns the last accepted block of each rollup that takes part in the next slot. */
  public SortedMap<ChainId, BlockRef> heads() {
    var heads = new TreeMap<ChainId, BlockRef>();
    rollups.forEach((chain, rollup) -> {
      if (takesPart(chain)) {
        heads.put(chain, rollup.head().ref());
      }
    });
    return heads;
  }

  public LedgerState preCommitted(SlotRecord.PreCommit record) {
    return withUndecided(undecided.plus(record.instance(), record.asUndecided()));
  }

  /** Applies the decision on a pre-committed instance, whose slot may be closed by now. */
  public LedgerState decided(SlotRecord.Decided end) {
    var next = withUndecided(undecided.minus(end.instance()));
    // The ledger drops what a retired rollup shares with others, as it has done at the rollback.
    return end.decision() instanceof Decision.Commit commit
            && Collections.disjoint(commit.votes().keySet(), retired())
        ? next.committed(end.instance(), end.xts(), commit)
        : next;
  }

  /** Returns whether the rollup is in a pre-committed instance. */
  public boolean isUndecidedOn(ChainId chain) {
    return undecided.values().stream().anyMatch(it -> it.commit().votes().containsKey(chain));
  }

  private LedgerState withUndecided(TreePMap<InstanceId, UndecidedInstance> next) {
    return new LedgerState(
        number,
        hash,
        built,
        sealed,
        closed,
        rollups,
        unsettled,
        commits,
        next,
        rollBacks,
        suspensions,
        superblocks);
  }

  public LedgerState committed(InstanceId instance, List<XtId> xts, Decision.Commit decision) {
    var next = rollups;
    for (var vote : decision.votes().entrySet()) {
      var candidate = vote.getValue().ballot().candidate().hash();
      var rollup = next.get(vote.getKey());
      if (rollup != null) {
        next = next.plus(vote.getKey(), RollupLedgers.withOutstanding(rollup, instance, candidate));
      }
    }
    return new LedgerState(
        number,
        hash,
        built,
        sealed,
        closed,
        next,
        unsettled.plus(
            instance, new CommittedBundle(xts, new TreeSet<>(decision.votes().keySet()))),
        commits.plus(instance, CommitProof.of(decision)),
        undecided,
        rollBacks,
        suspensions,
        superblocks);
  }

  /**
   * Suspends xTs between two of a bundle's rollups if it aborted because their mailbox roots
   * differ. Only a mailbox reset on both can reconcile them.
   */
  public LedgerState aborted(Decision.AbortReason reason, Set<ChainId> participants) {
    return reason instanceof Decision.AbortReason.RootsDiffer(var one, var other)
            && !one.equals(other)
            && participants.containsAll(List.of(one, other))
        ? with(suspensions.withNew(List.of(ChainPair.of(one, other))))
        : this;
  }

  public LedgerState sealed(Slot slot) {
    return new LedgerState(
        number,
        hash,
        built,
        slot,
        closed,
        each(rollups, rollup -> RollupLedgers.sealed(rollup, sealed)),
        unsettled,
        commits,
        undecided,
        rollBacks,
        suspensions,
        superblocks);
  }

  public LedgerState closed(SlotClosed end) {
    var slot = end.slot();
    return switch (end.outcome()) {
      case Outcome.Built b -> {
        var settled = rollups;
        for (var head : b.heads().entrySet()) {
          settled =
              settled.plus(
                  head.getKey(),
                  RollupLedgers.settling(
                      requireNonNull(settled.get(head.getKey())), head.getValue(), slot));
        }
        yield new LedgerState(
            b.number(),
            b.hash(),
            slot,
            sealed,
            slot,
            each(settled, rollup -> RollupLedgers.closed(rollup, slot)),
            unsettled.minusAll(b.xts().keySet()),
            commits,
            undecided,
            Collections.disjoint(end.leftOut(), rollBacks.reverted())
                ? new RollBacks(
                    rollBacks.onL1(),
                    rollBacks.voidUpTo(),
                    new TreeSet<>(),
                    rollBacks.returnedBundles())
                : rollBacks,
            suspensions.withNew(needingReset(b.suspended(), end.leftOut())),
            superblocks);
      }
      case Outcome.NothingToSettle _ ->
          new LedgerState(
              number,
              hash,
              built,
              sealed,
              slot,
              each(rollups, rollup -> RollupLedgers.closed(rollup, slot)),
              unsettled,
              commits,
              undecided,
              rollBacks,
              suspensions,
              superblocks);
    };
  }

  /**
   * Returns the suspended rollup pairs that need a mailbox reset. Excludes pairs whose roots differ
   * only because one rollup has yet to settle their shared xTs.
   */
  private List<ChainPair> needingReset(SortedSet<ChainPair> suspended, SortedSet<ChainId> leftOut) {
    if (suspended.isEmpty()) {
      return List.of();
    }
    var lagging = unsettledPairsOf(leftOut, unsettled.values());
    return suspended.stream().filter(pair -> !lagging.contains(pair)).toList();
  }

  /** Lists the rollup pairs that must settle together and have a member in {@code chains}. */
  SortedSet<ChainPair> unsettledPairsOf(Set<ChainId> chains, Collection<CommittedBundle> xts) {
    return groupsOf(xts).stream()
        .filter(group -> !Collections.disjoint(chains, group))
        .flatMap(group -> ChainPair.among(group).stream())
        .filter(pair -> chains.contains(pair.first()) || chains.contains(pair.second()))
        .collect(toCollection(TreeSet::new));
  }

  /**
   * Updates the set of active rollups from the L1 registry. A rollup that rejoins continues from
   * its last accepted block, or skips ahead to its registered start block if that is higher and it
   * has no unsettled xTs. A permanently excluded rollup cannot rejoin.
   */
  public LedgerState registered(SortedMap<ChainId, BlockRef> anchors) {
    var next = each(rollups, LedgerState::leaving);
    var unsettling = new TreeSet<ChainId>();
    groupsOf(unsettled.values()).forEach(unsettling::addAll);
    undecided.values().forEach(it -> unsettling.addAll(it.chains()));
    for (var anchor : anchors.entrySet()) {
      var chain = anchor.getKey();
      var known = next.get(chain);
      next =
          next.plus(
              chain,
              known == null
                  ? RollupLedgers.joining(anchor.getValue())
                  : activated(known, anchor.getValue(), unsettling.contains(chain)));
    }
    return with(next, unsettled);
  }

  private static RollupLedger leaving(RollupLedger rollup) {
    return rollup.membership() == Membership.ACTIVE
        ? RollupLedgers.with(rollup, Membership.LEFT)
        : rollup;
  }

  private static RollupLedger activated(RollupLedger rollup, BlockRef anchor, boolean isUnsettled) {
    if (rollup.membership() == Membership.RETIRED) {
      return rollup;
    }
    return isUnsettled || anchor.number().compareTo(rollup.head().number()) <= 0
        ? RollupLedgers.with(rollup, Membership.ACTIVE)
        : RollupLedgers.returning(rollup, anchor);
  }

  /**
   * Notes a message from superblock-service for the next slot's opening. Ignores a message that has
   * been applied before, or that a pending rollback makes obsolete.
   */
  public LedgerState on(SettlementEvent event) {
    var isVoid = superblocks instanceof Superblocks.Voided;
    return switch (event) {
      case RollBackFinalized e when e.ordinal() > rollBacks.onL1() ->
          with(new Superblocks.Voided(e));
      case RebuildRequested e when !isVoid && e.refused().isAfter(rollBacks.voidUpTo()) ->
          with(new Superblocks.Voided(e));
      case VoidXts e when !isVoid && e.from() == rollBacks.returnedBundles() ->
          with(new Superblocks.Returning(e));
      case SettlementEvent.OnL1 _, RebuildRequested _, VoidXts _ -> this;
    };
  }

  /** Makes xTs of void superblocks unsettled again, except those of retired rollups. */
  public LedgerState afterReturnOf(VoidXts batch) {
    var retired = retired();
    var xts = new TreeMap<>(batch.xts());
    xts.values().removeIf(xt -> !Collections.disjoint(xt.participants(), retired));
    return new LedgerState(
        number,
        hash,
        built,
        sealed,
        closed,
        rollups,
        unsettled.plusAll(xts),
        commits,
        undecided,
        new RollBacks(rollBacks.onL1(), rollBacks.voidUpTo(), rollBacks.reverted(), batch.to()),
        suspensions,
        new Superblocks.Valid());
  }

  /**
   * Goes back to the last valid superblock, so that the later blocks must settle again. If L1 has
   * rolled back, an affected rollup that has left the network may be the cause, so it is retired.
   * Its unsettled xTs are dropped, so that the other rollups in them can settle. See
   * docs/spec/publisher.md, P10.
   */
  public LedgerState afterRollBack(Voids by) {
    var last = by.lastValid();
    var reverted = new TreeSet<>(rollBacks.reverted());
    var retired = retired();
    rollups.forEach((chain, rollup) -> {
      if (!rollup.settled().equals(last.heads().get(chain))) {
        reverted.add(chain);
      }
      var isTouched =
          reverted.contains(chain)
              || unsettled.values().stream().anyMatch(xt -> xt.participants().contains(chain));
      if (by instanceof RollBackFinalized
          && rollup.membership() != Membership.ACTIVE
          && isTouched) {
        retired.add(chain);
      }
    });
    reverted.removeAll(retired);
    var forgotten = new TreeSet<InstanceId>();
    unsettled.forEach((instance, xt) -> {
      if (!Collections.disjoint(xt.participants(), retired)) {
        forgotten.add(instance);
      }
    });
    var next = new TreeMap<>(rollups);
    next.replaceAll((chain, rollup) -> {
      if (retired.contains(chain)) {
        return RollupLedgers.retired(rollup);
      }
      var valid = last.heads().get(chain);
      if (valid == null) {
        valid = RollupLedgers.headAt(rollup.anchor(), MailboxRoots.EMPTY);
      }
      return RollupLedgers.rolledBack(rollup, valid, forgotten);
    });
    return new LedgerState(
        last.number(),
        last.hash(),
        last.slot(),
        sealed,
        closed,
        TreePMap.from(next),
        unsettled.minusAll(forgotten),
        commits,
        undecided,
        new RollBacks(
            by instanceof RollBackFinalized onL1 ? onL1.ordinal() : rollBacks.onL1(),
            closed,
            reverted,
            rollBacks.returnedBundles()),
        suspensions,
        new Superblocks.Valid());
  }

  private SortedSet<ChainId> retired() {
    return rollups.entrySet().stream()
        .filter(rollup -> rollup.getValue().membership() == Membership.RETIRED)
        .map(Map.Entry::getKey)
        .collect(toCollection(TreeSet::new));
  }

  private LedgerState with(Superblocks next) {
    return new LedgerState(
        number,
        hash,
        built,
        sealed,
        closed,
        rollups,
        unsettled,
        commits,
        undecided,
        rollBacks,
        suspensions,
        next);
  }

  LedgerState with(ChainId chain, RollupLedger rollup) {
    return with(rollups.plus(chain, rollup), unsettled);
  }

  LedgerState with(Suspensions next) {
    return new LedgerState(
        number,
        hash,
        built,
        sealed,
        closed,
        rollups,
        unsettled,
        commits,
        undecided,
        rollBacks,
        next,
        superblocks);
  }

  LedgerState with(
      TreePMap<ChainId, RollupLedger> nextRollups,
      TreePMap<InstanceId, CommittedBundle> nextUnsettled) {
    return new LedgerState(
        number,
        hash,
        built,
        sealed,
        closed,
        nextRollups,
        nextUnsettled,
        commits,
        undecided,
        rollBacks,
        suspensions,
        superblocks);
  }

  boolean takesPart(ChainId chain) {
    var rollup = rollups.get(chain);
    return rollup != null
        && (rollup.membership() == Membership.ACTIVE
            || !rollup.outstanding().isEmpty()
            || (rollup.membership() == Membership.LEFT && isUndecidedOn(chain)));
  }

  private static TreePMap<ChainId, RollupLedger> each(
      TreePMap<ChainId, RollupLedger> rollups, UnaryOperator<RollupLedger> change) {
    var changed = rollups;
    for (var rollup : rollups.entrySet()) {
      changed = changed.plus(rollup.getKey(), change.apply(rollup.getValue()));
    }
    return changed;
  }
}
