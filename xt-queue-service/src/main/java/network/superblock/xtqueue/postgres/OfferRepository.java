package network.superblock.xtqueue.postgres;

import java.time.Instant;
import network.superblock.protocol.Slot;
import network.superblock.protocol.queue.OfferPlanner.MarkedOffer;
import network.superblock.protocol.queue.OfferWindow.WaitingXt;
import network.superblock.service.postgres.JsonRows;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;

/** Finds and marks the xTs to offer. It does not take the queue's lock, so admission goes on. */
public interface OfferRepository extends Repository<XtRow, Long> {

  String OFFERS =
      """
      SELECT id, request, signers, rank, queued_at, expires_at, offered_slot,
             earlier_attempts + attempts AS starts, status = 'QUEUED' AS queued
      """;

  @Query(OFFERS + "FROM xt WHERE offered_slot = :slot ORDER BY rank, seq")
  Flux<MarkedOffer> offered(Slot slot);

  @Query(
      """
      SELECT id, rank, chains, queued_at FROM xt
      WHERE offered_slot = :slot AND (:all OR withdrawn)
      """)
  Flux<WaitingXt> toWithdraw(Slot slot, boolean all);

  /**
   * Finds the best xTs of each chain that has room, among those whose rollups are all in the slot.
   *
   * <p>After two aborts an xT runs only once a slot, and from the fifth on each wait is twice as
   * long. Only its deadline ends it, and until then it must not keep its rollups busy.
   *
   * <p>An xT whose nonce was too high waits for the xT with the nonce before, and for at least 2,
   * 8, 32 and 128 s, since that nonce may be an ordinary transaction's. Anybody can put the
   * signer's old transaction into an xT, so it waits only after a rollup's vote, and for 128 s at
   * most.
   */
  @Query(
      """
      SELECT DISTINCT best.* FROM jsonb_array_elements_text(:room) AS room(chain), LATERAL (
        SELECT x.* FROM candidate c, LATERAL (
          SELECT id, rank, chains, queued_at FROM xt x
          WHERE seq = c.xt AND chains <@ (SELECT chains FROM queue) AND expires_at > :now
            AND CASE WHEN nonce_gap_on IS NULL
                THEN attempts < 2 OR slot + 2 ^ greatest(attempts - 4, 0) <= (SELECT slot FROM queue)
                ELSE offered_at + interval '0.5 s' * 4 ^ least(attempts, 4) <= :now
                  AND (offered_at + interval '128 s' <= :now OR NOT EXISTS (
                    SELECT FROM (SELECT signer, min(nonce) - 1 AS nonce FROM xt_nonce
                                 WHERE xt = x.seq AND chain = x.nonce_gap_on
                                 GROUP BY signer) AS wanted
                    JOIN xt_nonce n USING (signer, nonce) JOIN xt earlier ON earlier.seq = n.xt
                    WHERE n.chain = x.nonce_gap_on AND earlier.status IN ('QUEUED', 'STARTED')))
                END
          LIMIT 1) x
        WHERE c.chain = room.chain::bigint ORDER BY c.rank, c.xt LIMIT :perChain) AS best
      """)
  Flux<WaitingXt> candidates(JsonRows room, Instant now, int perChain);

  /** Marks and returns those of the xTs that are still queued. A deposed leader marks none. */
  @Query(
      """
      WITH marked AS (
        UPDATE xt SET offered_slot = :slot, offered_at = :now
        WHERE id = ANY (ARRAY(SELECT jsonb_array_elements_text(:ids)::bytea))
          AND status IS NOT DISTINCT FROM 'QUEUED' -- Unlike "=", this cannot pick the index on status.
          AND EXISTS (SELECT FROM topic_position WHERE epoch = :epoch FOR SHARE)
        RETURNING *
      ), dequeued AS (
        DELETE FROM candidate
        WHERE (chain, rank, xt) IN (SELECT unnest(chains), rank, seq FROM marked)
      )
      """
          + OFFERS
          + "FROM marked ORDER BY rank, seq")
  Flux<MarkedOffer> mark(JsonRows ids, Slot slot, Instant now, long epoch);
}
