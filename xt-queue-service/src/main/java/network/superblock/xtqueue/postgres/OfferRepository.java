package network.superblock.xtqueue.postgres;

import java.time.Instant;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.OfferPlanner.MarkedOffer;
import network.superblock.protocol.queue.OfferWindow.WaitingXt;
import network.superblock.service.postgres.JsonRows;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Finds and marks the xTs to offer. It does not take the queue's lock, so admission goes on. */
public interface OfferRepository extends Repository<XtRow, Long> {

  record StoredRequest(Bytes request) {}

  String OFFERS =
      """
      SELECT id, request, signers, rank, queued_at, expires_at, offered_slot, lane,
             earlier_attempts + attempts AS starts, status = 'QUEUED' AS queued
      """;

  @Query(OFFERS + "FROM xt WHERE offered_slot = :slot ORDER BY rank, seq")
  Flux<MarkedOffer> offered(Slot slot);

  @Query(
      """
      SELECT id, rank, chains, queued_at, lane, was_offered FROM xt
      WHERE offered_slot = :slot AND (:all OR withdrawn)
      """)
  Flux<WaitingXt> toWithdraw(Slot slot, boolean all);

  /**
   * Finds the best xTs for each chain and lane with room, among those whose rollups are all in the
   * slot and may trade with each other.
   *
   * <p>After two aborts an xT runs only once a slot, and from the fifth on each wait is twice as
   * long. Only its deadline ends it, and until then it must not keep its rollups busy.
   */
  @Query(
      """
      SELECT DISTINCT best.*
      FROM jsonb_to_recordset(:rooms) AS room(chain bigint, lane text, places int), LATERAL (
        SELECT x.* FROM candidate c, LATERAL (
          SELECT id, rank, chains, queued_at, lane, was_offered FROM xt x
          WHERE seq = c.xt AND chains <@ (SELECT chains FROM queue) AND expires_at > :now
            AND NOT EXISTS (SELECT FROM suspended_pair p WHERE ARRAY[p.first, p.second] <@ chains)
            AND (attempts < 2 OR slot + 2 ^ greatest(attempts - 4, 0) <= (SELECT slot FROM queue))
          LIMIT 1) x
        WHERE c.chain = room.chain AND c.lane = room.lane
        ORDER BY c.rank, c.xt LIMIT room.places) AS best
      """)
  Flux<WaitingXt> candidates(JsonRows rooms, Instant now);

  /** Returns the stored request of an xT. */
  @Query("SELECT request FROM xt WHERE id = :id")
  Mono<StoredRequest> storedRequest(XtId id);

  /** Returns an xT's transactions; empty if it is not known. */
  default Mono<XtRequest> request(XtId id) {
    return storedRequest(id).map(stored -> XtRow.request(stored.request()));
  }

  /**
   * Marks and returns those of the xTs that may still be offered. A deposed leader marks none. It
   * skips an xT that is just being replaced, because waiting for it could be a deadlock.
   */
  @Query(
      """
      WITH marked AS (
        UPDATE xt SET offered_slot = :slot, was_offered = true
        WHERE seq = ANY (ARRAY(
            SELECT seq FROM xt
            WHERE id = ANY (ARRAY(SELECT jsonb_array_elements_text(:ids)::bytea))
              AND status IS NOT DISTINCT FROM 'QUEUED' -- Unlike "=", this cannot pick the index on status.
              AND lane IS NOT NULL AND offered_slot IS NULL
            FOR UPDATE SKIP LOCKED))
          AND EXISTS (SELECT FROM topic_position WHERE epoch = :epoch FOR SHARE)
        RETURNING *
      ), dequeued AS (
        DELETE FROM candidate
        WHERE (chain, lane, rank, xt) IN (SELECT unnest(chains), lane, rank, seq FROM marked)
      )
      """
          + OFFERS
          + "FROM marked ORDER BY rank, seq")
  Flux<MarkedOffer> mark(JsonRows ids, Slot slot, long epoch);
}
