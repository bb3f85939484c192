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
import org.springframework.data.relational.core.mapping.Embedded;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores orders and sponsored transactions, each with its latest xT. */
public interface RelayRepository extends Repository<RelayRow, Hash32> {

  /** The columns that are too large to keep in memory, or that outlast a relay's state. */
  record Details(Bytes request, @Nullable Address spender, String signedXt, @Nullable XtId xt) {}

  /** The version of an open relay. */
  record Version(Hash32 id, int version) {}

  /** A relay with the time of its last change. */
  record Changed(
      @Embedded(onEmpty = Embedded.OnEmpty.USE_EMPTY) RelayRow relay, Instant changedAt) {}

  Mono<RelayRow> findById(Hash32 id);

  @Query("SELECT id, version FROM relay WHERE open")
  Flux<Version> openVersions();

  @Query("DELETE FROM relay WHERE id = :id")
  Mono<Void> delete(Hash32 id);

  @Query("SELECT request, spender, signed_xt, xt FROM relay WHERE id = :id")
  Mono<Details> details(Hash32 id);

  /**
   * Finds up to three of a user's requests that share a nonce. The one with the given id sorts
   * first, and ended ones sort last. Ties go to the request with more aborted xTs.
   */
  @Query(
      """
      SELECT * FROM relay WHERE chain = :chain AND account = :account AND kind = :kind AND nonce = :nonce
      ORDER BY id <> :id, status = 'ENDED', aborts DESC LIMIT 3
      """)
  Flux<RelayRow> withNonce(
      ChainId chain, Address account, String kind, BigDecimal nonce, Hash32 id);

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
   * @param spender the address of an order's contract, or empty to keep the stored one
   * @param summary empty to keep the stored one
   * @param signedXt empty to keep the stored one
   */
  @Modifying
  @Query(
      """
      INSERT INTO relay AS r
      SELECT id, kind, chain, account, nonce, version, caller, status, open, aborts, cost, received_at,
        give_up_at, retry_at, sender, xt, :now, :request, :signedXt, reason, revert_data,
        nullif(:spender, ''::bytea), nullif(:summary, ''::bytea)
      FROM jsonb_populate_recordset(NULL::relay, :row)
      ON CONFLICT (id) DO UPDATE SET
        version = excluded.version, caller = excluded.caller, status = excluded.status,
        open = excluded.open, aborts = excluded.aborts, cost = excluded.cost,
        received_at = excluded.received_at, give_up_at = excluded.give_up_at,
        retry_at = excluded.retry_at, sender = excluded.sender, xt = coalesce(excluded.xt, r.xt),
        changed_at = :now, spender = coalesce(excluded.spender, r.spender),
        request = CASE WHEN excluded.open THEN coalesce(nullif(excluded.request, ''), r.request) ELSE '' END,
        signed_xt = CASE WHEN excluded.open THEN coalesce(nullif(excluded.signed_xt, ''), r.signed_xt) ELSE '' END,
        reason = excluded.reason, revert_data = excluded.revert_data, summary = coalesce(excluded.summary, r.summary)
      WHERE r.version = excluded.version - 1
      """)
  Mono<Boolean> store(
      JsonRows row, Bytes request, Bytes spender, Bytes summary, String signedXt, Instant now);

  /**
   * Lists the open relays, the sponsored ones that have closed at a cost since a time, and the
   * committed fills of open orders; oldest first.
   */
  @Query(
      """
      SELECT * FROM relay WHERE open
      UNION ALL SELECT * FROM relay WHERE kind = 'SPONSORED' AND NOT open AND changed_at > :since AND cost <> '{}'
      UNION ALL SELECT * FROM relay WHERE status = 'COMMITTED' AND id = ANY (ARRAY(SELECT id FROM onchain_order WHERE
      """
          + OnchainOrderRepository.OPEN
          + ")) ORDER BY changed_at")
  Flux<Changed> current(Instant since);

  /** Deletes one batch of the relays that closed before a given time, and returns how many. */
  @Modifying
  @Query(
      """
      DELETE FROM relay WHERE ctid = ANY (ARRAY(
        SELECT ctid FROM relay WHERE NOT open AND changed_at < :before ORDER BY changed_at LIMIT 500))
      """)
  Mono<Long> prune(Instant before);

  /** Erases the callers' names of the sponsored transactions that closed before a given time. */
  @Query(
      "UPDATE relay SET caller = '' WHERE kind = 'SPONSORED' AND NOT open AND changed_at < :before AND caller <> ''")
  Mono<Void> forgetCallers(Instant before);
}
