package network.superblock.service.postgres;

import io.r2dbc.spi.ConnectionFactory;
import java.time.Duration;
import network.superblock.service.lifecycle.Dependency;
import org.flywaydb.core.Flyway;
import org.springframework.r2dbc.core.DatabaseClient;

/** Migrates the service's schema as soon as Postgres answers, and probes it afterwards. */
final class Postgres implements Dependency {

  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);
  private static final String STANDBY =
      "it is read-only, a standby that takes no writes: promote it, or name the primary in"
          + " superblock.postgres.url";
  private static final String SWITCHED =
      "it is read-only, by default_transaction_read_only: see that its disk is not full, and reset"
          + " the setting of the server, the database or the role";

  private final Flyway flyway;
  private final DatabaseClient database;

  record SessionStatus(int id, boolean standby, boolean readOnly) {}

  Postgres(Flyway flyway, ConnectionFactory connections) {
    this.flyway = flyway;
    this.database = DatabaseClient.create(connections);
  }

  @Override
  public String name() {
    return "postgres";
  }

  @Override
  public void open() {
    flyway.migrate();
  }

  /** A read-only database counts as away, because every service writes. */
  @Override
  public void probe() {
    var session =
        database
            .sql(
                "SELECT pg_backend_pid() AS id, pg_is_in_recovery() AS standby,"
                    + " current_setting('transaction_read_only')::boolean AS read_only")
            .mapProperties(SessionStatus.class)
            .one()
            .blockOptional(PROBE_TIMEOUT)
            .orElseThrow();
    if (session.standby()) {
      throw new IllegalStateException(STANDBY);
    }
    if (!session.readOnly()) {
      return;
    }
    end(session);
    throw new IllegalStateException(SWITCHED);
  }

  /**
   * Ends a read-only session. A session keeps the setting that it began with, so only a new one
   * shows that the database is writable again.
   */
  private void end(SessionStatus session) {
    database
        .sql("SELECT pg_terminate_backend(:id)")
        .bind("id", session.id())
        .then()
        // The pool may run this on the session that it ends, which then cannot answer.
        .onErrorComplete()
        .block(PROBE_TIMEOUT);
  }
}
