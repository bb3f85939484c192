package network.superblock.service.security;

import java.util.List;

/** A service's rules. The first match counts, and a write without one needs the admin role. */
public record AccessRules(List<AccessRule> rules) {

  public static AccessRules of(AccessRule... rules) {
    return new AccessRules(List.of(rules));
  }
}
