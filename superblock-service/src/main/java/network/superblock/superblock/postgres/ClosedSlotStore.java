package network.superblock.superblock.postgres;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import network.superblock.api.superblock.SuperblockReport.RollupBlock;
import network.superblock.api.superblock.SuperblockState;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.SettlementEvent.RollBackFinalized;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.superblock.SlotCheckResult;
import network.superblock.protocol.superblock.SuperblockHeader;
import network.superblock.service.postgres.JsonRows;
import network.superblock.service.postgres.TopicPositions.Lease;
import network.superblock.superblock.EventType;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Atomically stores a finished slot's superblock, its status event and the Kafka offset. */
@Component
public final class ClosedSlotStore {

  /** The result of storing a closed slot. */
  public sealed interface SlotResult {

    /** The slot's superblock is queued for publication. */
    record Queued(SuperblockNumber number) implements SlotResult {}

    /** The slot's superblock, or one of its ancestors, failed validation. */
    record Refused(SuperblockNumber number, String reason, SuperblockNumber lastValid)
        implements SlotResult {}

    /** The slot's superblock is discarded: the publisher built it unaware of a rollback on L1. */
    record Outdated(SuperblockNumber number) implements SlotResult {}

    /** The slot has no superblock, or was already stored. */
    record Skipped() implements SlotResult {}
  }

  private record NewSuperblock(
      @JsonUnwrapped SuperblockHeader header,
      Hash32 hash,
      long rollBacks,
      SuperblockState status,
      @Nullable String refusal,
      boolean unverified,
      SlotClosed slotClosed,
      RollBackFinalized settled,
      Instant closedAt,
      Instant queuedAt) {}

  private final SuperblockRepository superblocks;
  private final SettlementRepository settlement;
  private final LeaderTransactions transactions;
  private final InstantSource clock;
  private final SettledState genesis;

  ClosedSlotStore(
      SuperblockRepository superblocks,
      SettlementRepository settlement,
      LeaderTransactions transactions,
      InstantSource clock,
      SettledState genesis) {
    this.superblocks = superblocks;
    this.settlement = settlement;
    this.transactions = transactions;
    this.clock = clock;
    this.genesis = genesis;
  }

  /**
   * Makes this replica the only one that may write to the database. The returned lease includes the
   * offset at which to resume reading the slot topic.
   */
  public Mono<Lease> takeOver() {
    return transactions.takeOver();
  }

  /** Stores a finished slot and the slot topic offset at which to resume. Idempotent. */
  public Mono<SlotResult> save(Lease lease, SlotCheckResult slot, SlotLogPosition resume) {
    if (!(slot instanceof SlotCheckResult.Built built)) {
      return transactions.savePosition(lease, resume).thenReturn(new SlotResult.Skipped());
    }
    return transactions.write(
        lease,
        superblocks
            .last()
            .filter(last -> !slot.closed().slot().isAfter(last.slot()))
            .<SlotResult>map(_ -> new SlotResult.Skipped())
            .switchIfEmpty(transactions.savePosition(lease, resume).then(store(built))));
  }

  private Mono<SlotResult> store(SlotCheckResult.Built slot) {
    var number = slot.superblock().number();
    // The new superblock may follow an L1 rollback that this service has not seen yet, and so reuse
    // a superblock number. Mark the superblocks that it replaces as rolled back before storing it.
    return superblocks
        .markRolledBack(slot.rollBacks(), number.value() - 1, clock.instant())
        .then(settlement.isRolledBack(slot.rollBacks(), number))
        .flatMap(
            isVoid -> isVoid ? outdate(slot) : fault(slot).flatMap(reason -> refuse(slot, reason)))
        .switchIfEmpty(Mono.defer(() -> queue(slot)));
  }

  private Mono<String> fault(SlotCheckResult.Built slot) {
    if (slot instanceof SlotCheckResult.Unsound unsound) {
      return Mono.just(unsound.reason());
    }
    var parent = new SuperblockNumber(slot.superblock().number().value() - 1);
    var hash = slot.superblock().parentHash();
    if (parent.equals(genesis.number())) {
      return hash.equals(genesis.hash())
          ? Mono.empty()
          : Mono.just("its parent is not this network's genesis");
    }
    return superblocks
        .valid(parent)
        .filter(row -> row.hash().equals(hash.bytes()))
        .hasElement()
        .flatMap(found ->
            found ? Mono.empty() : Mono.just("its parent is not a known valid superblock"));
  }

  private Mono<SlotResult> queue(SlotCheckResult.Built slot) {
    return add(slot, SuperblockState.QUEUED, EventType.QUEUED, null)
        .thenReturn(new SlotResult.Queued(slot.superblock().number()));
  }

  private Mono<SlotResult> refuse(SlotCheckResult.Built slot, String reason) {
    return add(slot, SuperblockState.REFUSED, EventType.REFUSED, reason)
        .then(superblocks.highestValid().map(SuperblockNumber::new))
        .map(lastValid -> new SlotResult.Refused(slot.superblock().number(), reason, lastValid));
  }

  private Mono<SlotResult> outdate(SlotCheckResult.Built slot) {
    return add(slot, SuperblockState.ROLLED_BACK, EventType.ROLLED_BACK, null)
        // slot-service built this superblock unaware of the last rollback on L1. Send the rollback
        // to Kafka again, so that slot-service discards the superblock too.
        .then(settlement.announceLastRollBack(clock.instant()))
        .thenReturn(new SlotResult.Outdated(slot.superblock().number()));
  }

  private Mono<Void> add(
      SlotCheckResult.Built slot,
      SuperblockState state,
      EventType event,
      @Nullable String refusal) {
    var superblock = slot.superblock();
    // This message is never sent. It is only a format for storing the rollups' settled heads.
    var settled = new RollBackFinalized(1, slot.settled(), superblock.number(), new TreeMap<>());
    var row =
        new NewSuperblock(
            superblock.header(),
            slot.hash(),
            slot.rollBacks(),
            state,
            refusal,
            false,
            slot.closed(),
            settled,
            slot.at(),
            clock.instant());
    var blocks = new ArrayList<RollupBlock>();
    superblock
        .blocks()
        .forEach(
            (chain, block) -> blocks.add(new RollupBlock(chain, block.number(), block.hash())));
    return superblocks.add(
        new JsonRows(List.of(row)),
        new JsonRows(blocks),
        new JsonRows(superblock.includedXts()),
        event.typeName());
  }
}
