package network.superblock.blockstore.postgres;

import java.time.Instant;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.L2Block;
import network.superblock.service.postgres.JsonRows;
import org.jspecify.annotations.Nullable;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The SQL statements that load undo data and drop blocks when an OP rollup reorgs. */
interface RewindRepository extends Repository<PlacementRow, Long> {

  /**
   * The block that becomes a rollup's head after a rewind, with the verdict that accepted it. The
   * verdict is null if the block is not stored: it was pruned, or the rollup joined at that block.
   */
  record BaseRow(Hash32 hash, @Nullable Accepted verdict) {}

  record DroppedRow(L2Block message) {}

  @Query("INSERT INTO placement SELECT * FROM jsonb_populate_recordset(NULL::placement, :rows)")
  Mono<Void> add(JsonRows rows);

  Mono<Void> deleteByChainIdAndNumberLessThanEqual(ChainId chain, BlockNumber finalized);

  /**
   * Moves a rollup's reorged blocks, those above height {@code base}, to the table {@code
   * dropped_block}. Also caps the recorded settled heights, so that the replacement blocks do not
   * appear as already settled.
   */
  @Query(
      """
      WITH gone AS (DELETE FROM block WHERE chain_id = :chain AND number > :base RETURNING *),
      kept AS (
        INSERT INTO dropped_block SELECT chain_id, hash, :base, message, :at FROM gone
        ON CONFLICT (chain_id, hash)
        DO UPDATE SET base = excluded.base, dropped_at = excluded.dropped_at
      ),
      placements AS (DELETE FROM placement WHERE chain_id = :chain AND number > :base),
      heads AS (UPDATE settled SET number = :base WHERE chain_id = :chain AND number > :base)
      INSERT INTO event (at, kind, chain_id, slot, number, hash)
      SELECT :at, 'DROPPED', chain_id, slot, number, hash FROM gone ORDER BY number
      """)
  Mono<Void> drop(ChainId chain, BlockNumber base, Instant at);

  @Query(
      """
      SELECT child.parent_hash AS hash, base.verdict FROM block child
      LEFT JOIN block base ON (base.chain_id, base.hash) = (child.chain_id, child.parent_hash)
      WHERE child.chain_id = :chain AND child.number = :base + 1
      """)
  Mono<BaseRow> base(ChainId chain, BlockNumber base);

  /**
   * Lists the undo data of a rollup's blocks above height {@code base}, oldest first. Adds no
   * further block once the result holds more than {@code maxXts} xTs or {@code maxBytes} bytes.
   */
  @Query(
      """
      SELECT * FROM placement WHERE chain_id = :chain AND number > :base AND number <= (
        SELECT max(number) FROM (
          SELECT number, sum(xts) OVER earlier AS xts, sum(octet_length(start)) OVER earlier AS size
          FROM placement WHERE chain_id = :chain AND number > :base
          WINDOW earlier AS (ORDER BY number GROUPS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING)) p
        WHERE xts IS NULL OR (xts <= :maxXts AND coalesce(size, 0) <= :maxBytes))
      ORDER BY number, position
      """)
  Flux<PlacementRow> above(ChainId chain, BlockNumber base, int maxXts, long maxBytes);

  Mono<Boolean> existsByChainIdAndNumberGreaterThan(ChainId chain, BlockNumber block);

  @Query(
      """
      SELECT EXISTS (SELECT FROM dropped_block WHERE chain_id = :chain AND hash = :hash)
        AND NOT EXISTS (SELECT FROM block WHERE chain_id = :chain AND hash = :hash)
      """)
  Mono<Boolean> isDropped(ChainId chain, Hash32 hash);

  @Query(
      """
      SELECT EXISTS (SELECT FROM block WHERE chain_id = :chain AND hash = :hash AND number = :number)
      """)
  Mono<Boolean> isAccepted(ChainId chain, BlockNumber number, Hash32 hash);

  @Query("SELECT message FROM dropped_block WHERE chain_id = :chain AND hash = :hash")
  Mono<DroppedRow> dropped(ChainId chain, Hash32 hash);
}
