package network.superblock.runtime.security;

import java.util.List;

/**
 * What the endpoints of a service that write need. The first rule that matches counts; an endpoint
 * without one needs {@link ApiRole#ADMIN}.
 */
public record AccessRules(List<AccessRule> rules) {

  public static AccessRules of(AccessRule... rules) {
    return new AccessRules(List.of(rules));
  }
}
