package network.superblock.xtqueue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.protocol.queue.StatusName.CANCELLED;
import static network.superblock.testkit.ProblemAssertions.assertRefused;
import static network.superblock.testkit.ProblemAssertions.ifFound;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static network.superblock.xtqueue.QueueAssertions.assertQueued;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import network.superblock.api.xt.SignedCancellation;
import network.superblock.protocol.binding.CancellationSignature;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Cancels xTs from a queue that checks API keys and forgets ended xTs after a second. */
@Timeout(240)
@Tag("acceptance")
class CancellationIT {

  @AutoClose private final TestNetwork network = TestNetwork.start();

  @Test
  void needsASignerOrAnOperatorAndOutlastsRestartAndPruning(@TempDir Path folder) throws Exception {
    var keys = Files.writeString(folder.resolve("keys"), line("submit") + line("operate"));
    var builder =
        new ManualRegistry()
            .queue(network, "queue")
            .set("superblock.security.keys-file", keys.toString())
            .set("superblock.security.public-submission", true)
            .set("superblock.queue.retention", "1s");
    var wallet = new Wallet(90);
    var lasting = wallet.xt(Duration.ofMinutes(30), A, B);
    var brief = new Wallet(91).xt(Duration.ofMinutes(1), A, B);
    try (var queue = builder.start()) {
      var service = RunningService.of(queue);
      var client = service.client();
      service.awaitReady();
      assertQueued(client, lasting);
      assertQueued(client, brief);

      assertRefused(() -> client.xts().cancelAsOperator(brief.id()), 401, "unauthorized");
      var submitter = client.withApiKey("submit").xts();
      assertRefused(() -> submitter.cancelAsOperator(brief.id()), 403, "forbidden");
      var operator = client.withApiKey("operate").xts();
      assertThat(operator.cancelAsOperator(brief.id()).status()).isEqualTo(CANCELLED);
      var binding = client.xts().get(lasting.id()).bindingHash();
      var signature =
          new SignedCancellation(CancellationSignature.sign(binding, wallet.key()).bytes());
      assertThat(client.xts().cancel(lasting.id(), signature).status()).isEqualTo(CANCELLED);
    }

    network.clock().advance(Duration.ofMinutes(5));
    try (var queue = builder.start()) {
      var service = RunningService.of(queue);
      var client = service.client();
      service.awaitReady();
      await().atMost(TIMEOUT).until(() -> ifFound(() -> client.xts().get(brief.id())).isEmpty());

      assertThat(QueueAssertions.assertKnown(client, lasting).status()).isEqualTo(CANCELLED);
      assertRefused(() -> client.submit(brief), 422, "bad-deadline");
    }
  }

  /** The key of each role is the role's name. */
  private static String line(String role) throws Exception {
    var hash = MessageDigest.getInstance("SHA-256").digest(role.getBytes(UTF_8));
    return "%s %s sha256:%s\n".formatted(role, role, HexFormat.of().formatHex(hash));
  }
}
