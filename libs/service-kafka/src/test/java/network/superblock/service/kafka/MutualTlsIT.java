package network.superblock.service.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.superblock.embedded.Port;
import network.superblock.embedded.kafka.EmbeddedKafka;
import network.superblock.embedded.kafka.KafkaOptions;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.service.lifecycle.Failures;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;

/** Brokers and services that show each other certificates, as the chart sets them up. */
@Timeout(180)
@Tag("acceptance")
class MutualTlsIT {

  private static final String NOW = "-1H";
  private static final String LAST_WEEK = "-7d";

  @TempDir Path directory;

  @Test
  void aServiceComesInWithItsCertificateAlone() throws Exception {
    var authority = new TestAuthority(directory);
    var port = Port.findFree();
    try (var _ = start(port, authority.certified("broker", NOW))) {
      awaitReason(port, authority.certified("slot-service", NOW), "none");
      var stranger = new TestAuthority(directory.resolve("other")).certified("slot-service", NOW);
      stranger.putAll(authority.trust());
      awaitReason(port, stranger, "check ca.crt, tls.crt and tls.key in the Kafka Secret");
    }
  }

  @Test
  void anExpiredCertificateIsCalledSo() throws Exception {
    var authority = new TestAuthority(directory);
    var port = Port.findFree();
    try (var _ = start(port, authority.certified("broker", LAST_WEEK))) {
      var service = authority.certified("slot-service", NOW);
      awaitReason(port, service, "the certificate has expired: renew it");
    }
  }

  /** It speaks with itself on a listener of its own. */
  private static EmbeddedKafka start(Port port, Map<String, String> certificate) {
    var local = Port.findFree().number();
    var controller = Port.findFree().number();
    var here = "CLIENTS://127.0.0.1:" + port.number() + ",LOCAL://127.0.0.1:" + local;
    var settings = new HashMap<>(certificate);
    settings.put("ssl.client.auth", "required");
    settings.put("listeners", here + ",CONTROLLER://127.0.0.1:" + controller);
    settings.put("advertised.listeners", here);
    settings.put(
        "listener.security.protocol.map", "CLIENTS:SSL,LOCAL:PLAINTEXT,CONTROLLER:PLAINTEXT");
    settings.put("inter.broker.listener.name", "LOCAL");
    settings.put("controller.quorum.voters", "1@127.0.0.1:" + controller);
    return EmbeddedKafka.start(KafkaOptions.temporary().on(port).with(settings));
  }

  /** A busy broker may take longer to respond than a service waits at a time. */
  private static void awaitReason(Port port, Map<String, String> login, String reason) {
    await()
        .atMost(Duration.ofSeconds(60))
        .untilAsserted(() -> assertThat(reasonAt(port, login)).contains(reason));
  }

  private static String reasonAt(Port port, Map<String, String> login) {
    var properties = new KafkaProperties();
    properties.getProperties().putAll(login);
    properties.getProperties().put("security.protocol", "SSL");
    var sender = new Sender.Sequencer(new ChainId(77777));
    var settings =
        new ClientSettings(properties, () -> List.of("127.0.0.1:" + port.number()), sender);
    try (var broker = new KafkaBroker(settings, ClientFactory.TOPICS, Topic.DEFAULT_PARTITIONS)) {
      broker.open();
      broker.probe();
      return "none";
    } catch (Exception e) {
      return Failures.describe(e);
    }
  }
}
