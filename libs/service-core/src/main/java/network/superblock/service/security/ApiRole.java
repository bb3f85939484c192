package network.superblock.service.security;

import java.util.Locale;

/** A permission of an API key. Reading needs no key. */
public enum ApiRole {
  /** Submits and simulates xTs. */
  SUBMIT,
  /** Lets a relayer name the original caller and user of each order that it submits. */
  RELAY,
  /** Publishes preconfirmations. */
  PUBLISH,
  /** May pause, drain and resume services, and cancel any user's xT. */
  OPERATE,
  ADMIN;

  /** Finds a role by its lower-case name, or throws an {@link IllegalArgumentException}. */
  static ApiRole of(String name) {
    for (var role : values()) {
      if (role.label().equals(name)) {
        return role;
      }
    }
    throw new IllegalArgumentException(
        "there is no role " + name + "; the roles are submit, relay, publish, operate and admin");
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
