package network.superblock.xtqueue.postgres;

import network.superblock.service.postgres.JsonRows;
import network.superblock.xtqueue.domain.mempool.Reputation;
import network.superblock.xtqueue.domain.mempool.ReputationBook;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Reads and writes the signers' reputation, and the amounts staked on xTs. */
interface ReputationRepository extends Repository<XtRow, Long> {

  String SAVE =
      """
      INSERT INTO reputation SELECT * FROM jsonb_populate_recordset(NULL::reputation, :reputations)
      ON CONFLICT (signer, chains) DO UPDATE SET
        gas = excluded.gas, updated_at = excluded.updated_at
      """;

  /** A signer's reputation for one set of rollups, and its total number of waiting xTs. */
  record SignerRow(ReputationBook.Key key, Reputation reputation, int waiting) {}

  /**
   * Loads the xT fields needed to update signers' reputation. A leg with a sponsored transaction
   * earns no reputation, because another account paid for most of its gas.
   */
  @Query(
      """
      SELECT id, owners, chains, gas_limits, stake,
        (SELECT coalesce(sum(gas_used), 0)::bigint FROM leg_result WHERE xt = seq AND chain NOT IN (
          SELECT chain FROM xt_transaction WHERE xt = seq AND sender <> ALL (signers))) AS gas_used
      FROM xt
      """
          + QueueRepository.WITH_IDS)
  Flux<ReputationBook.SignedXt> signed(JsonRows ids);

  @Query(
      """
      SELECT i.*,
        coalesce((SELECT gas FROM reputation WHERE signer = i.signer AND chains = i.chains), 0) AS gas,
        coalesce((SELECT waiting FROM signer WHERE signer = i.signer), 0) AS waiting
      FROM jsonb_to_recordset(:keys) AS i(signer bytea, chains bigint[])
      """)
  Flux<SignerRow> signers(JsonRows keys);

  @Query(
      """
      WITH staked AS (
        UPDATE xt x SET stake = i.stake
        FROM jsonb_to_recordset(:stakes) AS i(id bytea, stake bigint) WHERE x.id = i.id
      )
      """
          + SAVE)
  Mono<Void> save(JsonRows reputations, JsonRows stakes);
}
