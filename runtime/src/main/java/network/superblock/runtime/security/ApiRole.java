package network.superblock.runtime.security;

import java.util.Locale;

/** A permission of an API key. Reading needs no key. */
public enum ApiRole {
  /** Submits, simulates and withdraws xTs. */
  SUBMIT,
  /** Publishes preconfirmations. */
  PUBLISH,
  /** Pauses, drains and resumes. */
  OPERATE,
  /** Everything. */
  ADMIN;

  /**
   * A role by its name, in lower case.
   *
   * @throws IllegalArgumentException if there is none
   */
  static ApiRole of(String name) {
    for (var role : values()) if (role.label().equals(name)) return role;
    throw new IllegalArgumentException(
        "there is no role " + name + "; the roles are submit, publish, operate and admin");
  }

  /** Returns the name in the file of keys. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
