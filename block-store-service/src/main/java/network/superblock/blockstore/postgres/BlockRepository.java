package network.superblock.blockstore.postgres;

import java.time.Instant;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.service.postgres.JsonRows;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Mono;

/** SQL that adds, settles and deletes accepted blocks. See {@link BlockQueries} for reads. */
interface BlockRepository extends Repository<BlockRow, Hash32> {

  /**
   * An SQL fragment that inserts a REST API event for each block whose settlement status changed.
   * The enclosing query must define the table {@code changed}, with the last block that each
   * affected superblock settles for each rollup.
   */
  String EVENTS_OF_CHANGED =
      """
      INSERT INTO event (at, kind, chain_id, slot, number, hash, superblock)
      SELECT :at, kind, b.chain_id, slot, b.number, hash, superblock FROM changed c, LATERAL (
        SELECT chain_id, slot, number, hash FROM block
        WHERE chain_id = c.chain_id AND number <= c.number AND number > coalesce((
          SELECT number FROM settled WHERE chain_id = c.chain_id AND superblock < c.superblock
          ORDER BY superblock DESC LIMIT 1), -1)
        ORDER BY number) b
      ORDER BY superblock, b.chain_id, b.number
      """;

  @Query(
      """
      INSERT INTO block SELECT * FROM jsonb_populate_recordset(NULL::block, :rows)
      ON CONFLICT DO NOTHING
      """)
  Mono<Void> add(JsonRows rows);

  /**
   * Records up to which block each superblock settles each rollup, and inserts the REST API's
   * events. If a reorg has dropped that block, records the reorg's common ancestor instead.
   */
  @Query(
      """
      WITH changed AS (
        INSERT INTO settled
        SELECT chain_id, superblock, coalesce((
          SELECT base FROM dropped_block d WHERE (d.chain_id, d.hash) = (h.chain_id, h.hash)
          AND NOT EXISTS (SELECT FROM block b WHERE (b.chain_id, b.hash) = (h.chain_id, h.hash))),
          number)
        FROM jsonb_to_recordset(:heads)
          AS h(chain_id bigint, superblock bigint, number bigint, hash bytea)
        ON CONFLICT (chain_id, superblock)
        DO UPDATE SET number = excluded.number, finalized_at = NULL
        RETURNING *, 'INCLUDED' AS kind)
      """
          + EVENTS_OF_CHANGED)
  Mono<Void> settle(JsonRows heads, Instant at);

  @Query(
      "WITH changed AS (DELETE FROM settled WHERE superblock > :lastValid RETURNING *, 'ROLLED_BACK' AS kind)"
          + EVENTS_OF_CHANGED)
  Mono<Void> rollBack(SuperblockNumber lastValid, Instant at);

  @Query(
      """
      WITH changed AS (
        UPDATE settled SET finalized_at = :at
        WHERE superblock = :superblock AND finalized_at IS NULL
        RETURNING *, 'FINALIZED' AS kind)
      """
          + EVENTS_OF_CHANGED)
  Mono<Void> markFinal(SuperblockNumber superblock, Instant at);

  /**
   * Deletes the blocks finalized by {@code before} and returns their count. Keeps the last settled
   * block, which a sequencer may request.
   */
  @Query(
      """
      WITH old AS (
        SELECT chain_id, max(number) AS number, max(superblock) AS superblock FROM settled
        WHERE finalized_at <= :before GROUP BY chain_id
      ), blocks AS (
        DELETE FROM block b USING old WHERE b.chain_id = old.chain_id AND b.number < old.number
        RETURNING 1
      ), superblocks AS (
        DELETE FROM settled s USING old
        WHERE s.chain_id = old.chain_id AND s.superblock < old.superblock
      ),
      placements AS (
        DELETE FROM placement p USING old WHERE p.chain_id = old.chain_id AND p.number < old.number),
      dropped AS (DELETE FROM dropped_block WHERE dropped_at <= :before),
      events AS (DELETE FROM event WHERE at <= :before RETURNING id)
      UPDATE store SET pruned_event = greatest(pruned_event, (SELECT max(id) FROM events))
      RETURNING (SELECT count(*) FROM blocks)
      """)
  Mono<Long> prune(Instant before);
}
