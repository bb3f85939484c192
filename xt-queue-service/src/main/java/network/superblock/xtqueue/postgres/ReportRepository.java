package network.superblock.xtqueue.postgres;

import java.time.Instant;
import java.util.List;
import java.util.SortedSet;
import network.superblock.api.xt.EventReport;
import network.superblock.api.xt.StatusResponse;
import network.superblock.api.xt.XtReport;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.service.http.StreamEvent;
import network.superblock.service.postgres.JsonRows;
import network.superblock.xtqueue.xt.LegReports;
import network.superblock.xtqueue.xt.XtReasons;
import network.superblock.xtqueue.xt.XtStatusColumns;
import org.jspecify.annotations.Nullable;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The queries behind the REST API and the metrics. */
public interface ReportRepository extends Repository<XtRow, Long> {

  String COLUMNS =
      """
      SELECT binding, signers, queued_at, covered,
        ARRAY(SELECT DISTINCT account FROM xt_account a WHERE a.xt = seq AND role = 'USER' ORDER BY 1)
          AS users,
        to_json(ARRAY(
          SELECT json_build_object('chainId', i.chain, 'number', number, 'hash', '0x' || encode(hash, 'hex'))
          FROM inclusion i WHERE i.slot = xt.slot AND i.sequence = xt.sequence ORDER BY i.chain
        ))::text AS blocks,
      """
          + XtRow.COLUMNS;
  String EVENTS =
      "SELECT e.*, x.id AS xt_id FROM event e JOIN xt x ON x.seq = e.xt WHERE e.id > :after";

  /**
   * An xT's row for the REST API. Only {@link #find} loads the xT's transactions and the ids of the
   * xTs that shared a bundle with it.
   */
  record ReportRow(
      long seq,
      XtId id,
      Hash32 binding,
      XtStatusColumns columns,
      SortedSet<ChainId> chains,
      List<Address> signers,
      List<Address> users,
      Instant queuedAt,
      Instant expiresAt,
      @Nullable Boolean covered,
      @Nullable XtId replacedBy,
      @Nullable String reason,
      List<XtReport.XtBlock> blocks,
      @Nullable List<XtReport.SharedInstance> bundles,
      @Nullable Bytes request) {}

  record EventRow(
      long id,
      XtId xtId,
      Instant at,
      String name,
      XtStatusColumns columns,
      @Nullable String reason,
      @Nullable String results) {

    public EventReport report() {
      return new EventReport(
          id,
          xtId,
          at,
          name,
          columns.status(),
          columns.attempts(),
          columns.slot(),
          columns.sequence(),
          columns.superblock(),
          columns.l1Transaction(),
          columns.hasEnded(),
          XtReasons.fromJson(reason),
          LegReports.fromJson(results));
    }

    public StreamEvent<EventReport> streamed() {
      return new StreamEvent<>(id, name, report());
    }
  }

  /** An xT and the accounts that may cancel it. */
  record SignedBy(XtId id, Hash32 binding, List<Address> signers) {}

  record Depth(long waiting, @Nullable Instant oldest) {}

  @Query(
      COLUMNS
          + """
          , request, to_json(ARRAY(
            SELECT json_build_object('slot', own.slot, 'sequence', own.sequence, 'ranWith', json_agg(
              (SELECT '0x' || encode(x.id, 'hex') FROM xt x WHERE x.seq = other.xt) ORDER BY other.id))
            FROM event own JOIN event other USING (name, slot, sequence)
            WHERE own.xt = xt.seq AND other.xt <> xt.seq AND name = 'STARTED'
            GROUP BY own.slot, own.sequence ORDER BY own.slot, own.sequence))::text AS bundles
          FROM xt WHERE id = :id
          """)
  Mono<ReportRow> find(XtId id);

  /** Finds an xT by its id or by its binding hash. */
  @Query("SELECT id, binding, signers FROM xt WHERE id = :name OR binding = :name")
  Mono<SignedBy> signersOf(Hash32 name);

