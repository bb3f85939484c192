package network.superblock.service.kafka;

import static java.util.Objects.requireNonNullElse;

import jakarta.validation.constraints.Positive;
import java.time.Duration;
import network.superblock.messages.Topic;
import network.superblock.messages.TopicLayout;
import network.superblock.service.settings.RetentionPeriod;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;
import org.springframework.validation.annotation.Validated;

/**
 * Settings for creating missing topics. Broker addresses and credentials are in Spring Boot's
 * {@code spring.kafka.*}.
 *
 * @param create whether missing topics are created; false where the operator does it
 * @param replicationFactor the number of replicas of each partition; by default 3, or the number of
 *     brokers if there are fewer
 * @param minInsyncReplicas how many replicas have a record before it is acknowledged; by default
 *     one fewer than the replication factor, and at least 1
 * @param retention how long all topics but the slot topic keep records; must exceed L1's time to
 *     finality
 * @param slotRetention how many bytes the slot topic keeps; must also cover L1's time to finality.
 *     It has no time limit, so that the publisher's state survives a long downtime
 * @param deadLetterRetention how long the operator has to look into dead letters
 */
@Validated
@ConfigurationProperties("superblock.kafka")
public record TopicProperties(
    @DefaultValue("true") boolean create,
    @Nullable @Positive Short replicationFactor,
    @Nullable @Positive Integer minInsyncReplicas,
    @DefaultValue("7d") @RetentionPeriod Duration retention,
    @DefaultValue("16GB") DataSize slotRetention,
    @DefaultValue("30d") @RetentionPeriod Duration deadLetterRetention) {

  public TopicProperties {
    // Build a TopicLayout now, so that invalid topic settings fail at startup.
    var _ =
        new TopicLayout(
            requireNonNullElse(replicationFactor, Short.MAX_VALUE),
            requireNonNullElse(minInsyncReplicas, 1),
            Topic.DEFAULT_PARTITIONS,
            retention,
            slotRetention.toBytes(),
            deadLetterRetention);
  }

  TopicLayout layout(int partitions, int brokers) {
    short replicas =
        requireNonNullElse(replicationFactor, TopicLayout.replicationFactorFor(brokers));
    return new TopicLayout(
        replicas,
        requireNonNullElse(minInsyncReplicas, TopicLayout.minInsyncReplicasFor(replicas)),
        partitions,
        retention,
        slotRetention.toBytes(),
        deadLetterRetention);
  }
}
