package network.superblock.xtqueue.postgres;

import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Mono;

/** Stores the queue leader's list of overloaded rollups for the other replicas to read. */
public interface OverloadRepository extends Repository<XtRow, Long> {

  @Query(
      """
      INSERT INTO overload VALUES (true, :json)
      ON CONFLICT (single) DO UPDATE SET backlogs = excluded.backlogs
      """)
  Mono<Void> share(String json);

  @Query("SELECT backlogs FROM overload")
  Mono<String> shared();
}
