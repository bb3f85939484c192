package network.superblock.xtqueue.postgres;

import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.Reputation;
import network.superblock.protocol.queue.ReputationBook;
import network.superblock.service.postgres.JsonRows;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Reads and writes the signers' reputations, and the penalties that were counted. */
interface ReputationRepository extends Repository<XtRow, Long> {

  /** A signer's reputation for one set of rollups, and how many xTs it has waiting in all. */
  record SignerRow(ReputationBook.Key key, Reputation reputation, int waiting) {}

  record SignedRow(XtId id, ReputationBook.SignedXt xt) {}

  @Query("SELECT id, binding, signers, chains FROM xt " + QueueRepository.WITH_IDS)
  Flux<SignedRow> signed(JsonRows ids);

  @Query(
      """
      SELECT i.*, r.credit, r.failures, r.updated_at,
        coalesce((SELECT waiting FROM signer WHERE signer = i.signer), 0) AS waiting
      FROM jsonb_to_recordset(:keys) AS i(signer bytea, chains bigint[]) LEFT JOIN LATERAL (
        SELECT * FROM reputation WHERE signer = i.signer AND chains = i.chains LIMIT 1) r ON true
      """)
  Flux<SignerRow> signers(JsonRows keys);

  @Query(
      """
      SELECT * FROM penalty
      WHERE binding = ANY (ARRAY(SELECT jsonb_array_elements_text(:bindings)::bytea))
      """)
  Flux<ReputationBook.Penalty> penalties(JsonRows bindings);

  @Query(
      """
      WITH counted AS (
        INSERT INTO penalty SELECT * FROM jsonb_populate_recordset(NULL::penalty, :penalties)
      )
      INSERT INTO reputation SELECT * FROM jsonb_populate_recordset(NULL::reputation, :reputations)
      ON CONFLICT (signer, chains) DO UPDATE SET
        credit = excluded.credit, failures = excluded.failures, updated_at = excluded.updated_at
      """)
  Mono<Void> save(JsonRows reputations, JsonRows penalties);
}
