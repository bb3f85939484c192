package network.superblock.gateway.postgres;

import java.time.Instant;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.service.postgres.JsonRows;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores the ids of the preconfirmations and transaction lists that Kafka already has. */
public interface KafkaRecordRepository extends Repository<KafkaRecordRepository.IdRow, Hash32> {

  record IdRow(Hash32 id) {}

  @Query(
      """
      INSERT INTO kafka_record SELECT :chain, value::bytea, :now
      FROM jsonb_array_elements_text(:ids)
      ON CONFLICT DO NOTHING
      """)
  Mono<Void> add(ChainId chain, JsonRows ids, Instant now);

  @Query(
      """
      SELECT id FROM kafka_record
      WHERE chain_id = :chain AND id IN (SELECT jsonb_array_elements_text(:ids)::bytea)
      """)
  Flux<IdRow> among(ChainId chain, JsonRows ids);

  @Query("DELETE FROM kafka_record WHERE chain_id = :chain AND noted_at < :before")
  Mono<Void> prune(ChainId chain, Instant before);
}
