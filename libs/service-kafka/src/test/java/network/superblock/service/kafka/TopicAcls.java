package network.superblock.service.kafka;

import java.util.List;
import network.superblock.messages.KafkaAcl;
import network.superblock.messages.Role;
import network.superblock.protocol.NetworkId;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Turns the rights that {@code superblock topics} grants into Kafka's ACLs. */
final class TopicAcls {

  private TopicAcls() {}

  static List<AclBinding> of(Role role, String user, NetworkId network) {
    return KafkaAcl.of(role, user, network).stream().map(right -> acl(user, right)).toList();
  }

  private static AclBinding acl(String user, KafkaAcl right) {
    var type = ResourceType.valueOf(right.resource().name());
    var pattern = type == ResourceType.GROUP ? PatternType.PREFIXED : PatternType.LITERAL;
    var operation = AclOperation.valueOf(right.operation().name());
    return new AclBinding(
        new ResourcePattern(type, right.name(), pattern),
        new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
  }
}
