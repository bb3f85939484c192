package network.superblock.blockstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import network.superblock.embedded.postgres.EmbeddedPostgres;
import network.superblock.embedded.postgres.PostgresDatabase;
import network.superblock.embedded.postgres.PostgresOptions;
import network.superblock.messages.Topic;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.testkit.PostgresAdmin;
import network.superblock.testkit.RunningService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** Postgres takes no writes for a while, in which a slot starts and a block comes. */
@Timeout(180)
class ReadOnlyPostgresTest {

  private static final Duration LONG = Duration.ofSeconds(60);
  private final TestRollup rollup = new TestRollup(11111);
  private static final String BLOCKS = "/api/v1/chains/11111/blocks/";

  @Test
  void foldsAndJudgesAfterwardsWhatCameMeanwhile() {
    try (var server = EmbeddedPostgres.start(PostgresOptions.temporary());
        var network = new TestNetwork(rollup)) {
      var database = server.createDatabase("blocks");
      var context = network.store("a", database, Map.of());
      var service =
          RunningService.on(context.getEnvironment().getRequiredProperty("local.server.port"));
      service.awaitReady();
      var publisher = network.publisher(rollup);
      var log = log();

      setReadOnly(database, "on");
      service.awaitAway("postgres");
      await()
          .atMost(LONG)
          .untilAsserted(() ->
              assertThat(service.get("/actuator/health/readiness").body())
                  .contains("default_transaction_read_only"));
      publisher.open();
      var block = rollup.moveOn("meanwhile");
      network.sequencerOf(rollup).write(Topic.BLOCK, block);
      awaitAttempt(log);

      setReadOnly(database, "off");
      service.awaitReady();
      var verdict = network.verdicts().on(block);
      assertThat(verdict).isInstanceOf(Accepted.class);
      await()
          .atMost(LONG)
          .until(() -> service.get(BLOCKS + "latest").body().contains(block.hash().toString()));
    }
  }

  /** The store has met the refusal. */
  private static void awaitAttempt(List<ILoggingEvent> log) {
    await()
        .atMost(LONG)
        .until(() ->
            log.stream()
                .map(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> line.contains("in a read-only transaction")));
  }

  private static List<ILoggingEvent> log() {
    var lines = new ListAppender<ILoggingEvent>();
    lines.list = new CopyOnWriteArrayList<>();
    lines.start();
    ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).addAppender(lines);
    return lines.list;
  }

  /** For the whole server, so that the sessions that are open know it at once. */
  private static void setReadOnly(PostgresDatabase database, String value) {
    new PostgresAdmin(database)
        .onServer(
            "ALTER SYSTEM SET default_transaction_read_only = " + value, "SELECT pg_reload_conf()");
  }
}
