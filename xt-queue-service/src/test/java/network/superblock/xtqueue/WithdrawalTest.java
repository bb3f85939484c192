package network.superblock.xtqueue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.testkit.TestNetwork.PATIENCE;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.WithdrawalSignature;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Withdraws xTs from a queue that checks API keys and forgets ended xTs after a second. */
@Timeout(240)
class WithdrawalTest {

  @AutoClose private final TestNetwork network = TestNetwork.start();
  @AutoClose private final HttpClient http = HttpClient.newHttpClient();

  @Test
  void needsASignerOrAnOperatorAndOutlastsRestartAndPruning(@TempDir Path folder) throws Exception {
    var keys = Files.writeString(folder.resolve("keys"), line("submit") + line("operate"));
    var service =
        new ManualRegistry()
            .queue(network, "queue")
            .set("superblock.security.keys-file", keys.toString())
            .set("superblock.security.public-submission", true)
            .set("superblock.queue.retention", "1s");
    var wallet = new Wallet(90);
    var lasting = wallet.xt(Duration.ofMinutes(30), A, B);
    var brief = new Wallet(91).xt(Duration.ofMinutes(1), A, B);
    try (var queue = service.start()) {
      var client = new QueueClient(queue);
      client.awaitReady();
      assertThat(client.submit(lasting).status()).isEqualTo(202);
      assertThat(client.submit(brief).status()).isEqualTo(202);

      assertThat(client.delete(brief.id()).status()).isEqualTo(401);
      assertThat(deleteAs("submit", client, brief.id())).isEqualTo(403);
      assertThat(deleteAs("operate", client, brief.id())).isEqualTo(200);
      var binding = Hash32.fromHex(client.xt(lasting.id()).get("bindingHash").asString());
      var body =
          "{\"signature\":\"" + WithdrawalSignature.sign(binding, wallet.key()).bytes() + "\"}";
      assertThat(client.postJson("/api/v1/xts/" + lasting.id() + "/withdrawal", body).status())
          .isEqualTo(200);
    }

    network.clock().advance(Duration.ofMinutes(5));
    try (var queue = service.start()) {
      var client = new QueueClient(queue);
      client.awaitReady();
      await().atMost(PATIENCE).until(() -> client.get("/api/v1/xts/" + brief.id()).status() == 404);

      assertThat(client.submit(lasting).type()).isEqualTo("withdrawn");
      assertThat(client.submit(brief).type()).isEqualTo("bad-deadline");
    }
  }

  /** The key of each role is the role's name. */
  private static String line(String role) throws Exception {
    var hash = MessageDigest.getInstance("SHA-256").digest(role.getBytes(UTF_8));
    return "%s %s sha256:%s\n".formatted(role, role, HexFormat.of().formatHex(hash));
  }

  private int deleteAs(String role, QueueClient client, XtId xt) throws Exception {
    var request =
        HttpRequest.newBuilder(client.base().resolve("/api/v1/xts/" + xt))
            .header("Authorization", "Bearer " + role);
    return http.send(request.DELETE().build(), BodyHandlers.discarding()).statusCode();
  }
}
