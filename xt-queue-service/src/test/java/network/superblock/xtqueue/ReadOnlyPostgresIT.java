package network.superblock.xtqueue;

import static network.superblock.testkit.ProblemAssertions.assertRefused;
import static network.superblock.testkit.ProblemAssertions.assertUnavailable;
import static network.superblock.testkit.ProblemAssertions.ifFound;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static network.superblock.xtqueue.QueueAssertions.assertQueued;
import static network.superblock.xtqueue.QueueAssertions.onceAvailable;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.superblock.api.xt.XtSubmission;
import network.superblock.embedded.postgres.EmbeddedPostgres;
import network.superblock.embedded.postgres.PostgresOptions;
import network.superblock.testkit.PostgresAdmin;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Postgres serves every query and takes no writes. */
@Timeout(240)
@Tag("nightly")
class ReadOnlyPostgresIT {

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
      var service = RunningService.of(queue);
      var client = service.client();
      service.awaitReady();
      assertQueued(client, new Wallet(70).xt(A, B));

      server.close();
      Files.createFile(data.resolve("standby.signal"));
      server = EmbeddedPostgres.start(again);
      service.awaitDown("postgres");
      var refused = new Wallet(71).xt(A, B);
      assertUnavailable(service.raw().post("/api/v1/xts", XtSubmission.of(refused)));
      awaitReason(service, "a standby");

      admin.inside("SELECT pg_promote()");
      service.awaitReady();
      assertRefused(() -> client.xts().get(refused.id()), 404, "not-found");
      assertQueued(client, refused);
    } finally {
      server.close();
    }
  }

  @Test
  void takesNothingWhileItsDatabaseIsSetToReadOnly() {
    try (var network = TestNetwork.start();
        var queue = new ManualRegistry().queue(network, "queue").start()) {
      var admin = new PostgresAdmin(network.database());
      var service = RunningService.of(queue);
      var client = service.client();
      service.awaitReady();
      var kept = new Wallet(72).xt(A, B);
      assertQueued(client, kept);

      admin.makeReadOnly();
      service.awaitDown("postgres");
      awaitReason(service, "default_transaction_read_only");
      var refused = new Wallet(73).xt(A, B);
      assertUnavailable(service.raw().post("/api/v1/xts", XtSubmission.of(refused)));

      admin.makeWritable();
      service.awaitReady();
      // Its sessions are replaced one by one: until then some responses are that it is unavailable.
      assertThat(onceAvailable(() -> client.xts().get(kept.id())).xtId()).isEqualTo(kept.id());
      assertThat(onceAvailable(() -> ifFound(() -> client.xts().get(refused.id())))).isEmpty();
      onceAvailable(() -> assertQueued(client, refused));
    }
  }

  private static void awaitReason(RunningService service, String reason) {
    await().atMost(TIMEOUT).until(() -> service.health("readiness").reason().contains(reason));
  }
}
