package network.superblock.xtqueue.postgres;

import java.time.Instant;
import network.superblock.protocol.XtId;
import network.superblock.service.postgres.JsonRows;
import network.superblock.xtqueue.domain.mempool.NonceBook;
import network.superblock.xtqueue.domain.mempool.NonceUse;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Reads the nonces that xTs hold, and blocks or unblocks xTs that wait for earlier nonces. */
interface NonceRepository extends Repository<XtRow, Long> {

  /** One transaction of an xT that is blocked until its nonces are rechecked. */
  record HeldBackRow(XtId id, long rank, Instant queuedAt, NonceUse use) {}

  @Query(
      """
      SELECT n.*, x.* FROM (
        SELECT DISTINCT chain, signer, unnest(ARRAY[nonce - 1, nonce]) AS nonce
        FROM jsonb_to_recordset(:nonces) AS i(chain bigint, signer bytea, nonce bigint)) i, LATERAL (
        SELECT * FROM xt_nonce WHERE (chain, signer, nonce) = (i.chain, i.signer, i.nonce) LIMIT 1
      ) n, LATERAL (
        SELECT id, status, offered_slot, covered, check_at, behind_gap, rank
        FROM xt WHERE seq = n.xt LIMIT 1
      ) x
      """)
  Flux<NonceBook.HeldNonce> held(JsonRows nonces);

  /**
   * For each account, counts the nonces that xTs use from a given nonce upwards, and sums their gas
   * costs. The row limit bounds the work if a sequencer reported a starting nonce that is too low.
   */
  @Query(
      """
      SELECT i.chain, i.signer, sums.*
      FROM jsonb_to_recordset(:nonces) AS i(chain bigint, signer bytea, nonce bigint), LATERAL (
        SELECT count(*)::int AS nonces, coalesce(sum(gas_cost), 0) AS gas_cost FROM (
          SELECT gas_cost FROM xt_nonce WHERE chain = i.chain AND signer = i.signer AND nonce >= i.nonce
          LIMIT 4096) n) sums
      """)
  Flux<NonceBook.Reserved> reserved(JsonRows nonces);

  /** Keeps these xTs and their signers' later xTs out of bundles until a new nonce check. */
  @Query(
      """
      WITH firsts AS (
        SELECT chain, signer, min(nonce) AS nonce FROM xt_nonce
        WHERE xt = ANY (ARRAY(SELECT jsonb_array_elements_text(:seqs)::bigint)) GROUP BY chain, signer
      ), found AS (
        SELECT seq, chains, covered, rank FROM xt
        WHERE seq = ANY (ARRAY(
            SELECT n.xt FROM firsts f JOIN xt_nonce n USING (chain, signer) WHERE n.nonce >= f.nonce))
          AND covered IS NOT NULL AND (status = 'QUEUED' OR status = 'STARTED') IS TRUE
        FOR UPDATE
      ), dequeued AS (
        DELETE FROM candidate
        WHERE (chain, covered, rank, xt) IN (SELECT unnest(chains), covered, rank, seq FROM found)
      )
      UPDATE xt SET covered = NULL, check_at = :now WHERE seq = ANY (ARRAY(SELECT seq FROM found))
      """)
  Mono<Void> holdBack(JsonRows seqs, Instant now);

  /**
   * Schedules an immediate recheck of the blocked xTs whose nonces follow those of the given xTs.
   * Rechecks at most two per given xT, to match the reputation that one commit can earn.
   */
  @Query(
      """
      UPDATE xt SET check_at = :now WHERE seq = ANY (ARRAY(
        SELECT behind.xt FROM (
          SELECT chain, signer, max(nonce) AS nonce, count(*) AS count FROM xt_nonce
          WHERE xt = ANY (ARRAY(SELECT jsonb_array_elements_text(:seqs)::bigint))
          GROUP BY chain, signer) done, LATERAL (
          SELECT n.xt FROM xt_nonce n
          WHERE n.chain = done.chain AND n.signer = done.signer AND n.nonce > done.nonce
            AND (SELECT covered IS NULL FROM xt WHERE seq = n.xt)
          ORDER BY n.nonce LIMIT 2 * done.count) behind))
      """)
  Mono<Void> checkSoon(JsonRows seqs, Instant now);

  /** Returns the transactions of the blocked xTs whose nonce recheck is most overdue. */
  @Query(
      """
      SELECT x.id, x.rank, x.queued_at, n.* FROM (
        SELECT seq, id, rank, queued_at, check_at FROM xt
        WHERE covered IS NULL AND status = 'QUEUED' AND offered_slot IS NULL AND check_at <= :now
        ORDER BY check_at, rank LIMIT :limit) x
      JOIN xt_nonce n ON n.xt = x.seq ORDER BY x.rank, x.seq
      """)
  Flux<HeldBackRow> due(Instant now, int limit);

  /** Stores whether each xT that is blocked by an earlier nonce may now join a bundle. */
  @Query(
      """
      WITH checked AS (
        UPDATE xt x SET
          covered = u.covered, rank = u.rank, check_at = coalesce(u.check_at, x.check_at),
          behind_gap = u.behind_gap
        FROM jsonb_to_recordset(:xts)
          AS u(id bytea, covered boolean, rank bigint, check_at timestamptz, behind_gap boolean)
        WHERE x.id = u.id
          AND (x.covered IS NULL AND x.status = 'QUEUED' AND x.offered_slot IS NULL) IS TRUE
        RETURNING x.seq, x.chains, x.covered, x.rank, x.caller
      )
      INSERT INTO candidate
      SELECT unnest(chains), covered, rank, seq, caller FROM checked WHERE covered IS NOT NULL
      """)
  Mono<Void> saveChecks(JsonRows xts);
}
