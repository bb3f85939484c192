package network.superblock.superblock;

import java.util.Optional;
import network.superblock.messages.log.SlotEntry;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.SlotRecord.Opens;
import network.superblock.protocol.message.SlotRecord.RollBackAndStartSlot;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.superblock.ClosedSlotChecker;
import network.superblock.protocol.superblock.SlotCheckResult;
import network.superblock.service.postgres.TopicPositions.Lease;
import network.superblock.superblock.metrics.SuperblockMetrics;
import network.superblock.superblock.postgres.ClosedSlotStore;
import network.superblock.superblock.postgres.ClosedSlotStore.SlotResult;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists each slot's outcome during one leader term. Also saves the Kafka offset of the latest
 * slot's start, from which the next leader recovers the settlement state. Confined to one thread.
 */
final class SlotFollower {

  private static final Logger log = LoggerFactory.getLogger(SlotFollower.class);

  private final ClosedSlotStore store;
  private final SuperblockMetrics metrics;
  private final Lease lease;
  private final ClosedSlotChecker checker;
  private SlotLogPosition lastStart;
  private SlotLogPosition position;
  private volatile Optional<Ledger> ledger = Optional.empty();

  SlotFollower(
      ClosedSlotStore store, SuperblockMetrics metrics, Lease lease, SettledState genesis) {
    this.store = store;
    this.metrics = metrics;
    this.lease = lease;
    this.position = lease.position().slot();
    this.lastStart = position;
    this.checker =
        position.equals(SlotLogPosition.BEGINNING)
            ? ClosedSlotChecker.atGenesis(genesis)
            : ClosedSlotChecker.resuming();
  }

  /** Processes a slot topic record. Returns true if it ends a slot and yields a superblock. */
  boolean read(SlotEntry entry) {
    // Skip Kafka records that were already processed.
    if (entry.offset() < position.next()) {
      return false;
    }

    if (entry.record() instanceof Opens opens) {
      lastStart = position;
      ledger = Optional.of(opens.opening().ledger());
    }
    if (entry.record() instanceof RollBackAndStartSlot start) {
      store.rollBack(lease, start.opening().ledger()).block();
    }
    position = entry.after();

    var slot = checker.read(entry.record(), entry.timestamp());
    slot.ifPresent(this::save);
    return slot.filter(SlotCheckResult.Built.class::isInstance).isPresent();
  }

  /** Returns the ledger with which the newest slot opened. Any thread may call this. */
  Optional<Ledger> ledger() {
    return ledger;
  }

  private void save(SlotCheckResult slot) {
    var result = store.save(lease, slot, lastStart).blockOptional().orElseThrow();
    report(slot, result);
    metrics.stored(slot, result);
  }

  private static void report(SlotCheckResult slot, SlotResult result) {
    var number = slot.closed().slot();
    switch (result) {
      case SlotResult.Queued(var superblock) ->
          log.info("slot {}: superblock {} is valid", number, superblock);
      case SlotResult.Outdated(var superblock) ->
          log.info("slot {}: superblock {} was rolled back before it was read", number, superblock);
      case SlotResult.Refused(var refusal) ->
          log.error(
              "slot {}: superblock {} is refused: {}. The last valid one is {}{}",
              number,
              refusal.number(),
              refusal.reason(),
              refusal.lastValid(),
              refusal.isRebuilding() ? ", and the leader is asked to rebuild from there" : "");
      case SlotResult.Skipped _ -> log.debug("slot {}: nothing to publish", number);
    }
  }
}
