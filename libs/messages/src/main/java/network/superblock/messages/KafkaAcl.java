package network.superblock.messages;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import network.superblock.protocol.NetworkId;

/**
 * One ACL that a service's Kafka user needs. The constants have Kafka's own names.
 *
 * @param name the name of a topic, or the prefix of the names of consumer groups
 */
public record KafkaAcl(Operation operation, Resource resource, String name) {

  /** The services that use Kafka consumer groups, and so need an ACL for them. */
  private static final Set<Role> WITH_GROUPS = Set.of(Role.SLOT_SERVICE, Role.SEQUENCER);

  /** The operation that a Kafka ACL allows. */
  public enum Operation {
    DESCRIBE,
    READ,
    WRITE
  }

  /** The resource type that a Kafka ACL applies to. */
  public enum Resource {
    TOPIC,
    GROUP
  }

  /** Returns the ACLs of a Kafka user, named after its service, e.g. {@code sequencer-77777}. */
  public static List<KafkaAcl> of(Role role, String user, NetworkId network) {
    var rights = new ArrayList<KafkaAcl>();
    for (var topic : Topic.values()) {
      rights.add(onTopic(Operation.DESCRIBE, topic.topicName()));
      rights.add(onTopic(Operation.DESCRIBE, topic.deadLetterTopicName()));
      if (topic.writers().contains(role)) {
        rights.add(onTopic(Operation.WRITE, topic.topicName()));
      }
      if (topic.readers().contains(role)) {
        rights.add(onTopic(Operation.READ, topic.topicName()));
        rights.add(onTopic(Operation.WRITE, topic.deadLetterTopicName()));
      }
    }
    if (WITH_GROUPS.contains(role)) {
      var prefix = network.value() + "-" + user + "-";
      rights.add(new KafkaAcl(Operation.READ, Resource.GROUP, prefix));
    }
    return rights;
  }

  private static KafkaAcl onTopic(Operation operation, String name) {
    return new KafkaAcl(operation, Resource.TOPIC, name);
  }
}
