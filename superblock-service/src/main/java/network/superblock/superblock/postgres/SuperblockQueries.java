package network.superblock.superblock.postgres;

import java.time.Instant;
import java.util.List;
import network.superblock.api.superblock.SuperblockEvent;
import network.superblock.api.superblock.SuperblockReport;
import network.superblock.api.superblock.SuperblockReport.OnL1;
import network.superblock.api.superblock.SuperblockReport.RollupBlock;
import network.superblock.api.superblock.SuperblockState;
import network.superblock.api.superblock.SuperblockSummary;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import org.jspecify.annotations.Nullable;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.relational.core.mapping.Embedded;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The queries behind the REST API. */
public interface SuperblockQueries extends Repository<SuperblockQueries.Details, Slot> {

  String DETAILS = "SELECT refusal, closed_at, included_at, finalized_at," + SuperblockRow.COLUMNS;

  /** The database columns from which the REST API describes a superblock. */
  record Details(
      SuperblockNumber number,
      Hash32 hash,
      Hash32 parentHash,
      Slot slot,
      Hash32 blocksRoot,
      Hash32 xtsHash,
      SuperblockState status,
      @Nullable String refusal,
      @Nullable String fault,
      @Embedded(onEmpty = Embedded.OnEmpty.USE_NULL, prefix = "l1_") @Nullable OnL1 l1,
      Instant closedAt,
      @Nullable Instant includedAt,
      @Nullable Instant finalizedAt) {

    public SuperblockReport report(List<RollupBlock> blocks, List<XtId> xts) {
      return new SuperblockReport(
          number,
          hash,
          parentHash,
          slot,
          blocksRoot,
          xtsHash,
          status,
          refusal,
          fault,
          l1,
          closedAt,
          includedAt,
          finalizedAt,
          blocks,
          xts);
    }
  }

  record IncludedXt(XtId xtId) {}

  /** Finds a superblock by number: the valid one, or else the last rolled-back or invalid one. */
  @Query(
      DETAILS + "WHERE number = :number ORDER BY" + SuperblockRow.VALID + "DESC, slot DESC LIMIT 1")
  Mono<Details> byNumber(SuperblockNumber number);

  /** Finds a superblock by its own hash, or by that of its L1 transaction. */
  @Query(
      DETAILS
          + "WHERE hash = :hash OR l1_transaction = :hash ORDER BY (status = 'REFUSED'), slot DESC LIMIT 1")
  Mono<Details> byHash(Hash32 hash);

  @Query(DETAILS + "WHERE" + SuperblockRow.VALID + "ORDER BY number DESC LIMIT 1")
  Mono<Details> latest();

  @Query("SELECT * FROM superblock_block WHERE slot = :slot ORDER BY chain_id")
  Flux<RollupBlock> blocksOf(Slot slot);

  @Query("SELECT xt_id FROM superblock_xt WHERE slot = :slot ORDER BY position")
  Flux<IncludedXt> xtsOf(Slot slot);

  @Query(
      """
      SELECT slot, number, hash, status, l1_transaction, closed_at,
             (SELECT count(*) FROM superblock_block b WHERE b.slot = s.slot) AS blocks,
             (SELECT count(*) FROM superblock_xt x WHERE x.slot = s.slot) AS included_xts
      FROM superblock s WHERE slot < :beforeSlot ORDER BY slot DESC LIMIT :limit
      """)
  Flux<SuperblockSummary> list(long beforeSlot, int limit);

  @Query("SELECT * FROM superblock_event WHERE id > :after ORDER BY id LIMIT :limit")
  Flux<SuperblockEvent> events(long after, int limit);

  @Query("SELECT coalesce(max(id), 0) FROM superblock_event")
  Mono<Long> lastEventId();

  @Query("SELECT events_gone FROM settlement")
  Mono<Long> lastPrunedEventId();
}
