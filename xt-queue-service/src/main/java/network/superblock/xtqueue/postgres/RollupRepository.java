package network.superblock.xtqueue.postgres;

import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.settlement.ChainPair;
import network.superblock.service.postgres.JsonRows;
import network.superblock.xtqueue.domain.status.RollupFinality;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Stores the rewinds and finalized blocks of OP rollups, and the pairs of rollups between which xTs
 * are suspended.
 */
interface RollupRepository extends Repository<XtRow, Long> {

  @Query("SELECT * FROM rollup_finality")
  Flux<RollupFinality> finality();

  @Query(
      """
      INSERT INTO rollup_finality
      SELECT * FROM jsonb_populate_recordset(NULL::rollup_finality, :rows)
      ON CONFLICT (chain) DO UPDATE SET finalized = excluded.finalized, rewinds = excluded.rewinds
      """)
  Mono<Void> saveFinality(JsonRows rows);

  /** Finds the xTs whose superblock is on L1 and whose block this rollup has newly finalized. */
  @Query(
      QueueRepository.XTS
          + """
          WHERE status = 'PUBLISHED' AND (slot, sequence) IN (
            SELECT slot, sequence FROM inclusion
            WHERE chain = :chain AND number <= :finalized
              AND number > coalesce((SELECT finalized FROM rollup_finality WHERE chain = :chain), -1))
          """)
  Flux<XtRow> newlyFinalized(ChainId chain, BlockNumber finalized);

  @Query(
      """
      SELECT * FROM superblock
      WHERE built AND number = ANY (ARRAY(SELECT jsonb_array_elements_text(:numbers)::bigint))
      """)
  Flux<SuperblockRow> built(JsonRows numbers);

  @Query("DELETE FROM inclusion WHERE chain = :chain AND number > :head")
  Mono<Void> dropInclusions(ChainId chain, BlockNumber head);

  @Query("SELECT * FROM suspended_pair")
  Flux<ChainPair> suspended();

  @Query(
      """
      WITH now AS (SELECT * FROM jsonb_populate_recordset(NULL::suspended_pair, :pairs)),
      resumed AS (DELETE FROM suspended_pair WHERE (first, second) NOT IN (SELECT * FROM now))
      INSERT INTO suspended_pair SELECT * FROM now ON CONFLICT DO NOTHING
      """)
  Mono<Void> saveSuspended(JsonRows pairs);
}
