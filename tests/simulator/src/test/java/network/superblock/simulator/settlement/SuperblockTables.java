package network.superblock.simulator.settlement;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SettlementEvent;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.superblock.SlotCheckResult;
import network.superblock.superblock.domain.L1Change;
import network.superblock.superblock.domain.RollBackHold;
import network.superblock.superblock.domain.StoredSettlement;
import network.superblock.superblock.domain.StoredSettlement.SuperblockRef;
import network.superblock.superblock.domain.SuperblockProgress;
import network.superblock.superblock.domain.UnfinalizedSuperblock;

/** Stands in for the tables of superblock-service and for the SQL that changes them. */
final class SuperblockTables {

  private final SettledState genesis;

  /** Every superblock in the order of the slots, the void ones too. */
  private final List<SlotCheckResult.Sound> superblocks = new ArrayList<>();

  private final TreeMap<SuperblockNumber, UnfinalizedSuperblock> unfinalized = new TreeMap<>();
  private final TreeMap<SuperblockNumber, Hash32> finalized = new TreeMap<>();
  private final List<L1Change.RolledBack> rollBacks = new ArrayList<>();
  private final List<ProtocolMessage> outbox = new ArrayList<>();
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
  void keep(SlotCheckResult.Sound slot) {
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
    } else {
      var queued = new SuperblockProgress.Queued();
      unfinalized.put(
          number, new UnfinalizedSuperblock(slot.superblock().header(), slot.hash(), queued));
    }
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
    var lastValid = genesis;
    // If an earlier rollback has freed a number, the newest superblock with that number counts.
    var newest = new TreeMap<SuperblockNumber, Outcome.Built>();
    for (var slot : superblocks) {
      newest.put(slot.superblock().number(), (Outcome.Built) slot.closed().outcome());
      if (slot.hash().equals(rollBack.lastValidHash())) {
        lastValid = slot.settled();
      }
    }

    var last = superblocks.getLast().superblock().number();
    var xts = new TreeMap<InstanceId, CommittedBundle>();
    for (var built : newest.subMap(rollBack.lastValid(), false, last, true).values()) {
      xts.putAll(built.xts());
    }
    outbox.add(new SettlementEvent.RollBackFinalized(rollBack.ordinal(), lastValid, last, xts));
  }

  private void setProgress(SuperblockNumber number, SuperblockProgress progress) {
    var before = requireNonNull(unfinalized.get(number));
    unfinalized.put(number, new UnfinalizedSuperblock(before.header(), before.hash(), progress));
  }

  private Slot slotOf(SuperblockNumber number) {
    return requireNonNull(unfinalized.get(number)).header().slot();
  }
}
