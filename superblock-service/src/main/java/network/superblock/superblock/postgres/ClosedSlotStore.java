package network.superblock.superblock.postgres;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.api.superblock.SuperblockReport.RollupBlock;
import network.superblock.api.superblock.SuperblockState;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.SettlementEvent.RollBackFinalized;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.superblock.SlotCheckResult;
import network.superblock.protocol.superblock.SuperblockHeader;
import network.superblock.service.postgres.JsonRows;
import network.superblock.service.postgres.TopicPositions.Lease;
import network.superblock.superblock.EventType;
import network.superblock.superblock.Refusal;
import network.superblock.superblock.domain.StoredSettlement.SuperblockRef;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Atomically stores a finished slot's superblock, its status event and the Kafka offset. */
@Component
public final class ClosedSlotStore {

  /** A second refusal within this time is not rebuilt, because its cause is likely to persist. */
  private static final Duration REBUILD_INTERVAL = Duration.ofDays(1);

  /** The result of storing a closed slot. */
  public sealed interface SlotResult {

    /** The slot's superblock is queued for publication. */
    record Queued(SuperblockNumber number) implements SlotResult {}

    /** The slot's superblock, or one of its ancestors, failed validation. */
    record Refused(Refusal refusal) implements SlotResult {}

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
      boolean rebuild,
      int bundles,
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

  /**
   * Applies the log's rollback, which may be ahead of what this service has read from L1.
   * Idempotent.
   *
   * @param ledger the ledger of the {@code RollBackAndStartSlot} record
   */
  public Mono<Void> rollBack(Lease lease, Ledger ledger) {
    var rollBacks = ledger.rollBacks();
    return transactions.write(
        lease,
        superblocks.markVoid(
            ledger.built(), rollBacks.voidUpTo(), rollBacks.onL1(), clock.instant()));
  }

  private Mono<SlotResult> store(SlotCheckResult.Built slot) {
    return settlement
        .isRolledBack(slot.rollBacks(), slot.superblock().number())
        .flatMap(isVoid -> isVoid ? outdate(slot) : lastValid().flatMap(last -> check(slot, last)));
  }

  private Mono<SuperblockRef> lastValid() {
    return superblocks
        .lastValid()
        .map(SuperblockRow::ref)
        .defaultIfEmpty(new SuperblockRef(genesis.number(), genesis.hash()));
  }

  private Mono<SlotResult> check(SlotCheckResult.Built slot, SuperblockRef last) {
    if (slot instanceof SlotCheckResult.Unsound unsound) {
      return refuse(slot, unsound.reason(), unsound.canBeRebuilt(), last);
    }
    var superblock = slot.superblock();
    if (!superblock.number().equals(last.number().next())
        || !superblock.parentHash().equals(last.hash())) {
      return refuse(
          slot, "its parent is not the last valid superblock", /* canBeRebuilt= */ true, last);
    }
    return add(slot, SuperblockState.QUEUED, EventType.QUEUED, Optional.empty())
        .thenReturn(new SlotResult.Queued(superblock.number()));
  }

  private Mono<SlotResult> refuse(
      SlotCheckResult.Built slot, String reason, boolean canBeRebuilt, SuperblockRef last) {
    var now = clock.instant();
    return superblocks
        .hasRefusedSince(now.minus(REBUILD_INTERVAL))
        .map(isRepeated ->
            new Refusal(
                slot.superblock().number(), reason, last.number(), canBeRebuilt && !isRepeated))
        .delayUntil(
            refusal -> add(slot, SuperblockState.REFUSED, EventType.REFUSED, Optional.of(refusal)))
        .delayUntil(refusal ->
            refusal.isRebuilding()
                ? settlement.requestRebuild(last.number(), last.hash(), slot.closed().slot(), now)
                : Mono.empty())
        .map(SlotResult.Refused::new);
  }

  private Mono<SlotResult> outdate(SlotCheckResult.Built slot) {
    return add(slot, SuperblockState.ROLLED_BACK, EventType.ROLLED_BACK, Optional.empty())
        // slot-service built this superblock unaware of the last rollback on L1. Send the rollback
        // to Kafka again, in case Kafka has lost the first record.
        .then(settlement.announceLastRollBack(clock.instant()))
        .thenReturn(new SlotResult.Outdated(slot.superblock().number()));
  }

  private Mono<Void> add(
      SlotCheckResult.Built slot,
      SuperblockState state,
      EventType event,
      Optional<Refusal> refusal) {
    var superblock = slot.superblock();
    // This message is never sent. It is only a format for storing the rollups' settled heads.
    var settled = new RollBackFinalized(1, slot.settled());
    var row =
        new NewSuperblock(
            superblock.header(),
            slot.hash(),
            slot.rollBacks(),
            state,
            refusal.map(Refusal::reason).orElse(null),
            refusal.filter(Refusal::isRebuilding).isPresent(),
            ((Outcome.Built) slot.closed().outcome()).xts().size(),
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
