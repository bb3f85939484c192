package network.superblock.relayer.postgres;

import java.math.BigDecimal;
import java.time.Instant;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.service.postgres.JsonRows;
import org.jspecify.annotations.Nullable;
import org.springframework.data.annotation.Id;
import org.springframework.data.r2dbc.repository.Modifying;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.relational.core.mapping.Table;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores sponsored transactions, and what the relayer has spent on them. */
public interface SponsoredTxRepository
    extends Repository<SponsoredTxRepository.SponsoredTxRow, Hash32> {

  /** A sponsored transaction's status. It is pending at the relayer until {@code ENDED}. */
  enum Status {
    /** The sponsored transaction is waiting for the relayer to wrap it in a new xT. */
    WAITING,
    /** The sponsored transaction's xT is signed, and may be in the queue. */
    RELAYING,
    /** The sponsored transaction's xT has committed, but is not in a block yet. */
    COMMITTED,
    /** The sponsored transaction was replaced or sent to the mempool, or its nonce is used. */
    ENDED
  }

  @Table("sponsored_transaction")
  record SponsoredTxRow(
      @Id Hash32 hash,
      ChainId chain,
      Address account,
      long nonce,
      Bytes raw,
      String caller,
      Status status,
      Instant receivedAt,
      @Nullable Instant triedAt,
      int aborts,
      @Nullable String reason,
      @Nullable Bytes revertData,
      @Nullable Address sender,
      @Nullable XtId xt,
      @Nullable Hash32 binding,
      @Nullable Instant deadline,
      @Nullable String signedXt) {}

  /** A sponsored transaction's identity and status, without its payload. */
  record SponsoredTxNonce(Hash32 hash, ChainId chain, Address account, long nonce, Status status) {
    public boolean isHeld() {
      return status != Status.ENDED;
    }
  }

  Mono<SponsoredTxRow> findById(Hash32 hash);

  /** Returns an account's sponsored transactions from a nonce onwards, pending ones first. */
  @Query(
      """
      SELECT hash, chain, account, nonce, status FROM sponsored_transaction
      WHERE chain = :chain AND account = :account AND nonce >= :nonce
      ORDER BY status = 'ENDED', nonce LIMIT 256
      """)
  Flux<SponsoredTxNonce> from(ChainId chain, Address account, long nonce);

  /**
   * Returns whether an HTTP caller may submit another sponsored transaction. A caller's pending
   * transactions must stay below a sixteenth of the relayer's free capacity.
   */
  @Query(
      """
      SELECT 16 * count(*) FILTER (WHERE caller = :caller) < :capacity - count(*)
      FROM sponsored_transaction WHERE status <> 'ENDED'
      """)
  Mono<Boolean> hasCapacityFor(String caller, int capacity);

  @Query(
      """
      INSERT INTO sponsored_transaction VALUES (:hash, :chain, :account, :nonce, :raw, :caller, :status, :now, :now)
      ON CONFLICT (hash) DO NOTHING
      """)
  Mono<Void> add(
      Hash32 hash,
      ChainId chain,
      Address account,
      long nonce,
      Bytes raw,
      String caller,
      Status status,
      Instant now);

  /**
   * Returns a rollup's pending sponsored transactions that are due for processing, and schedules
   * their next check. The delay is a tenth of the transaction's age, and at most 30 s.
   */
  @Query(
      """
      UPDATE sponsored_transaction SET check_at = :now + least((:now - received_at) / 10, interval '30 seconds')
      WHERE hash = ANY (ARRAY(
        SELECT hash FROM sponsored_transaction WHERE status <> 'ENDED' AND chain = :chain
          AND (check_at <= :now OR status <> 'WAITING') ORDER BY check_at LIMIT 32))
      RETURNING hash, chain, account, nonce, status
      """)
  Flux<SponsoredTxNonce> takeDue(ChainId chain, Instant now);

  /** Stores a sponsored transaction's new xT. Returns false unless it was waiting for one. */
  @Modifying
  @Query(
      """
      UPDATE sponsored_transaction SET status = 'RELAYING', sender = :sender, xt = :xt, binding = :binding,
        deadline = :deadline, signed_xt = :signedXt, tried_at = coalesce(tried_at, :now), reason = NULL,
        revert_data = NULL
      WHERE hash = :hash AND status = 'WAITING'
      """)
  Mono<Boolean> start(
      Hash32 hash,
      Address sender,
      XtId xt,
      Hash32 binding,
      Instant deadline,
      String signedXt,
      Instant now);

  @Query(
      "UPDATE sponsored_transaction SET status = 'COMMITTED' WHERE hash = :hash AND status = 'RELAYING'")
  Mono<Void> committed(Hash32 hash);

  /**
   * Records why sponsoring a transaction failed, and marks it for a retry. A stored revert reason
   * is kept until the transaction gets a new xT.
   */
  @Query(
      """
      UPDATE sponsored_transaction SET status = 'WAITING', aborts = aborts + :aborts,
        reason = CASE WHEN revert_data <> '' THEN reason ELSE :reason END,
        revert_data = coalesce(nullif(revert_data, ''), :revertData), tried_at = coalesce(tried_at, :now)
      WHERE hash = :hash AND status <> 'ENDED'
      """)
  Mono<Void> failed(Hash32 hash, int aborts, String reason, Bytes revertData, Instant now);

  @Query(
      "UPDATE sponsored_transaction SET status = 'ENDED', raw = '', caller = '', signed_xt = NULL WHERE hash = :hash")
  Mono<Void> end(Hash32 hash);

  /**
   * Stores an xT's costs atomically. Returns false if that would exceed the hourly budget on any
   * rollup.
   *
   * @param costs rows of {@code chain} and {@code wei}
   */
  @Modifying
  @Query(
      """
      WITH wanted AS (
        SELECT c.chain, c.wei, spent.* FROM jsonb_to_recordset(:costs) AS c(chain bigint, wei numeric), LATERAL (
          SELECT coalesce(max(number), 0) AS last,
            coalesce(sum(wei) FILTER (WHERE spent_at + interval '1 hour' > :now), 0) AS lately
          FROM sponsored_cost WHERE chain = c.chain) spent)
      INSERT INTO sponsored_cost SELECT chain, last + 1, wei, :now FROM wanted
      WHERE NOT EXISTS (SELECT FROM wanted WHERE lately + wei > :budget)
      """)
  Mono<Boolean> spend(JsonRows costs, BigDecimal budget, Instant now);

  /**
   * Deletes sponsorship costs over an hour old, and finished sponsored transactions received before
   * {@code before}.
   */
  @Query(
      """
      WITH costs AS (DELETE FROM sponsored_cost WHERE spent_at + interval '1 hour' < :now)
      DELETE FROM sponsored_transaction WHERE status = 'ENDED' AND received_at < :before
      """)
  Mono<Void> prune(Instant before, Instant now);
}
