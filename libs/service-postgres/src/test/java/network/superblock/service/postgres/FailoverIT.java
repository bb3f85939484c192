package network.superblock.service.postgres;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import network.superblock.embedded.Port;
import network.superblock.embedded.TcpProxy;
import network.superblock.embedded.postgres.EmbeddedPostgres;
import network.superblock.embedded.postgres.PostgresOptions;
import network.superblock.service.lifecycle.DependencyMonitor;
import network.superblock.service.lifecycle.Outage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A service's pool meets what lies between it and a production server. */
@Timeout(120)
@Tag("acceptance")
class FailoverIT {

  private static final Duration PROMISED = Duration.ofSeconds(30);
  private static final String LOCK = "SELECT pg_advisory_xact_lock(7)";

  @AutoClose
  private static final EmbeddedPostgres PRIMARY =
      EmbeddedPostgres.start(PostgresOptions.temporary());

  @AutoClose private final TcpProxy line = TcpProxy.cutOffFrom(PRIMARY.port().number());

  FailoverIT() {
    line.heal();
  }

  @Test
  @Tag("nightly")
  void replacesUnresponsiveConnectionsWhateverTheyHeldButLetsASlowStatementRun() {
    try (var service = opened(line.port());
        var direct = opened(PRIMARY.port().number())) {
      var slow = sql(direct, "SELECT pg_sleep(18)").toFuture();
      fillPool(service);
      var inTransaction =
          sql(service, LOCK)
              .then(Mono.fromRunnable(line::blackhole))
              .then(sql(service, "SELECT 1"))
              .as(service.getBean(TransactionalOperator.class)::transactional)
              .toFuture();
      await().atMost(PROMISED).until(() -> !isTrue(direct, "SELECT pg_try_advisory_xact_lock(7)"));

      await()
          .atMost(PROMISED)
          .ignoreExceptions()
          .untilAsserted(() -> {
            sql(service, LOCK).block(Duration.ofSeconds(5));
            assertThat(inTransaction).isCompletedExceptionally();
            assertThat(troubleOf(service)).isEmpty();
            fillPool(service);
          });

      assertThat(inTransaction.exceptionNow()).matches(Outage::is);
      assertThat(slow).succeedsWithin(PROMISED);
    }
  }

  @Test
  @Tag("nightly")
  void migratesAlthoughItsFirstConnectionGoesUnresponsive() {
    var isFirst = new AtomicBoolean(true);
    line.holding(
        response ->
            new String(response, ISO_8859_1).contains("pg_is_in_recovery")
                && isFirst.getAndSet(false),
        () -> {
          try (var service = start(line.port())) {
            await().atMost(PROMISED).untilFalse(isFirst);
            await().atMost(PROMISED).until(() -> troubleOf(service).isEmpty());
          }
        });
  }

  @Test
  void keepsNoConnectionToAStandby(@TempDir Path folder) throws IOException {
    EmbeddedPostgres.start(PostgresOptions.keptIn(folder)).close();
    Files.createFile(folder.resolve("data/standby.signal"));
    try (var standby = EmbeddedPostgres.start(PostgresOptions.keptIn(folder));
        var service = opened(line.port())) {
      line.routeTo(standby.port().number());
      line.cut();
      line.heal();
      await().atMost(PROMISED).until(() -> troubleOf(service).contains("standby"));
      var advice = troubleOf(service);

      line.routeTo(PRIMARY.port().number());

      await().atMost(PROMISED).until(() -> troubleOf(service).isEmpty());
      assertThat(isTrue(service, "SELECT pg_is_in_recovery()")).isFalse();
      assertThat(advice).doesNotContain("promote");
    }
  }

