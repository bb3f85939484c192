package network.superblock.cli.kafka;

import static network.superblock.cli.kafka.Broker.await;

import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;

/** Recreates a single-partition topic, so that it is empty and starts at offset 0. */
record TopicRenewal(Admin admin, TopicPartition partition) implements AutoCloseable {

  /** Retries creating a topic while the brokers are still deleting the old one of that name. */
  private static final RetryConfig UNTIL_DELETED =
      RetryConfig.custom()
          .maxAttempts(150)
          .waitDuration(Duration.ofMillis(200))
          .retryOnException(e -> e.getCause() instanceof TopicExistsException)
          .build();

  static TopicRenewal of(Broker broker, TopicPartition partition) {
    return new TopicRenewal(Admin.create(broker.settings(Map.of())), partition);
  }

  /** Deletes the Kafka topic and recreates it empty, with the same settings. */
  void recreate() throws IOException {
    var name = partition.topic();
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
    var settings = new HashMap<String, String>();
    for (var config : await(admin.describeConfigs(List.of(resource)).all()).values()) {
      for (var entry : config.entries()) {
        if (entry.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG) {
          settings.put(entry.name(), entry.value());
        }
      }
    }
    var replicas = (short) 1;
    for (var old : await(admin.describeTopics(List.of(name)).allTopicNames()).values()) {
      replicas = (short) old.partitions().getFirst().replicas().size();
    }
    await(admin.deleteTopics(List.of(name)).all());
    var topic = new NewTopic(name, 1, replicas).configs(settings);
    try {
      Retry.of(name, UNTIL_DELETED)
          .executeCallable(() -> await(admin.createTopics(List.of(topic)).all()));
    } catch (Exception e) {
      throw e instanceof IOException failure ? failure : new IOException(e);
    }
  }

  void deleteRecordsBefore(long offset) throws IOException {
    if (offset > 0) {
      await(admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(offset))).all());
    }
  }

  @Override
  public void close() {
    admin.close();
  }
}
