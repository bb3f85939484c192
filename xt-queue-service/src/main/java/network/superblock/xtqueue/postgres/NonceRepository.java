package network.superblock.xtqueue.postgres;

import java.time.Instant;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.NonceBook;
import network.superblock.protocol.queue.NonceUse;
import network.superblock.service.postgres.JsonRows;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Reads the nonces that xTs hold, and moves xTs between their lanes and being held back. */
interface NonceRepository extends Repository<XtRow, Long> {

  /** One transaction of an xT that is held back. */
  record HeldBackRow(XtId id, long rank, Instant queuedAt, NonceUse use) {}

  /** Finds the xTs that hold these nonces, or the nonce before one of them. */
  @Query(
      """
      SELECT n.*, x.* FROM (
        SELECT DISTINCT chain, signer, unnest(ARRAY[nonce - 1, nonce]) AS nonce
        FROM jsonb_to_recordset(:nonces) AS i(chain bigint, signer bytea, nonce bigint)) i, LATERAL (
        SELECT * FROM xt_nonce WHERE (chain, signer, nonce) = (i.chain, i.signer, i.nonce) LIMIT 1
      ) n, LATERAL (
        SELECT id, status, offered_slot, lane, check_at, rank, resent FROM xt WHERE seq = n.xt LIMIT 1
      ) x
      """)
  Flux<NonceBook.HeldNonce> held(JsonRows nonces);

  /** Sums each account's held nonces from the given one on. A false nonce cannot make this long. */
  @Query(
      """
      SELECT i.chain, i.signer, sums.*
      FROM jsonb_to_recordset(:nonces) AS i(chain bigint, signer bytea, nonce bigint), LATERAL (
        SELECT count(*)::int AS nonces, coalesce(sum(gas_cost), 0) AS gas_cost FROM (
          SELECT gas_cost FROM xt_nonce WHERE chain = i.chain AND signer = i.signer AND nonce >= i.nonce
          LIMIT 4096) n) sums
      """)
  Flux<NonceBook.Reserved> reserved(JsonRows nonces);

  /** Takes the lanes from these xTs, and from all xTs with later nonces of their signers. */
  @Query(
      """
      WITH firsts AS (
        SELECT chain, signer, min(nonce) AS nonce FROM xt_nonce
        WHERE xt = ANY (ARRAY(SELECT jsonb_array_elements_text(:seqs)::bigint)) GROUP BY chain, signer
      ), found AS (
        SELECT seq, chains, lane, rank FROM xt
        WHERE seq = ANY (ARRAY(
            SELECT n.xt FROM firsts f JOIN xt_nonce n USING (chain, signer) WHERE n.nonce >= f.nonce))
          AND lane IS NOT NULL AND (status = 'QUEUED' OR status = 'STARTED') IS TRUE
        FOR UPDATE
      ), dequeued AS (
        DELETE FROM candidate
        WHERE (chain, lane, rank, xt) IN (SELECT unnest(chains), lane, rank, seq FROM found)
      )
      UPDATE xt SET lane = NULL, check_at = :now WHERE seq = ANY (ARRAY(SELECT seq FROM found))
      """)
  Mono<Void> holdBack(JsonRows seqs, Instant now);

  /** Lists the transactions of the xTs whose next check is due, the earliest check first. */
  @Query(
      """
      SELECT x.id, x.rank, x.queued_at, n.* FROM (
        SELECT seq, id, rank, queued_at, check_at FROM xt
        WHERE lane IS NULL AND status = 'QUEUED' AND offered_slot IS NULL AND check_at <= :now
        ORDER BY check_at, rank LIMIT :limit) x
      JOIN xt_nonce n ON n.xt = x.seq ORDER BY x.rank, x.seq
      """)
  Flux<HeldBackRow> due(Instant now, int limit);

  /** Stores the results of checks, for the xTs that are still held back. */
  @Query(
      """
      WITH checked AS (
        UPDATE xt x SET lane = u.lane, rank = u.rank, check_at = coalesce(u.check_at, x.check_at),
          was_offered = false
        FROM jsonb_to_recordset(:xts) AS u(id bytea, lane text, rank bigint, check_at timestamptz)
        WHERE x.id = u.id AND (x.lane IS NULL AND x.status = 'QUEUED' AND x.offered_slot IS NULL) IS TRUE
        RETURNING x.seq, x.chains, x.lane, x.rank
      )
      INSERT INTO candidate SELECT unnest(chains), lane, rank, seq FROM checked WHERE lane IS NOT NULL
      """)
  Mono<Void> saveChecks(JsonRows xts);
}
