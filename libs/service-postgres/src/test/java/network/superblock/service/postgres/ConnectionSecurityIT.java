package network.superblock.service.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.r2dbc.pool.ConnectionPool;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.SSLException;
import network.superblock.embedded.postgres.EmbeddedPostgres;
import network.superblock.embedded.postgres.PostgresOptions;
import network.superblock.service.lifecycle.DependencyMonitor;
import network.superblock.service.lifecycle.Failures;
import network.superblock.testkit.PostgresAdmin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.r2dbc.core.DatabaseClient;

/** Both drivers connect to a Postgres that has a certificate for localhost and checks passwords. */
@Timeout(120)
@Tag("acceptance")
class ConnectionSecurityIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String USES_TLS = "SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()";

  private static EmbeddedPostgres server;
  private static Path certificates;

  private final PrintStream out = System.out;
  private final PrintStream err = System.err;
  private final ByteArrayOutputStream log = new ByteArrayOutputStream();

  @BeforeAll
  static void startServer(@TempDir Path folder) {
    try (var plain = EmbeddedPostgres.start(PostgresOptions.keptIn(folder))) {
      var create = "openssl req -x509 -newkey rsa:2048 -nodes";
      new PostgresAdmin(plain.database("postgres"))
          .inside(
              run(create + " -subj /CN=ca -keyout ca.key -out ca.crt"),
              run(create + " -subj /CN=other -keyout other.key -out other.crt"),
              run(
                  create
                      + " -subj /CN=localhost -addext subjectAltName=DNS:localhost"
                      + " -CA ca.crt -CAkey ca.key -keyout server.key -out server.crt"),
              run(
                  "(echo host all app 127.0.0.1/32 scram-sha-256; cat pg_hba.conf) > hba && mv hba pg_hba.conf"),
              "CREATE ROLE app SUPERUSER LOGIN PASSWORD 'SECRET@1'",
              "ALTER SYSTEM SET ssl = on");
    }
    server = EmbeddedPostgres.start(PostgresOptions.keptIn(folder));
    certificates = folder.resolve("data");
  }

  private static String run(String command) {
    return "COPY (SELECT WHERE false) TO PROGRAM '" + command + "'";
  }

  @AfterAll
  static void stopServer() {
    server.close();
  }

  @BeforeEach
  void captureTheLog() {
    System.setOut(new PrintStream(log, true, UTF_8));
    System.setErr(System.out);
  }

  @AfterEach
  void theLogHasNoPassword() {
    System.setOut(out);
    System.setErr(err);
    assertThat(log.toString(UTF_8)).doesNotContain("SECRET");
  }

  @ParameterizedTest
  @CsvSource({
    "app:SECRET%401@localhost:PORT/postgres?sslmode=verify-full&sslrootcert=FOLDER/ca.crt, true",
    "127.0.0.1:PORT/postgres?user=app&password=SECRET%401, true",
    "127.0.0.1:PORT/postgres?sslmode=disable, false"
  })
  void connectsAsTheUrlSays(String url, boolean usesTls) {
    try (var service = start(url)) {
      assertThat(firstFault(service)).isEmpty();

      var client = service.getBean(DatabaseClient.class);
      assertThat(client.sql(USES_TLS).mapValue(Boolean.class).one().block(TIMEOUT))
          .isEqualTo(usesTls);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "localhost:PORT/postgres?sslmode=verify-full&sslrootcert=FOLDER/other.crt, certification path",
    "127.0.0.1:PORT/postgres?sslMode=verify-full&sslRootCert=FOLDER/ca.crt, could not be verified"
  })
  void neitherDriverAcceptsTheCertificateOfAnotherAuthorityOrHost(String url, String reason) {
    try (var service = start(url)) {
      assertThat(firstFault(service)).contains(reason);

      var unpooled = DatabaseClient.create(service.getBean(ConnectionPool.class).unwrap());
      assertThatThrownBy(() -> unpooled.sql(USES_TLS).then().block(TIMEOUT))
          .satisfiesAnyOf(
              failure -> assertThat(Failures.find(failure, SSLException.class)).isPresent(),
              failure -> assertThat(failure).hasStackTraceContaining("could not be verified"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "app:WRONG-SECRET@127.0.0.1:PORT/postgres",
        "127.0.0.1:PORT/postgres?user=app&password=WRONG-SECRET"
      })
  void reportsAWrongPasswordWithoutShowingIt(String url) {
    try (var service = start(url)) {
      assertThat(firstFault(service))
          .contains("password authentication failed")
          .doesNotContain("SECRET");
      await().atMost(TIMEOUT).until(() -> log.toString(UTF_8).contains("authentication failed"));
    }
  }

  @Test
  void namesAMissingCaFileAtTheStart() {
    var url = "app:SECRET@localhost:PORT/postgres?sslmode=verify-full&sslrootcert=FOLDER/none.crt";

    assertThatThrownBy(() -> start(url).close())
        .hasMessageContaining("cannot read " + certificates.resolve("none.crt"));
  }

  /** Returns the health report's reason after the first attempt to migrate; empty if it worked. */
  private static String firstFault(ConfigurableApplicationContext service) {
    var monitor = service.getBean(DependencyMonitor.class);
    return await()
        .atMost(TIMEOUT)
        .until(
            () -> monitor.health().getDetails().getOrDefault("reason", "").toString(),
            reason -> !reason.equals("not tried yet"));
  }

  private static ConfigurableApplicationContext start(String url) {
    var filled =
        url.replace("PORT", "" + server.port().number()).replace("FOLDER", certificates.toString());
    return RepositoriesIT.start(Map.of(PostgresSettings.URL, "postgresql://" + filled), _ -> {});
  }
}
