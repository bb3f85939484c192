package network.superblock.cli.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.superblock.cli.Terminal;
import network.superblock.embedded.Port;
import network.superblock.embedded.kafka.KafkaCluster;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The doctor compares the topics' replication with a cluster of three brokers. */
@Timeout(400)
@Tag("acceptance")
class ReplicationIT {

  private static final Duration LIMIT = Duration.ofMinutes(1);

  @Test
  void theDoctorNamesEachTopicThatOneLostDiskCanDamage(@TempDir Path data) throws Exception {
    try (var cluster = new KafkaCluster(data, 3, Map.of(), Map.of());
        var admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
      await().atMost(LIMIT).until(() -> admin.describeCluster().nodes().get().size() == 3);

      create(admin, "sbcp.slot", 3, 2);
      create(admin, "of-another-program", 1, 1);
      awaitFinding(cluster, "ok   the topics have enough replicas");
      create(admin, "sbcp.vote", 3, 1);
      awaitFinding(cluster, "BAD  the topics need min.insync.replicas=2: sbcp.vote");
      create(admin, "sbcp.block", 1, 1);
      awaitFinding(cluster, "BAD  the topics need 3 replicas: sbcp.block");
    }
  }

  private static void create(Admin admin, String name, int replicas, int inSync) throws Exception {
    var topic = new NewTopic(name, 1, (short) replicas);
    admin
        .createTopics(List.of(topic.configs(Map.of("min.insync.replicas", "" + inSync))))
        .all()
        .get();
  }

  private static void awaitFinding(KafkaCluster cluster, String finding) {
    var kafka = "--kafka=" + cluster.bootstrapServers();
    var url = "--url=" + Port.findFree().http();
    await()
        .atMost(LIMIT)
        .untilAsserted(() ->
            assertThat(Terminal.run("doctor", "--verbose", kafka, url).out()).contains(finding));
  }
}
