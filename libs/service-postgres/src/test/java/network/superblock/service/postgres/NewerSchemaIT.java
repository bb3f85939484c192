package network.superblock.service.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.r2dbc.pool.ConnectionPool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import network.superblock.embedded.postgres.PostgresDatabase;
import network.superblock.protocol.StoredFormat;
import network.superblock.service.lifecycle.DependencyMonitor;
import network.superblock.service.lifecycle.Outage;
import network.superblock.service.lifecycle.ServiceStop;
import network.superblock.testkit.SharedPostgres;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.r2dbc.core.DatabaseClient;

/** A service starts on a schema that a later release has migrated. */
@Timeout(120)
class NewerSchemaIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String OWN_MIGRATIONS = "classpath:migration/repositories-test";

  private final PostgresDatabase database = SharedPostgres.databaseOf(NewerSchemaIT.class);
  private final CompletableFuture<Throwable> stopped = new CompletableFuture<>();

  @TempDir private Path later;

  @Test
  void runsOnASchemaThatWasOnlyAddedTo() throws IOException {
    migrateAsLaterRelease("V1_1__note.sql", "ALTER TABLE sample ADD note text");

    try (var service = start(Map.of())) {
      assertWorks(service);
    }
  }

  @Test
  void stopsOnANewerFormatAndLetsNoRequestReachIt() throws IOException {
    migrateAsLaterRelease("V2__no_slot.sql", "ALTER TABLE sample DROP slot");

    try (var service = start(Map.of())) {
      var opened = service.getBean(DependencyMonitor.class).opened().toCompletableFuture();
      await().atMost(TIMEOUT).until(() -> stopped.isDone() || opened.isDone());

      assertThat(opened).isNotDone();
      assertThat(stopped.join())
          .hasMessageContaining(
              "schema repositories_test was written by Superblock 9.1.0 in format version 2")
          .hasMessageContaining("reads up to format version 1");
      assertThatThrownBy(() -> deleteSamples(service)).matches(Outage::is);
      var pool = service.getBean(ConnectionPool.class).getMetrics().orElseThrow();
      await().atMost(TIMEOUT).until(() -> pool.acquiredSize() == 0);
    }
  }

  @Test
  void runsOnAFormatWhoseMigrationItShipsButDoesNotApply() throws IOException {
    Files.writeString(later.resolve("V2__no_slot.sql"), "ALTER TABLE sample DROP slot");
    var heldBack =
        Map.of(
            "spring.flyway.locations",
            OWN_MIGRATIONS + ",filesystem:" + later,
            "spring.flyway.target",
            "1");
    try (var service = start(heldBack)) {
      assertWorks(service);
      assertThat(service.getBean(Flyway.class).info().current().getInstalledBy())
          .isEqualTo(StoredFormat.RELEASE);
    }
    migrateAsLaterRelease("V2__no_slot.sql", "ALTER TABLE sample DROP slot");

    try (var service = start(heldBack)) {
      assertWorks(service);
    }
  }

  private void migrateAsLaterRelease(String file, String sql) throws IOException {
    Files.writeString(later.resolve(file), sql);
    Flyway.configure()
        .dataSource(database.jdbcUrl(), database.user(), database.password())
        .schemas("repositories_test")
        .locations(OWN_MIGRATIONS, "filesystem:" + later)
        .installedBy("9.1.0")
        .load()
        .migrate();
  }

  private void assertWorks(ConfigurableApplicationContext service) {
    assertThat(service.getBean(DependencyMonitor.class).opened()).succeedsWithin(TIMEOUT);
    deleteSamples(service);
    assertThat(stopped).isNotDone();
  }

  private static void deleteSamples(ConfigurableApplicationContext service) {
    service.getBean(DatabaseClient.class).sql("DELETE FROM sample").then().block(TIMEOUT);
  }

  private ConfigurableApplicationContext start(Map<String, String> more) {
    var settings = new HashMap<>(more);
    settings.put("superblock.postgres.url", database.url());
    settings.put("superblock.postgres.password", database.password());
    ServiceStop stop = (_, failure) -> stopped.complete(failure);
    return RepositoriesIT.start(
        settings,
        context ->
            context.registerBean(
                "recordedStop", ServiceStop.class, () -> stop, bean -> bean.setPrimary(true)));
  }
}
