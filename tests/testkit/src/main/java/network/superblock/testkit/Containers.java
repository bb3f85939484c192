package network.superblock.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import network.superblock.embedded.Port;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.postgresql.PostgreSQLContainer;

/**
 * Starts the JVM's Kafka and Postgres with Testcontainers, from the images that docker-compose.yml
 * names. Testcontainers removes them when the JVM ends.
 */
final class Containers {

  /** Whether to use Testcontainers, not embedded servers. Set by the {@code containers} profile. */
  static final boolean ENABLED = Boolean.getBoolean("superblock.test.containers");

  private static final String COMPOSE_FILE = "docker-compose.yml";

  private Containers() {}

  /** Starts a broker and returns its bootstrap servers. */
  static String startKafka() {
    var kafka =
        new KafkaContainer(image("apache/kafka"))
            // Disable topic auto-creation, or an earlier test's client could recreate a deleted
            // one.
            .withEnv("KAFKA_AUTO_CREATE_TOPICS_ENABLE", "false")
            // Disable time-based retention, because records have the test clock's old timestamps.
            .withEnv("KAFKA_LOG_RETENTION_MS", "-1")
            .withStartupTimeout(TestNetwork.TIMEOUT);
    kafka.start();
    return kafka.getBootstrapServers();
  }

  /** Starts Postgres with trust authentication, like the embedded server, and returns its port. */
  static Port startPostgres() {
    var postgres =
        new PostgreSQLContainer(image("postgres"))
            .withUsername("postgres")
            .withPassword("postgres")
            .withDatabaseName("postgres")
            .withEnv("POSTGRES_HOST_AUTH_METHOD", "trust")
            .withStartupTimeout(TestNetwork.TIMEOUT);
    postgres.start();
    if (!Set.of("localhost", "127.0.0.1").contains(postgres.getHost())) {
      throw new IllegalStateException(
          "the tests need a Docker engine that publishes its ports on this machine, not on "
              + postgres.getHost());
    }
    return new Port(postgres.getMappedPort(PostgreSQLContainer.POSTGRESQL_PORT));
  }

  /** Returns the Docker image's name with the tag that docker-compose.yml pins. */
  private static String image(String repository) {
    var line = Pattern.compile("image: \"?(" + Pattern.quote(repository) + ":[^\\s\",]+)");
    try {
      var found = line.matcher(Files.readString(composeFile()));
      if (!found.find()) {
        throw new IllegalStateException(COMPOSE_FILE + " names no image " + repository);
      }
      return found.group(1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Finds docker-compose.yml by searching upwards from the module's directory. */
  private static Path composeFile() {
    for (var folder = Path.of("").toAbsolutePath(); folder != null; folder = folder.getParent()) {
      if (Files.exists(folder.resolve(COMPOSE_FILE))) {
        return folder.resolve(COMPOSE_FILE);
      }
    }
    throw new IllegalStateException("no " + COMPOSE_FILE + " above the working directory");
  }
}
