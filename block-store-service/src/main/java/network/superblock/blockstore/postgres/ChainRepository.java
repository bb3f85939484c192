package network.superblock.blockstore.postgres;

import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.service.postgres.JsonRows;
import org.jspecify.annotations.Nullable;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** SQL for the validators' state: chains, instances, waiting blocks and unsent verdicts. */
interface ChainRepository extends Repository<ChainRow, ChainId> {

  record UnsentVerdictRow(BlockVerdict message) {}

  @Query("SELECT * FROM chain")
  Flux<ChainRow> chains();

  @Query("SELECT * FROM instance WHERE :chain IS NULL OR chain_id = :chain")
  Flux<InstanceRow> instances(@Nullable ChainId chain);

  @Query("SELECT * FROM waiting ORDER BY position")
  Flux<WaitingBlockRow> waiting();

  @Query("SELECT message FROM unsent_verdict ORDER BY id")
  Flux<UnsentVerdictRow> unsentVerdicts();

  /**
   * Saves a validation batch in one statement: updates the chain heads, deletes finished bundles
   * and validated blocks from the pending tables, adds events, and replaces the verdict outbox.
   */
  @Query(
      """
      WITH heads AS (
        INSERT INTO chain SELECT * FROM jsonb_populate_recordset(NULL::chain, :chains)
        ON CONFLICT (chain_id) DO UPDATE SET term = excluded.term, since = excluded.since,
          head = excluded.head, next_slot = excluded.next_slot,
          next_sequence = excluded.next_sequence, finalized = excluded.finalized
      ), ended AS (
        DELETE FROM instance WHERE (chain_id, slot, sequence) IN (
          SELECT chain_id, slot, sequence
          FROM jsonb_populate_recordset(NULL::instance, :endedInstances))
      ), validated AS (
        DELETE FROM waiting WHERE (chain_id, hash, vote) IN (
          SELECT chain_id, hash, vote FROM jsonb_populate_recordset(NULL::waiting, :validated))
      ),
      sent AS (DELETE FROM unsent_verdict),
      verdicts AS (
        INSERT INTO unsent_verdict (message) SELECT jsonb_array_elements_text(:verdicts)::bytea)
      INSERT INTO event (at, kind, chain_id, slot, number, hash, reason, detail)
      SELECT at, kind, chain_id, slot, number, hash, reason, detail
      FROM jsonb_populate_recordset(NULL::event, :events)
      """)
  Mono<Void> save(
      JsonRows chains,
      JsonRows endedInstances,
      JsonRows validated,
      JsonRows verdicts,
      JsonRows events);

  /**
   * Inserts more verdicts into the outbox table, when a batch is too large for one {@link #save}
   * statement.
   */
  @Query("INSERT INTO unsent_verdict (message) SELECT jsonb_array_elements_text(:verdicts)::bytea")
  Mono<Void> addVerdicts(JsonRows verdicts);

  @Query(
      """
      INSERT INTO instance SELECT * FROM jsonb_populate_recordset(NULL::instance, :rows)
      ON CONFLICT (chain_id, slot, sequence) DO UPDATE SET
        start = excluded.start, released = excluded.released, committed = excluded.committed,
        candidate = excluded.candidate,
        candidate_term = excluded.candidate_term, candidate_at = excluded.candidate_at,
        verdict = excluded.verdict
      """)
  Mono<Void> saveInstances(JsonRows rows);

  @Query(
      """
      INSERT INTO waiting (chain_id, hash, vote, term, at, message)
      SELECT chain_id, hash, vote, term, at, message
      FROM jsonb_populate_recordset(NULL::waiting, :rows)
      """)
  Mono<Void> addWaiting(JsonRows rows);
}
