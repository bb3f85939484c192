package network.superblock.bench.scale;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.superblock.contracts.PublisherRole;
import network.superblock.embedded.postgres.PostgresDatabase;
import org.apache.kafka.clients.admin.Admin;

/**
 * A snapshot of the publisher's cumulative resource usage.
 *
 * @param processorMillis CPU time by process name; Postgres includes its running child processes
 * @param topicBytes the size of each topic's log
 * @param databaseBytes tables and indexes, without the write-ahead log
 * @param validationSeconds the busy time of the block store's validation loop, including its writes
 */
record ResourceUse(
    Instant at,
    SortedMap<String, Long> processorMillis,
    SortedMap<String, Long> topicBytes,
    long databaseBytes,
    double validationSeconds) {

  static ResourceUse of(PublisherProcesses publisher, Admin kafka)
      throws IOException, SQLException {
    var at = Instant.now();
    var millis = new TreeMap<String, Long>();
    publisher.byName().forEach((name, process) -> millis.put(name, processorMillis(name, process)));
    return new ResourceUse(
        at,
        millis,
        topicBytes(kafka),
        databaseBytes(publisher.database()),
        validationSeconds(publisher.http(PublisherRole.BLOCK_STORE_SERVICE)));
  }

  private static long processorMillis(String name, ProcessHandle process) {
    if (!process.isAlive()) {
      throw new IllegalStateException(name + " has ended");
    }
    return Stream.concat(Stream.of(process), process.descendants())
        .mapToLong(each -> each.info().totalCpuDuration().orElse(Duration.ZERO).toMillis())
        .sum();
  }

  private static SortedMap<String, Long> topicBytes(Admin kafka) {
    var response = kafka.describeLogDirs(List.of(1)).allDescriptions().toCompletionStage();
    var bytes = new TreeMap<String, Long>();
    response.toCompletableFuture().join().values().stream()
        .flatMap(broker -> broker.values().stream())
        .flatMap(directory -> directory.replicaInfos().entrySet().stream())
        .forEach(log -> bytes.merge(log.getKey().topic(), log.getValue().size(), Long::sum));
    return bytes;
  }

  private static long databaseBytes(PostgresDatabase database) throws SQLException {
    try (var connection =
            DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
        var statement = connection.createStatement();
        var row = statement.executeQuery("SELECT pg_database_size(current_database())")) {
      row.next();
      return row.getLong(1);
    }
  }

  private static double validationSeconds(URI blockStore) throws IOException {
    try (var metrics = blockStore.resolve("/actuator/prometheus").toURL().openStream()) {
      return new String(metrics.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> line.startsWith("superblock_inbox_step_seconds_sum"))
          .filter(line -> line.contains("inbox=\"blocks\""))
          .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
          .findFirst()
          .orElseThrow(() -> new IllegalStateException("the block store does not time its loop"));
    }
  }
}
