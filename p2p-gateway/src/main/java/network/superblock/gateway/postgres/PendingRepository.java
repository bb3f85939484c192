package network.superblock.gateway.postgres;

import java.time.Instant;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.preconfirmation.storage.KnownCommitment;
import network.superblock.preconfirmation.storage.PendingCommitment.Missing;
import network.superblock.service.postgres.JsonRows;
import org.jspecify.annotations.Nullable;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.relational.core.mapping.Embedded;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Stores preconfirmations that cannot be validated until their parent or slot's signer is known.
 */
interface PendingRepository extends Repository<PendingRepository.PendingRow, Long> {

  record PendingRow(
      @Embedded(onEmpty = Embedded.OnEmpty.USE_EMPTY) KnownCommitment known,
      Missing missing,
      String peer,
      Instant since) {}

  @Query(
      """
      INSERT INTO pending
        (chain_id, hash, parent, block_number, missing, peer, since, signer, signed)
      SELECT :chain, hash, parent, block_number, missing, peer, since, signer, :signed
      FROM jsonb_populate_recordset(NULL::pending, :row)
      ON CONFLICT (chain_id, hash, signer) DO UPDATE SET missing = EXCLUDED.missing
      """)
  Mono<Void> insert(ChainId chain, JsonRows row, SignedCommitment signed);

  @Query(
      """
      DELETE FROM pending WHERE chain_id = :chain AND id IN (
        SELECT id FROM pending WHERE chain_id = :chain AND (:peer IS NULL OR peer = :peer)
        ORDER BY id DESC OFFSET :most)
      """)
  Mono<Void> keepNewest(ChainId chain, @Nullable String peer, int most);

  @Query(
      """
      SELECT * FROM pending WHERE chain_id = :chain AND parent = :parent ORDER BY block_number, id
      """)
  Flux<PendingRow> children(ChainId chain, Hash32 parent);

  @Query(
      """
      SELECT * FROM pending WHERE chain_id = :chain AND missing = 'PARENT' AND (
        EXISTS (SELECT FROM commitment c WHERE c.chain_id = :chain AND c.hash = pending.parent)
        OR block_number = (SELECT tip_number + 1 FROM node_state WHERE chain_id = :chain))
      ORDER BY block_number, id LIMIT :most
      """)
  Flux<PendingRow> ready(ChainId chain, int most);

  @Query(
      """
      SELECT * FROM pending WHERE chain_id = :chain AND missing = 'SCHEDULE'
      ORDER BY block_number, id LIMIT :most OFFSET :skipped
      """)
  Flux<PendingRow> withoutSchedule(ChainId chain, int skipped, int most);

  @Query("DELETE FROM pending WHERE chain_id = :chain AND hash = :hash AND signer = :signer")
  Mono<Void> remove(ChainId chain, Hash32 hash, Address signer);

  @Query("DELETE FROM pending WHERE chain_id = :chain AND (since < :since OR block_number <= :tip)")
  Mono<Void> prune(ChainId chain, @Nullable UInt256 tip, Instant since);

  @Query("SELECT count(*) FROM pending WHERE chain_id = :chain")
  Mono<Long> size(ChainId chain);
}
