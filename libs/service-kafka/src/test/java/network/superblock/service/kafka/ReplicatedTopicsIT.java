package network.superblock.service.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.superblock.embedded.kafka.KafkaCluster;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;

/** A service with default settings creates the topics on a cluster of three brokers. */
@Timeout(400)
@Tag("acceptance")
class ReplicatedTopicsIT {

  private static final Duration LIMIT = Duration.ofMinutes(2);

  @Test
  void eachTopicGetsThreeReplicasEvenWhileABrokerIsDown(@TempDir Path data) throws Exception {
    try (var cluster = new KafkaCluster(data, 3, Map.of(), Map.of());
        var admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
      await().atMost(LIMIT).until(() -> admin.describeCluster().nodes().get().size() == 3);
      var down = cluster.brokers().getLast();
      down.stop();
      await().atMost(LIMIT).until(() -> admin.describeCluster().nodes().get().size() == 2);

      var defaults = new Binder().bindOrCreate("superblock.kafka", TopicProperties.class);
      var settings =
          new ClientSettings(
              new KafkaProperties(),
              () -> List.of(cluster.bootstrapServers().split(",")),
              new Sender.Publisher(Role.SLOT_SERVICE, "a"));
      try (var broker = new KafkaBroker(settings, defaults, 1)) {
        await().atMost(LIMIT).ignoreExceptions().untilAsserted(broker::open);
      } finally {
        down.start();
      }

      await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> assertReplicated(admin));
    }
  }

  private static void assertReplicated(Admin admin) throws Exception {
    var names = admin.listTopics().names().get();
    assertThat(admin.describeTopics(names).allTopicNames().get().values())
        .hasSize(2 * Topic.values().length)
        .allMatch(topic -> topic.partitions().getFirst().replicas().size() == 3);
    var topics = names.stream().map(it -> new ConfigResource(ConfigResource.Type.TOPIC, it));
    assertThat(admin.describeConfigs(topics.toList()).all().get().values())
        .map(config -> config.get("min.insync.replicas").value())
        .containsOnly("2");
  }
}
