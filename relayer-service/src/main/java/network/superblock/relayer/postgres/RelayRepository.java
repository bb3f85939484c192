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
import org.springframework.data.r2dbc.repository.Modifying;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores orders and sponsored transactions, each with its latest xT. */
public interface RelayRepository extends Repository<RelayRow, Hash32> {

  /** The columns that are too large to keep in memory, or that outlast a relay's state. */
  record Details(
      Bytes request,
      String signedXt,
      @Nullable XtId xt,
      @Nullable String reason,
      @Nullable Bytes revertData) {}

  /**
   * The wei that sponsored transactions take of one rollup's budget: in total, and one caller's.
   */
  record BudgetUse(ChainId chain, BigDecimal total, BigDecimal own) {}

  Mono<RelayRow> findById(Hash32 id);

  Flux<RelayRow> findByOpenIsTrue();

  @Query("SELECT request, signed_xt, xt, reason, revert_data FROM relay WHERE id = :id")
  Mono<Details> details(Hash32 id);

  /**
   * Finds up to three of a user's orders that share a Permit2 nonce. The order with the given id
   * sorts first, and refused orders sort last. Ties go to the order with more aborted xTs.
   */
  @Query(
      """
      SELECT * FROM relay WHERE chain = :chain AND account = :account AND kind = 'ORDER' AND nonce = :nonce
      ORDER BY id <> :id, status = 'ENDED', aborts DESC LIMIT 3
      """)
  Flux<RelayRow> ordersWithNonce(ChainId chain, Address account, BigDecimal nonce, Hash32 id);

  /** Lists the nonces of an account's stored transactions, from {@code first} on. */
  @Query(
      """
      SELECT DISTINCT nonce::bigint FROM relay
      WHERE chain = :chain AND account = :account AND kind = 'SPONSORED' AND nonce >= :first
      ORDER BY 1 LIMIT 256
      """)
  Flux<Long> transactionNonces(ChainId chain, Address account, long first);

  /**
   * Stores a relay's next version. Returns false if the table does not hold the version before it.
   *
   * @param row one {@link RelayRow}
   * @param request empty to keep the stored one
   * @param signedXt empty to keep the stored one
   */
  @Modifying
  @Query(
      """
      INSERT INTO relay AS r
      SELECT id, kind, chain, account, nonce, version, caller, status, open, aborts, cost, received_at,
        give_up_at, retry_at, sender, xt, :now, :request, :signedXt
      FROM jsonb_populate_recordset(NULL::relay, :row)
      ON CONFLICT (id) DO UPDATE SET
        version = excluded.version, caller = excluded.caller, status = excluded.status,
        open = excluded.open, aborts = excluded.aborts, cost = excluded.cost,
        received_at = excluded.received_at, give_up_at = excluded.give_up_at,
        retry_at = excluded.retry_at, sender = excluded.sender, xt = coalesce(excluded.xt, r.xt),
        changed_at = :now,
        request = CASE WHEN excluded.open THEN coalesce(nullif(excluded.request, ''), r.request) ELSE '' END,
        signed_xt = CASE WHEN excluded.open THEN coalesce(nullif(excluded.signed_xt, ''), r.signed_xt) ELSE '' END,
        reason = CASE WHEN excluded.signed_xt = '' THEN r.reason END,
        revert_data = CASE WHEN excluded.signed_xt = '' THEN r.revert_data END
      WHERE r.version = excluded.version - 1
      """)
  Mono<Boolean> store(JsonRows row, Bytes request, String signedXt, Instant now);

  /** Records why an attempt failed. A revert is kept until the transaction gets a new xT. */
  @Query(
      """
      UPDATE relay SET reason = :reason, revert_data = nullif(:revertData, ''::bytea)
      WHERE id = :id AND revert_data IS NULL
      """)
  Mono<Void> explain(Hash32 id, String reason, Bytes revertData);

  /** Sums what sponsored xTs may still cost, and what they have cost since a given time. */
  @Query(
      """
      SELECT c.key::bigint AS chain, sum(c.value::numeric) AS total,
        coalesce(sum(c.value::numeric) FILTER (WHERE caller = :caller), 0) AS own
      FROM relay, jsonb_each_text(cost::jsonb) c
      WHERE kind = 'SPONSORED' AND (open OR changed_at > :since) GROUP BY 1
      """)
  Flux<BudgetUse> budgetUse(String caller, Instant since);

  /** Deletes the relays that closed before a given time. */
  @Modifying
  @Query("DELETE FROM relay WHERE NOT open AND changed_at < :before")
  Mono<Long> prune(Instant before);

  /** Erases the callers' names of the sponsored transactions that closed before a given time. */
  @Query(
      "UPDATE relay SET caller = '' WHERE kind = 'SPONSORED' AND NOT open AND changed_at < :before AND caller <> ''")
  Mono<Void> forgetCallers(Instant before);
}
