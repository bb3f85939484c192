package network.superblock.gateway.postgres;

import java.time.Instant;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.preconfirmation.api.SdkConfig;
import org.jspecify.annotations.Nullable;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.relational.core.mapping.Table;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores preconfirmations' transaction lists. A row without a body marks a missing list. */
interface TxListRepository extends Repository<TxListRepository.TxListRow, Hash32> {

  @Table("txlist")
  record TxListRow(ChainId chainId, Hash32 hash, @Nullable Bytes body) {}

  record ListTotals(long lists, long bytes) {
    long charge() {
      return bytes + lists * SdkConfig.Caches.LIST_OVERHEAD;
    }
  }

  String TOTALS = "SELECT count(body) AS lists, coalesce(sum(size), 0) AS bytes FROM ";

  @Query(
      """
      INSERT INTO txlist VALUES (:chain, :hash, 0, false, 0, length(:body), :body, :now)
      ON CONFLICT (chain_id, hash)
      DO UPDATE SET size = EXCLUDED.size, body = :body, stored_at = :now
      """)
  Mono<Void> insert(ChainId chain, Hash32 hash, Bytes body, Instant now);

  Mono<TxListRow> findByChainIdAndHash(ChainId chain, Hash32 hash);

  @Query("SELECT count(body) > 0 FROM txlist WHERE chain_id = :chain AND hash = :hash")
  Mono<Boolean> hasBody(ChainId chain, Hash32 hash);

  @Query(
      """
      SELECT * FROM txlist WHERE chain_id = :chain AND body IS NULL AND refs > 0
      ORDER BY lowest_block, hash LIMIT :most
      """)
  Flux<TxListRow> missing(ChainId chain, int most);

  @Query(TOTALS + "txlist WHERE chain_id = :chain")
  Mono<ListTotals> totals(ChainId chain);

  @Query(TOTALS + "txlist WHERE chain_id = :chain AND refs = 0")
  Mono<ListTotals> unreferenced(ChainId chain);

  /** Deletes transaction lists whose preconfirmations were pruned, and old unreferenced lists. */
  @Query(
      """
      WITH gone AS (
        DELETE FROM txlist WHERE chain_id = :chain AND refs = 0
          AND (named OR body IS NULL OR stored_at < :before) RETURNING size)
      SELECT count(nullif(size, 0)) AS lists, coalesce(sum(size), 0) AS bytes FROM gone
      """)
  Mono<ListTotals> prune(ChainId chain, Instant before);

  @Query(
      """
      WITH gone AS (
        DELETE FROM txlist WHERE chain_id = :chain AND hash IN (
          SELECT hash FROM txlist WHERE chain_id = :chain AND refs = 0 AND body IS NOT NULL
          ORDER BY stored_at LIMIT 32) RETURNING size)
      SELECT count(*) AS lists, coalesce(sum(size), 0) AS bytes FROM gone
      """)
  Mono<ListTotals> evictOldestUnreferenced(ChainId chain);
}
