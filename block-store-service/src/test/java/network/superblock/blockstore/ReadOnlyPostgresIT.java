package network.superblock.blockstore;

import static network.superblock.blockstore.TestStore.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import network.superblock.embedded.postgres.EmbeddedPostgres;
import network.superblock.embedded.postgres.PostgresDatabase;
import network.superblock.embedded.postgres.PostgresOptions;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.testkit.PostgresAdmin;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** Postgres takes no writes for a while, in which a slot starts and a block comes. */
@Timeout(300)
@Tag("nightly")
class ReadOnlyPostgresIT {

  private final TestRollup rollup = new TestRollup(TestStore.A);

  @Test
  void appliesAndValidatesAfterwardsWhatCameMeanwhile() {
    try (var server = EmbeddedPostgres.start(PostgresOptions.temporary());
        var network = TestStore.afterAllBlocks(TestNetwork.start())) {
      var database = server.createDatabase("blocks");
      var store = new TestStore(network, rollup);
      var service = RunningService.of(store.replica("a").withDatabase(database).start());
      service.awaitReady();
      var log = log();

      setReadOnly(database, "on");
      service.awaitDown("postgres");
      eventually(() ->
          assertThat(service.health("readiness").reason())
              .contains("default_transaction_read_only"));
      store.publisher.open();
      var block = rollup.moveOn("meanwhile");
      store.submit(block);
      awaitAttempt(log);

      setReadOnly(database, "off");
      service.awaitReady();
      assertThat(store.verdicts.on(block)).isInstanceOf(Accepted.class);
      assertThat(service.client().blocks().get(TestStore.A, "latest").hash())
          .isEqualTo(block.hash());
    }
  }

  /** The store has met the refusal. */
  private static void awaitAttempt(List<ILoggingEvent> log) {
    await()
        .atMost(TestNetwork.TIMEOUT)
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
