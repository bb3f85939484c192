package network.superblock.cli.replay;

import static network.superblock.cli.topic.Broker.await;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.superblock.cli.topic.Broker;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;

/** Empties a topic of one partition, which then begins again at offset 0. */
record TopicRenewal(Admin admin, TopicPartition partition) implements AutoCloseable {

  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final int TRIES = 150;

  static TopicRenewal of(Broker broker, TopicPartition partition) {
    return new TopicRenewal(Admin.create(broker.settings(Map.of())), partition);
  }

  /** Deletes the topic and creates it with the settings that it had. */
  void makeAnew() throws IOException {
    var name = partition.topic();
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
    var settings = new HashMap<String, String>();
    for (var config : await(admin.describeConfigs(List.of(resource)).all()).values())
      for (var entry : config.entries())
        if (entry.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG)
          settings.put(entry.name(), entry.value());
    var replicas = (short) 1;
    for (var old : await(admin.describeTopics(List.of(name)).allTopicNames()).values())
      replicas = (short) old.partitions().getFirst().replicas().size();
    await(admin.deleteTopics(List.of(name)).all());
    create(new NewTopic(name, 1, replicas).configs(settings));
  }

  /** The brokers take a moment to delete a topic. */
  private void create(NewTopic topic) throws IOException {
    for (var tries = 1; ; tries++) {
      try {
        await(admin.createTopics(List.of(topic)).all());
        return;
      } catch (IOException e) {
        if (!(e.getCause() instanceof TopicExistsException) || tries == TRIES) throw e;
      }
      try {
        Thread.sleep(PAUSE);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException(e);
      }
    }
  }

  void forgetBefore(long offset) throws IOException {
    if (offset > 0)
      await(admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(offset))).all());
  }

  @Override
  public void close() {
    admin.close();
  }
}
