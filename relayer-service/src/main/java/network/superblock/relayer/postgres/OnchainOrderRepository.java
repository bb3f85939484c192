package network.superblock.relayer.postgres;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigInteger;
import java.time.Instant;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.service.postgres.JsonRows;
import org.jspecify.annotations.Nullable;
import org.springframework.data.r2dbc.repository.Modifying;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores on-chain orders, their refunds, and how far each rollup has been searched for them. */
public interface OnchainOrderRepository extends Repository<OnchainOrderRow, Hash32> {

  String SELECT = "SELECT" + OnchainOrderRow.COLUMNS + "FROM onchain_order ";
  String AMONG = "ANY (ARRAY(SELECT jsonb_array_elements_text(:ids)::bytea))";
  String OPEN = "stage NOT IN ('FILLED', 'REFUNDED')";

  /** A row of the table {@code scanned_block}. */
  record ScannedBlock(long number, Hash32 hash) {}

  /** An order that was just found. */
  record NewOrder(@JsonUnwrapped OnchainOrderRow row, Hash32 openingTx, Bytes event) {}

  /**
   * The parts of an order that its fill needs: its contract, and the data of its {@code Open}
   * event.
   */
  record Opening(Address contract, Bytes event) {}

  /** The transaction that has closed an order. A fill has no amounts. */
  record Closing(
      Hash32 id,
      Hash32 closingTx,
      @Nullable BigInteger refunded,
      @Nullable BigInteger refundFeePaid) {}

  @Query(SELECT + "WHERE id = :id")
  Mono<OnchainOrderRow> findById(Hash32 id);

  @Query(
      SELECT
          + "WHERE "
          + OPEN
          + " UNION ALL "
          + SELECT
          + "WHERE due_at IS NOT NULL AND stage = 'REFUNDED'")
  Flux<OnchainOrderRow> open();

  @Query(SELECT + "WHERE chain = :chain AND stage = 'REFUNDED' AND refunded_by > :height")
  Flux<OnchainOrderRow> refundedAfter(ChainId chain, long height);

  @Query("SELECT contract, event FROM onchain_order WHERE id = :id AND stage = 'FILLING'")
  Mono<Opening> openingOf(Hash32 id);

  /** Finds the orders that are filled, or whose xT has committed after a reorg removed them. */
  @Query(
      "SELECT id FROM onchain_order WHERE stage = 'FILLED' AND id = "
          + AMONG
          + " UNION SELECT id FROM relay WHERE status = 'COMMITTED' AND id = "
          + AMONG)
  Flux<Id> filledAmong(JsonRows ids);

  @Query("SELECT id FROM onchain_order WHERE stage <> 'FILLED' AND id = " + AMONG)
  Flux<Id> unfilledAmong(JsonRows ids);

  /** An order's ID. */
  record Id(Hash32 id) {}

  /** Stores {@link NewOrder}s. One that a reorg has moved keeps its place in its user's history. */
  @Query(
      "INSERT INTO onchain_order ("
          + OnchainOrderRow.COLUMNS
          + ", opening_tx, event, summary, found_at, changed_at) SELECT"
          + OnchainOrderRow.COLUMNS
          + """
            , opening_tx, CASE WHEN stage = 'FILLING' THEN event ELSE '' END, substring(event FOR 512), :now, :now
          FROM jsonb_populate_recordset(NULL::onchain_order, :rows)
          ON CONFLICT (id) DO UPDATE SET opening_tx = excluded.opening_tx, opened_in = excluded.opened_in,
            stage = excluded.stage, due_at = excluded.due_at, attempts = excluded.attempts, event = excluded.event
          """)
  Mono<Void> insert(JsonRows rows, Instant now);

  @Query(
      """
      UPDATE onchain_order o SET stage = n.stage, due_at = n.due_at, attempts = n.attempts,
        refunded_by = n.refunded_by, reason = n.reason, revert_data = n.revert_data,
        refund_problem = n.refund_problem, refund_tx = NULL, changed_at = :now,
        summary = coalesce(o.summary, nullif(substring(o.event FOR 512), '')),
        event = CASE WHEN n.stage = 'FILLING' THEN o.event ELSE '' END,
        closing_tx = CASE WHEN n.stage = o.stage THEN o.closing_tx END
      FROM jsonb_populate_recordset(NULL::onchain_order, :rows) n WHERE o.id = n.id
      """)
  Mono<Void> update(JsonRows rows, Instant now);

  /** Stores {@link Closing}s. */
  @Query(
      """
      UPDATE onchain_order o SET closing_tx = n.closing_tx, refunded = n.refunded, refund_fee_paid = n.refund_fee_paid
      FROM jsonb_populate_recordset(NULL::onchain_order, :rows) n WHERE o.id = n.id
      """)
  Mono<Void> describe(JsonRows rows);

  @Query("DELETE FROM onchain_order WHERE id = " + AMONG)
  Mono<Void> delete(JsonRows ids);

  @Query(
      "SELECT * FROM refund WHERE settled_in IS NULL OR changed_at > :since ORDER BY changed_at, nonce, number")
  Flux<RefundRow> refundsSince(Instant since);

  @Query(
      """
      INSERT INTO refund SELECT * FROM jsonb_populate_recordset(NULL::refund, :rows)
      ON CONFLICT (chain, sender, nonce, number) DO UPDATE SET order_id = excluded.order_id,
        contract = excluded.contract, account = excluded.account, gas = excluded.gas, base_fee = excluded.base_fee,
        tip = excluded.tip, l1_fee = excluded.l1_fee, fee = excluded.fee, pool = excluded.pool,
        changed_at = excluded.changed_at, settled_in = excluded.settled_in, unpaid = excluded.unpaid,
        reverted = excluded.reverted
      """)
  Mono<Void> storeRefunds(JsonRows rows);

  @Query("DELETE FROM refund WHERE settled_in IS NOT NULL AND changed_at < :before")
  Mono<Void> pruneRefunds(Instant before);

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
        SELECT ctid FROM onchain_order WHERE due_at IS NULL AND changed_at < :before AND stage <> 'ABANDONED'
        ORDER BY changed_at LIMIT 500))
      """)
  Mono<Long> prune(Instant before);
}
