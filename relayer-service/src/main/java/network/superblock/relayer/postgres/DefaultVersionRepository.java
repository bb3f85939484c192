package network.superblock.relayer.postgres;

import network.superblock.ethereum.Hash32;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Mono;

/** Stores the version of {@code Orders} for orders that name no spender. */
public interface DefaultVersionRepository extends Repository<RelayRow, Hash32> {

  @Query("SELECT version FROM default_version")
  Mono<Integer> stored();

  /** Stores a version unless one is stored already, and returns the one that counts. */
  @Query(
      """
      INSERT INTO default_version (version) VALUES (:version)
      ON CONFLICT (only_row) DO UPDATE SET version = default_version.version RETURNING version
      """)
  Mono<Integer> storeOnce(int version);
}
