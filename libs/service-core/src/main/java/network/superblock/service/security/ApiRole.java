package network.superblock.service.security;

import java.util.Locale;

/** A permission of an API key. Reading needs no key. */
public enum ApiRole {
  /** Allows an API key to submit and simulate xTs. */
  SUBMIT,
  /** Allows an API key to submit xTs on behalf of other callers and users, as a relayer does. */
  RELAY,
  /** Allows an API key to publish preconfirmations. */
  PUBLISH,
  /** Allows an API key to pause, drain and resume services, and to cancel any user's xT. */
  OPERATE,
  ADMIN;

  /** Parses an API key role's lower-case name, or throws an {@link IllegalArgumentException}. */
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
