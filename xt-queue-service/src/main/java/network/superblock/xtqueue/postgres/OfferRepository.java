package network.superblock.xtqueue.postgres;

import java.time.Instant;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.Slot;
import network.superblock.service.postgres.JsonRows;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler.WaitingXt;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler.WindowXt;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;

/** Finds the xTs to offer and flags them in Postgres, without blocking admission of new xTs. */
public interface OfferRepository extends Repository<XtRow, Long> {

  /**
   * Selects xTs together with the reputation available to each. An xT's users stake equal shares,
   * so that amount is the number of users times the lowest reputation among them.
   */
  String OFFERS =
      """
      SELECT request, signers, rank, expires_at, covered, status = 'QUEUED' AS queued, caller, owners,
        (SELECT cardinality(x.owners) * coalesce(min(coalesce(
            (SELECT gas FROM reputation WHERE signer = s AND chains = x.chains), 0)), 0)
          FROM unnest(x.owners) AS s) AS reputation
      """;

  /**
   * The result of marking an xT in the database as offered to the publisher.
   *
   * @param hasMore whether more xTs are ready to be offered
   * @param hasCancelled whether any xT offered in this slot has been cancelled or replaced
   */
  record Marked(WindowXt xt, Hash32 binding, boolean hasMore, boolean hasCancelled) {}

  @Query(OFFERS + "FROM xt x WHERE offered_slot = :slot ORDER BY rank, seq")
  Flux<WindowXt> offered(Slot slot);

  @Query(
      """
      SELECT id, rank, chains, covered, caller FROM xt
      WHERE offered_slot = :slot AND cancelled
      """)
  Flux<WaitingXt> toCancel(Slot slot);

  /**
   * Returns the highest-priority waiting xTs of each requested rollup. Skips xTs that involve an
   * inactive rollup or a suspended pair of rollups.
   */
  @Query(
      """
      SELECT DISTINCT best.*
      FROM jsonb_to_recordset(:queries)
        AS wanted(chain bigint, covered boolean, anonymous boolean, capacity int, "without" text[]),
      LATERAL (
        SELECT x.* FROM candidate c, LATERAL (
          SELECT id, rank, chains, covered, caller FROM xt x
          WHERE seq = c.xt AND chains <@ (SELECT chains FROM queue) AND expires_at > :now
            AND NOT EXISTS (SELECT FROM suspended_pair p WHERE ARRAY[p.first, p.second] <@ chains)
          LIMIT 1) x
        WHERE c.chain = wanted.chain AND c.covered = wanted.covered AND c.anonymous = wanted.anonymous
          AND c.caller <> ALL (wanted."without")
        ORDER BY c.rank, c.xt LIMIT wanted.capacity) AS best
      """)
  Flux<WaitingXt> candidates(JsonRows queries, Instant now);

  /**
   * Marks the given xTs as offered if they are still eligible, and returns those. Does nothing for
   * a deposed queue leader. Skips locked rows, because waiting for them could deadlock.
   */
  @Query(
      """
      WITH marked AS (
        UPDATE xt SET offered_slot = :slot
        WHERE seq = ANY (ARRAY(
            SELECT seq FROM xt
            WHERE id = ANY (ARRAY(SELECT jsonb_array_elements_text(:ids)::bytea))
              AND status IS NOT DISTINCT FROM 'QUEUED' -- Unlike "=", this cannot pick the index on status.
              AND covered IS NOT NULL AND offered_slot IS NULL
            FOR UPDATE SKIP LOCKED))
          AND EXISTS (SELECT FROM topic_position WHERE epoch = :epoch FOR SHARE)
        RETURNING *
      ), dequeued AS (
        DELETE FROM candidate
        WHERE (chain, covered, rank, xt) IN (SELECT unnest(chains), covered, rank, seq FROM marked)
      )
      """
          + OFFERS
          + """
          , binding,
            EXISTS (SELECT FROM candidate WHERE xt NOT IN (SELECT seq FROM marked)) AS has_more,
            (SELECT bool_or(cancelled) FROM xt WHERE offered_slot = :slot) IS TRUE AS has_cancelled
          FROM marked x ORDER BY rank, seq
          """)
  Flux<Marked> mark(JsonRows ids, Slot slot, long epoch);
}
