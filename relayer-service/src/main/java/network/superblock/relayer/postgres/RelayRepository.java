package network.superblock.relayer.postgres;

import java.math.BigDecimal;
import java.time.Duration;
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

  /** How long closed relays are stored. Their nonces prevent replays after that. */
  Duration RETENTION = Duration.ofDays(1);

  /** The columns that are too large to keep in memory, or that outlast a relay's state. */
  record Details(
      Bytes request,
      @Nullable Address spender,
      String signedXt,
      @Nullable XtId xt,
      @Nullable String reason,
      @Nullable Bytes revertData) {}

  /** A relay with the time of its last change. */
  record Changed(
      @Embedded(onEmpty = Embedded.OnEmpty.USE_EMPTY) RelayRow relay, Instant changedAt) {}

  Mono<RelayRow> findById(Hash32 id);

  @Query("SELECT * FROM relay WHERE open")
  Flux<RelayRow> findByOpenIsTrue();

  @Query("SELECT request, spender, signed_xt, xt, reason, revert_data FROM relay WHERE id = :id")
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
   * @param spender the address of an order's contract, or empty to keep the stored one
   * @param signedXt empty to keep the stored one
   */
  @Modifying
  @Query(
      """
      INSERT INTO relay AS r
      SELECT id, kind, chain, account, nonce, version, caller, status, open, aborts, cost, received_at,
        give_up_at, retry_at, sender, xt, :now, :request, :signedXt, NULL, NULL,
        nullif(:spender, ''::bytea)
      FROM jsonb_populate_recordset(NULL::relay, :row)
      ON CONFLICT (id) DO UPDATE SET
        version = excluded.version, caller = excluded.caller, status = excluded.status,
        open = excluded.open, aborts = excluded.aborts, cost = excluded.cost,
        received_at = excluded.received_at, give_up_at = excluded.give_up_at,
        retry_at = excluded.retry_at, sender = excluded.sender, xt = coalesce(excluded.xt, r.xt),
        changed_at = :now, spender = coalesce(excluded.spender, r.spender),
        request = CASE WHEN excluded.open THEN coalesce(nullif(excluded.request, ''), r.request) ELSE '' END,
        signed_xt = CASE WHEN excluded.open THEN coalesce(nullif(excluded.signed_xt, ''), r.signed_xt) ELSE '' END,
        reason = CASE WHEN excluded.signed_xt = '' THEN r.reason END,
        revert_data = CASE WHEN excluded.signed_xt = '' THEN r.revert_data END
      WHERE r.version = excluded.version - 1
      """)
  Mono<Boolean> store(JsonRows row, Bytes request, Bytes spender, String signedXt, Instant now);

  /** Records why an attempt failed. A revert is kept until the transaction gets a new xT. */
  @Query(
      """
      UPDATE relay SET reason = :reason, revert_data = nullif(:revertData, ''::bytea)
      WHERE id = :id AND revert_data IS NULL
      """)
  Mono<Void> explain(Hash32 id, String reason, Bytes revertData);

  /** Lists the sponsored transactions that have closed at a cost since a time, oldest first. */
  @Query(
      """
      SELECT * FROM relay WHERE kind = 'SPONSORED' AND NOT open AND changed_at > :since AND cost <> '{}'
      ORDER BY changed_at
      """)
  Flux<Changed> spentSince(Instant since);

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
