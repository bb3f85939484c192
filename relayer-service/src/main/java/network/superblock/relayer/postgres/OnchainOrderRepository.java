package network.superblock.relayer.postgres;

import java.time.Instant;
import java.util.List;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.service.postgres.JsonRows;
import org.springframework.data.r2dbc.repository.Modifying;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores on-chain orders, and how far each rollup has been searched for them. */
public interface OnchainOrderRepository extends Repository<OnchainOrderRow, Hash32> {

  /** A row of the table {@code scanned_block}. */
  record ScannedBlock(long number, Hash32 hash) {

    public static ScannedBlock of(BlockRef block) {
      return new ScannedBlock(block.number().value(), block.hash());
    }

    public BlockRef toBlock() {
      return new BlockRef(new BlockNumber(number), hash);
    }
  }

  Mono<OnchainOrderRow> findById(Hash32 id);

  /**
   * Lists the orders that are due for a fill, or else for a refund. Those with the fewest attempts
   * come first, and among them the users take turns.
   */
  @Query(
      """
      SELECT * FROM onchain_order WHERE chain = :chain AND due_at <= :now AND (stage = 'FILLING') = :toFill
      ORDER BY attempts, row_number() OVER (PARTITION BY account ORDER BY due_at), due_at LIMIT :limit
      """)
  Flux<OnchainOrderRow> due(ChainId chain, boolean toFill, Instant now, int limit);

  /** Stores new orders. A known one keeps its state, and only gets its new place in the chain. */
  @Query(
      """
      INSERT INTO onchain_order
      SELECT id, chain, contract, account, fill_deadline, token, refund_fee, own, stage, due_at, attempts,
        refund_tx, opening_tx, opened_in, event, reason, revert_data, :now
      FROM jsonb_populate_recordset(NULL::onchain_order, :rows)
      ON CONFLICT (id) DO UPDATE SET opening_tx = excluded.opening_tx, opened_in = excluded.opened_in
      """)
  Mono<Void> insert(JsonRows rows, Instant now);

  /** Stores an order's state. */
  default Mono<Void> update(OnchainOrderRow row, Instant now) {
    return update(row, 0, now);
  }

  /**
   * Stores an order's state.
   *
   * @param refundedBy the number of a block by which the order was refunded, if it was
   */
  default Mono<Void> update(OnchainOrderRow row, long refundedBy, Instant now) {
    return updateAll(new JsonRows(List.of(row)), refundedBy, now);
  }

  @Query(
      """
      UPDATE onchain_order o SET stage = n.stage, due_at = n.due_at, attempts = n.attempts,
        refund_tx = n.refund_tx, event = n.event, reason = n.reason, revert_data = n.revert_data,
        changed_at = :now, refunded_by = nullif(:refundedBy, 0)
      FROM jsonb_populate_recordset(NULL::onchain_order, :rows) n WHERE o.id = n.id
      """)
  Mono<Void> updateAll(JsonRows rows, long refundedBy, Instant now);

  /**
   * Forgets the orders that were opened after a block, unless they are filled, and makes those due
   * again that may have been refunded after it.
   */
  @Query(
      """
      WITH forgotten AS (
        DELETE FROM onchain_order WHERE chain = :chain AND opened_in > :height AND stage <> 'FILLED')
      UPDATE onchain_order SET due_at = :now
      WHERE chain = :chain AND opened_in <= :height AND stage = 'REFUNDED' AND coalesce(refunded_by > :height, true)
      """)
  Mono<Void> rewind(ChainId chain, long height, Instant now);

  @Query("SELECT number, hash FROM scanned_block WHERE chain = :chain ORDER BY number")
  Flux<ScannedBlock> scannedBlocks(ChainId chain);

  /** Replaces a rollup's scanned blocks with these {@link ScannedBlock}s. */
  @Query(
      """
      WITH kept AS (SELECT number, hash FROM jsonb_populate_recordset(NULL::scanned_block, :rows)),
      dropped AS (DELETE FROM scanned_block WHERE chain = :chain AND number NOT IN (SELECT number FROM kept))
      INSERT INTO scanned_block SELECT :chain, number, hash FROM kept
      ON CONFLICT (chain, number) DO UPDATE SET hash = excluded.hash
      """)
  Mono<Void> storeScannedBlocks(ChainId chain, JsonRows rows);

  /** Deletes one batch of the orders that closed before a given time, and returns how many. */
  @Modifying
  @Query(
      """
      DELETE FROM onchain_order WHERE ctid = ANY (ARRAY(
        SELECT ctid FROM onchain_order WHERE due_at IS NULL AND changed_at < :before
        ORDER BY changed_at LIMIT 500))
      """)
  Mono<Long> prune(Instant before);

  /**
   * Deletes a rollup's open orders beyond a limit, and returns how many. It keeps those that are
   * due soonest, and lets the users take turns.
   */
  @Modifying
  @Query(
      """
      DELETE FROM onchain_order WHERE id IN (
        SELECT id FROM onchain_order WHERE chain = :chain AND due_at IS NOT NULL
        ORDER BY row_number() OVER (PARTITION BY account ORDER BY due_at), due_at OFFSET :limit)
      """)
  Mono<Long> keepOpen(ChainId chain, int limit);
}
