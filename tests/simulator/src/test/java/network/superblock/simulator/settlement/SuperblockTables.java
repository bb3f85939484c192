package network.superblock.simulator.settlement;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SettlementEvent;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.superblock.SlotCheckResult;
import network.superblock.superblock.domain.L1Change;
import network.superblock.superblock.domain.RollBackHold;
import network.superblock.superblock.domain.StoredSettlement;
import network.superblock.superblock.domain.StoredSettlement.SuperblockRef;
import network.superblock.superblock.domain.SuperblockProgress;
import network.superblock.superblock.domain.UnfinalizedSuperblock;
import network.superblock.superblock.domain.VoidSuperblock;

/** Stands in for the tables of superblock-service and for the SQL that changes them. */
final class SuperblockTables {

  private final SettledState genesis;

  /** Every superblock in the order of the slots, the void ones too. */
  private final List<SlotCheckResult.Built> superblocks = new ArrayList<>();

  private final TreeMap<SuperblockNumber, UnfinalizedSuperblock> unfinalized = new TreeMap<>();
  private final TreeMap<SuperblockNumber, Hash32> finalized = new TreeMap<>();
  private final List<L1Change.RolledBack> rollBacks = new ArrayList<>();
  private final List<ProtocolMessage> outbox = new ArrayList<>();
  private final List<VoidSuperblock> voided = new ArrayList<>();
  private final Set<Slot> voidSlots = new HashSet<>();
  private boolean hasRefused;
  private RollBackHold hold = new RollBackHold.Open();
  private long followed;

  SuperblockTables(SettledState genesis) {
    this.genesis = genesis;
    finalized.put(genesis.number(), genesis.hash());
  }

  StoredSettlement load() {
    var base = new SuperblockRef(finalized.lastKey(), finalized.lastEntry().getValue());
    return new StoredSettlement(base, unfinalized, rollBacks.size(), hold, followed);
  }

  /** Lists the announcements that Kafka has not acknowledged, oldest first. */
  List<ProtocolMessage> unannounced() {
    return List.copyOf(outbox);
  }

  void announced(int count) {
    outbox.subList(0, count).clear();
  }

  /** Stores a slot's superblock, unless it is stored already. */
  void keep(SlotCheckResult.Built slot) {
    if (!superblocks.isEmpty()
        && !slot.closed().slot().isAfter(superblocks.getLast().closed().slot())) {
      return;
    }

    superblocks.add(slot);
    var number = slot.superblock().number();
    if (rollBacks.stream()
        .anyMatch(
            each -> each.ordinal() > slot.rollBacks() && each.lastValid().compareTo(number) < 0)) {
      announceLastRollBack();
    } else if (slot instanceof SlotCheckResult.Unsound
        || !slot.superblock().parentHash().equals(lastValidHash())) {
      // A history has one faulty superblock at most, so only its descendants are refused later.
      if (!hasRefused) {
        outbox.add(
            new SettlementEvent.RebuildRequested(
                slot.closed().slot(), stateAfter(lastValidHash())));
      }
      hasRefused = true;
    } else {
      var queued = new SuperblockProgress.Queued();
      unfinalized.put(
          number, new UnfinalizedSuperblock(slot.superblock().header(), slot.hash(), queued));
    }
  }

  /** Appends the superblocks that the log has voided to the sequence of void ones. */
  void rollBack(Ledger ledger) {
    for (var each : superblocks) {
      var slot = each.closed().slot();
      if (slot.isAfter(ledger.built())
          && !slot.isAfter(ledger.rollBacks().voidUpTo())
          && voidSlots.add(slot)) {
        var xts = ((Outcome.Built) each.closed().outcome()).xts();
        voided.add(new VoidSuperblock(voidBundles() + xts.size(), xts));
      }
    }
  }

  long voidBundles() {
    return voided.isEmpty() ? 0 : voided.getLast().end();
  }

  List<VoidSuperblock> voidFrom(long from) {
    return voided.stream().filter(each -> each.end() > from).toList();
  }

  /** Records a transaction for the superblocks up to {@code last} that L1 lacks. */
  void sent(SuperblockNumber last, Hash32 transaction) {
    for (var each : List.copyOf(unfinalized.headMap(last, true).values())) {
      if (!(each.progress() instanceof SuperblockProgress.Included)) {
        setProgress(each.number(), new SuperblockProgress.Sent());
        outbox.add(
            new SuperblockStatus.Sent(
                each.number(), each.hash(), each.header().slot(), transaction));
      }
    }
  }

  void apply(L1Change change) {
    switch (change) {
      case L1Change.RollBackSeen(var ordinal) -> {
        hold = new RollBackHold.Held(ordinal);
        outbox.add(new SettlementEvent.RollBackSeen(ordinal));
      }
      case L1Change.RollBackReorgedOut(var ordinal) -> {
        release(ordinal);
        outbox.add(new SettlementEvent.RollBackReorgedOut(ordinal));
      }
      case L1Change.RolledBack rollBack -> {
        release(rollBack.ordinal());
        rollBacks.add(rollBack);
        unfinalized.tailMap(rollBack.lastValid(), false).clear();
        finalized.tailMap(rollBack.lastValid(), false).clear();
        announceLastRollBack();
      }
      case L1Change.Included(var number, var hash, var where) -> {
        setProgress(number, new SuperblockProgress.Included(where));
        outbox.add(
            new SuperblockStatus.Included(
                number, hash, slotOf(number), where.transaction(), where.block()));
      }
      case L1Change.Reorged(var number, var hash) -> {
        setProgress(number, new SuperblockProgress.Sent());
        outbox.add(new SuperblockStatus.Reorged(number, hash));
      }
      case L1Change.Finalized(var number, var hash, var where) -> {
        outbox.add(
            new SuperblockStatus.Finalized(
                number, hash, slotOf(number), where.transaction(), where.block()));
        unfinalized.remove(number);
        finalized.put(number, hash);
      }
      case L1Change.Followed(var block) -> followed = block;
    }
  }

  private void release(long ordinal) {
    if (hold.equals(new RollBackHold.Held(ordinal))) {
      hold = new RollBackHold.Open();
    }
  }

  private void announceLastRollBack() {
    var rollBack = rollBacks.getLast();
    outbox.add(
        new SettlementEvent.RollBackFinalized(
            rollBack.ordinal(), stateAfter(rollBack.lastValidHash())));
  }

  private Hash32 lastValidHash() {
    return unfinalized.isEmpty()
        ? finalized.lastEntry().getValue()
        : unfinalized.lastEntry().getValue().hash();
  }

  private SettledState stateAfter(Hash32 superblock) {
    return superblocks.stream()
        .filter(slot -> slot.hash().equals(superblock))
        .map(SlotCheckResult.Built::settled)
        .findFirst()
        .orElse(genesis);
  }

  private void setProgress(SuperblockNumber number, SuperblockProgress progress) {
    var before = requireNonNull(unfinalized.get(number));
    unfinalized.put(number, new UnfinalizedSuperblock(before.header(), before.hash(), progress));
  }

  private Slot slotOf(SuperblockNumber number) {
    return requireNonNull(unfinalized.get(number)).header().slot();
  }
}
