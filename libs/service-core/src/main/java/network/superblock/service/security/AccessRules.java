package network.superblock.service.security;

import java.util.List;

/** A service's access rules. The first match applies; unmatched writes need the admin role. */
public record AccessRules(List<AccessRule> rules) {

  public static AccessRules of(AccessRule... rules) {
    return new AccessRules(List.of(rules));
  }
}
