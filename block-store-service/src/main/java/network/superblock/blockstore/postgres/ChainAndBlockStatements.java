package network.superblock.blockstore.postgres;

import java.time.Instant;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.service.postgres.JsonRows;
import org.jspecify.annotations.Nullable;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The statements of {@link ChainAndBlockStore}. */
interface ChainAndBlockStatements extends Repository<ChainRow, ChainId> {

  /** Adds an event for each block that the rows in {@code changed} settle. */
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

  record UnsentVerdictRow(BlockVerdict message) {}

  @Query("SELECT * FROM chain")
  Flux<ChainRow> chains();

  @Query("SELECT * FROM run WHERE :chain IS NULL OR chain_id = :chain")
  Flux<BundleAndCandidateBlockRow> runs(@Nullable ChainId chain);

  @Query("SELECT * FROM waiting ORDER BY place")
  Flux<WaitingBlockRow> waiting();

  @Query("SELECT message FROM untold ORDER BY id")
  Flux<UnsentVerdictRow> untold();

  /** Stores all small rows of a batch. Its verdicts replace those of the batch before. */
  @Query(
      """
      WITH heads AS (
        INSERT INTO chain SELECT * FROM jsonb_populate_recordset(NULL::chain, :chains)
        ON CONFLICT (chain_id) DO UPDATE SET term = excluded.term, since = excluded.since,
          head = excluded.head, next_slot = excluded.next_slot,
          next_sequence = excluded.next_sequence
      ), ended AS (
        DELETE FROM run WHERE (chain_id, slot, sequence) IN (
          SELECT chain_id, slot, sequence FROM jsonb_populate_recordset(NULL::run, :endedRuns))
      ), judged AS (
        DELETE FROM waiting WHERE (chain_id, hash, vote) IN (
          SELECT chain_id, hash, vote FROM jsonb_populate_recordset(NULL::waiting, :judged))
      ),
      told AS (DELETE FROM untold),
      verdicts AS (INSERT INTO untold (message) SELECT jsonb_array_elements_text(:verdicts)::bytea)
      INSERT INTO event (at, kind, chain_id, slot, number, hash, reason, detail)
      SELECT at, kind, chain_id, slot, number, hash, reason, detail
      FROM jsonb_populate_recordset(NULL::event, :events)
      """)
  Mono<Void> save(
      JsonRows chains, JsonRows endedRuns, JsonRows judged, JsonRows verdicts, JsonRows events);

  @Query(
      """
      INSERT INTO run SELECT * FROM jsonb_populate_recordset(NULL::run, :rows)
      ON CONFLICT (chain_id, slot, sequence) DO UPDATE SET
        released = excluded.released, committed = excluded.committed,
        candidate = excluded.candidate,
        candidate_term = excluded.candidate_term, candidate_at = excluded.candidate_at,
        verdict = excluded.verdict
      """)
  Mono<Void> saveRuns(JsonRows rows);

  @Query(
      """
      INSERT INTO waiting (chain_id, hash, vote, term, at, message)
      SELECT chain_id, hash, vote, term, at, message
      FROM jsonb_populate_recordset(NULL::waiting, :rows)
      """)
  Mono<Void> addWaiting(JsonRows rows);

  @Query(
      """
      INSERT INTO block SELECT * FROM jsonb_populate_recordset(NULL::block, :rows)
      ON CONFLICT DO NOTHING
      """)
  Mono<Void> addBlocks(JsonRows rows);

  @Query(
      """
      WITH changed AS (
        INSERT INTO settled SELECT * FROM jsonb_populate_recordset(NULL::settled, :heads)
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
   * Returns how many blocks it deleted. A sequencer may ask for the last settled one, so that
   * stays.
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
      events AS (DELETE FROM event WHERE at <= :before RETURNING id)
      UPDATE store SET pruned_event = greatest(pruned_event, (SELECT max(id) FROM events))
      RETURNING (SELECT count(*) FROM blocks)
      """)
  Mono<Long> prune(Instant before);
}
