package network.superblock.xtqueue;

import static network.superblock.testkit.RunningService.assertUnavailable;
import static network.superblock.xtqueue.QueueClient.onceAvailable;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.concurrent.CopyOnWriteArrayList;
import network.superblock.protocol.message.XtRequest;
import network.superblock.testkit.SharedPostgres;
import network.superblock.testkit.SmallDatabase;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** The disk of Postgres is full: nothing is taken that is not durable, and it is said. */
@Tag("acceptance")
@Timeout(240)
class FullDiskTest {

  @Test
  void refusesUntilThereIsRoomAgain() {
    try (var small = SmallDatabase.beside(SharedPostgres.databaseOf(FullDiskTest.class));
        var network = TestNetwork.start();
        var queue =
            new ManualRegistry().queue(network, "queue").withDatabase(small.database()).start()) {
      var client = new QueueClient(queue);
      client.awaitReady();
      small.fill();
      var log = log();
      var refused = untilRefused(client);

      assertThat(log.list)
          .as("the log names the cause")
          .anySatisfy(
              event -> assertThat(event.getFormattedMessage()).contains("No space left on device"));
      small.empty();
      assertThat(onceAvailable(() -> client.submit(refused)).status()).isEqualTo(202);
      client.awaitReady();
    }
  }

  private static ListAppender<ILoggingEvent> log() {
    var lines = new ListAppender<ILoggingEvent>();
    lines.list = new CopyOnWriteArrayList<>();
    lines.start();
    ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).addAppender(lines);
    return lines;
  }

  /** What still fits into pages that are there is taken. */
  private static XtRequest untilRefused(QueueClient client) {
    for (var wallet = 1_000; ; wallet++) {
      var xt = new Wallet(wallet).xt(A, B);
      var answer = client.submit(xt);
      if (answer.status() == 202) {
        continue;
      }
      assertUnavailable(answer.response());
      return xt;
    }
  }
}
