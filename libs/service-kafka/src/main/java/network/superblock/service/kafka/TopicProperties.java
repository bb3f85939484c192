package network.superblock.service.kafka;

import jakarta.validation.constraints.Positive;
import java.time.Duration;
import java.util.Map;
import network.superblock.messages.Topic;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;
import org.springframework.validation.annotation.Validated;

/**
 * The topics as they are created where they are missing. Where the brokers are, and how to log in,
 * is Spring Boot's own {@code spring.kafka.*}.
 *
 * @param create whether missing topics are created; false where the operator does it
 * @param replicationFactor 1 is for trials only
 * @param minInsyncReplicas how many replicas have a record before it is acknowledged
 * @param partitions by topic name, where it is not the default; a total order keeps its one
 * @param retention of every topic but the slot topic; must reach beyond L1 finality
 * @param slotRetention how much of the slot topic is kept, however old it is: the publisher's log
 *     must hold the last slot's end, also after a month without slots. Must reach beyond L1
 *     finality too
 * @param deadLetterRetention how long the operator has to look into dead letters
 */
@Validated
@ConfigurationProperties("superblock.kafka")
public record TopicProperties(
    @DefaultValue("true") boolean create,
    @DefaultValue("1") short replicationFactor,
    @DefaultValue("1") @Positive int minInsyncReplicas,
    @DefaultValue Map<String, Integer> partitions,
    @DefaultValue("7d") Duration retention,
    @DefaultValue("16GB") DataSize slotRetention,
    @DefaultValue("30d") Duration deadLetterRetention) {

  public TopicProperties {

    if (minInsyncReplicas > replicationFactor) {
      throw new IllegalArgumentException(
          "min in-sync replicas must lie between 1 and the replication factor");
    }
    if (slotRetention.toBytes() < 1) {
      throw new IllegalArgumentException("the slot topic's retention must be positive");
    }
    partitions = Map.copyOf(partitions);
    partitions.forEach(TopicProperties::check);
  }

  int partitionsOf(Topic topic) {
    return partitions.getOrDefault(topic.topicName(), topic.defaultPartitions());
  }

  private static void check(String name, int count) {
    var topic =
        Topic.named(name)
            .orElseThrow(() -> new IllegalArgumentException("no topic is named " + name));
    if (count < 1) {
      throw new IllegalArgumentException(name + " needs a partition");
    }
    if (topic.isTotalOrder() && count != 1) {
      throw new IllegalArgumentException(name + " is one total order: it has one partition");
    }
  }
}
