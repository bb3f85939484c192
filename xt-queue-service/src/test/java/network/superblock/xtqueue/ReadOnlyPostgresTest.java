package network.superblock.xtqueue;

import static network.superblock.testkit.RunningService.assertUnavailable;
import static network.superblock.testkit.TestNetwork.PATIENCE;
import static network.superblock.xtqueue.QueueClient.onceAvailable;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.superblock.embedded.postgres.EmbeddedPostgres;
import network.superblock.embedded.postgres.PostgresOptions;
import network.superblock.testkit.PostgresAdmin;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Postgres answers every question and takes no writes. */
@Tag("acceptance")
@Timeout(240)
class ReadOnlyPostgresTest {

  @TempDir Path directory;

  /** It comes back as a standby. */
  @Test
  void takesNothingUntilItIsPromoted() throws IOException {
    var server = EmbeddedPostgres.start(PostgresOptions.keptIn(directory));
    var again = PostgresOptions.keptIn(directory).on(server.port());
    var database = server.createDatabase("queue");
    var admin = new PostgresAdmin(database);
    var data = admin.dataDirectory();
    try (var network = TestNetwork.start();
        var queue = new ManualRegistry().queue(network, "queue").withDatabase(database).start()) {
      var client = new QueueClient(queue);
      client.awaitReady();
      assertThat(client.submit(new Wallet(70).xt(A, B)).status()).isEqualTo(202);

      server.close();
      Files.createFile(data.resolve("standby.signal"));
      server = EmbeddedPostgres.start(again);
      client.service().awaitAway("postgres");
      var refused = new Wallet(71).xt(A, B);
      assertUnavailable(client.submit(refused).response());
      awaitReason(client, "a standby");

      admin.inside("SELECT pg_promote()");
      client.awaitReady();
      assertThat(client.get("/api/v1/xts/" + refused.id()).status()).isEqualTo(404);
      assertThat(client.submit(refused).status()).isEqualTo(202);
    } finally {
      server.close();
    }
  }

  @Test
  void takesNothingWhileItsDatabaseIsSetToReadOnly() {
    try (var network = TestNetwork.start();
        var queue = new ManualRegistry().queue(network, "queue").start()) {
      var admin = new PostgresAdmin(network.database());
      var client = new QueueClient(queue);
      client.awaitReady();
      var kept = new Wallet(72).xt(A, B);
      assertThat(client.submit(kept).status()).isEqualTo(202);

      admin.takeNoWrites();
      client.service().awaitAway("postgres");
      awaitReason(client, "default_transaction_read_only");
      var refused = new Wallet(73).xt(A, B);
      assertUnavailable(client.submit(refused).response());

      admin.takeWrites();
      client.awaitReady();
      // Its sessions are replaced one by one: until then some answers are that it is unavailable.
      assertThat(onceAvailable(() -> client.get("/api/v1/xts/" + kept.id())).status())
          .isEqualTo(200);
      assertThat(onceAvailable(() -> client.get("/api/v1/xts/" + refused.id())).status())
          .isEqualTo(404);
      assertThat(onceAvailable(() -> client.submit(refused)).status()).isEqualTo(202);
    }
  }

  private static void awaitReason(QueueClient client, String reason) {
    await()
        .atMost(PATIENCE)
        .until(() -> client.text("/actuator/health/readiness").contains(reason));
  }
}