  @Query(COLUMNS + "FROM xt WHERE id = :id")
  Mono<ReportRow> findWithoutRequest(XtId id);

  @Query("SELECT * FROM xt_transaction WHERE xt = :xt ORDER BY chain, index")
  Flux<TransactionRow> transactions(long xt);

  @Query("SELECT id AS xt_id, status FROM xt " + QueueRepository.WITH_IDS)
  Flux<StatusResponse> statuses(JsonRows ids);

  /**
   * Lists an account's nonces that xTs use, from {@code first} on. Omits cancelled xTs, and those
   * that wait behind a nonce gap, so that a wallet does not pick a nonce after theirs and get stuck
   * too.
   */
  @Query(
      """
      SELECT nonce FROM xt_nonce n WHERE chain = :chain AND signer = :signer AND nonce >= :first
        AND NOT (SELECT status = 'CANCELLING' OR (behind_gap AND status = 'QUEUED') FROM xt WHERE seq = n.xt)
      ORDER BY nonce LIMIT 10000
      """)
  Flux<Long> pendingNonces(ChainId chain, Address signer, long first);

  /** An account's nonce on a chain. */
  record NonceRow(ChainId chain, Address signer, long nonce) {}

  /** Lists the nonces that xTs hold from the given ones on. A cancelled xT holds none. */
  @Query(
      """
      SELECT i.chain, i.signer, n.nonce
      FROM jsonb_to_recordset(:firsts) AS i(chain bigint, signer bytea, nonce bigint), LATERAL (
        SELECT nonce FROM xt_nonce held WHERE chain = i.chain AND signer = i.signer AND nonce >= i.nonce
          AND (SELECT status <> 'CANCELLING' FROM xt WHERE seq = held.xt)
        ORDER BY nonce LIMIT 10000) n
      """)
  Flux<NonceRow> noncesFrom(JsonRows firsts);

  @Query(EVENTS + " ORDER BY e.id LIMIT :limit")
  Flux<EventRow> events(long after, int limit);

  @Query(EVENTS + " AND e.id <= :last AND e.name = 'ABORTED' ORDER BY e.id DESC LIMIT :limit")
  Flux<EventRow> latestAborts(long after, long last, int limit);

  @Query(EVENTS + " AND x.id = :xt ORDER BY e.id LIMIT :limit")
  Flux<EventRow> eventsOf(XtId xt, long after, int limit);

  @Query("SELECT greatest(pruned_event, (SELECT max(id) FROM event)) FROM queue")
  Mono<Long> lastEventId();

  @Query("SELECT pruned_event FROM queue")
  Mono<Long> lastPrunedEventId();

  /**
   * Lists an xT's events; none if it is not known. A history that an earlier release has stored may
   * have several admissions, and only the last one tells how the xT has ended.
   */
  @Query(
      """
      SELECT e.*, x.id AS xt_id FROM event e JOIN xt x ON x.seq = e.xt
      WHERE x.id = :xt AND e.id >= (SELECT max(id) FROM event WHERE xt = x.seq AND name = 'QUEUED')
      ORDER BY e.id
      """)
  Flux<EventRow> sinceAdmission(XtId xt);

  /**
   * Counts the waiting xTs, and finds the oldest eligible one. An xT blocked by an earlier nonce is
   * ignored, since its age says nothing about the queue.
   */
  @Query(
      """
      SELECT waiting,
        (SELECT min(queued_at) FROM xt WHERE status = 'QUEUED' AND covered IS NOT NULL) AS oldest
      FROM queue
      """)
  Mono<Depth> depth();

  @Query("SELECT count(*) FROM xt WHERE status = 'BROKEN'")
  Mono<Long> countBroken();

  record Pause(@Nullable Instant since) {}

  @Query("SELECT paused_since AS since FROM queue")
  Mono<Pause> pause();
}