  @Test
  void followsThePrimaryAmongSeveralHosts(@TempDir Path folder) throws IOException {
    EmbeddedPostgres.start(PostgresOptions.keptIn(folder)).close();
    Files.createFile(folder.resolve("data/standby.signal"));
    try (var standby = EmbeddedPostgres.start(PostgresOptions.keptIn(folder));
        var first = TcpProxy.to(standby.port())) {
      var url =
          "postgresql://127.0.0.1:%d,127.0.0.1:%d/postgres".formatted(first.port(), line.port());
      try (var service = RepositoriesIT.start(Map.of(PostgresSettings.URL, url), _ -> {})) {
        awaitPrimary(service);

        line.cut();
        await().atMost(PROMISED).until(() -> !troubleOf(service).isEmpty());
        first.routeTo(PRIMARY.port().number());
        awaitPrimary(service);

        // The first host now accepts connections, but never responds.
        first.cut();
        first.heal();
        first.partition();
        line.heal();
        awaitPrimary(service);
      }
    }
  }

  private static void awaitPrimary(ConfigurableApplicationContext service) {
    var isPrimary =
        service
            .getBean(DatabaseClient.class)
            .sql("SELECT NOT pg_is_in_recovery()")
            .mapValue(Boolean.class)
            .one();
    await()
        .atMost(PROMISED)
        .ignoreExceptions()
        .untilAsserted(() -> {
          assertThat(isPrimary.block(PROMISED)).isTrue();
          assertThat(ReadPool.run(isPrimary).blockLast(PROMISED)).isTrue();
          assertThat(troubleOf(service)).isEmpty();
        });
  }

  @Test
  void saysAtTheStartThatItDoesNotWorkBehindAPooler(@TempDir Path folder) throws IOException {
    var program = "/usr/sbin/pgbouncer";
    assumeTrue(Files.isExecutable(Path.of(program)), "pgbouncer is missing: see CONTRIBUTING.md");
    var port = Port.findFree().number();
    var settings =
        """
        [databases]
        postgres = host=127.0.0.1 port=%d user=postgres
        [pgbouncer]
        listen_addr = 127.0.0.1
        listen_port = %d
        unix_socket_dir =
        auth_type = any
        pool_mode = transaction
        """
                .formatted(PRIMARY.port().number(), port)
            + ("root".equals(System.getProperty("user.name")) ? "user = nobody\n" : "");
    var pooler =
        new ProcessBuilder(
                program,
                "-q",
                Files.writeString(folder.resolve("pgbouncer.ini"), settings).toString())
            .start();
    try (var service = start(port)) {
      await()
          .atMost(PROMISED)
          .untilAsserted(() -> assertThat(troubleOf(service)).contains("name Postgres itself"));
    } finally {
      pooler.destroyForcibly();
    }
  }

  private static void fillPool(ConfigurableApplicationContext service) {
    Flux.range(0, 8).flatMap(_ -> sql(service, "SELECT pg_sleep(0.3)")).blockLast(PROMISED);
  }

  private static Mono<Void> sql(ConfigurableApplicationContext service, String statement) {
    return service.getBean(DatabaseClient.class).sql(statement).then();
  }

  private static boolean isTrue(ConfigurableApplicationContext service, String query) {
    return Boolean.TRUE.equals(
        service
            .getBean(DatabaseClient.class)
            .sql(query)
            .mapValue(Boolean.class)
            .one()
            .block(PROMISED));
  }

  private static String troubleOf(ConfigurableApplicationContext service) {
    return service
        .getBean(DependencyMonitor.class)
        .health()
        .getDetails()
        .getOrDefault("reason", "")
        .toString();
  }

  private static ConfigurableApplicationContext opened(int port) {
    var service = start(port);
    await().atMost(PROMISED).untilAsserted(() -> assertThat(troubleOf(service)).isEmpty());
    return service;
  }

  private static ConfigurableApplicationContext start(int port) {
    var url = "postgresql://127.0.0.1:%d/postgres".formatted(port);
    return RepositoriesIT.start(Map.of(PostgresSettings.URL, url), _ -> {});
  }
}
