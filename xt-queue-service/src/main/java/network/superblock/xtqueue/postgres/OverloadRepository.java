package network.superblock.xtqueue.postgres;

import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Mono;

/** Passes the leader's backlogs to the other replicas. */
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
