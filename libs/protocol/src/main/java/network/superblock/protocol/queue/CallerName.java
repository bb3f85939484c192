package network.superblock.protocol.queue;

/**
 * Identifies an HTTP client by its IP address, API key or service name, regardless of which wallet
 * signed its xT. See docs/policy/reputation.md, "Penalties".
 */
public sealed interface CallerName {

  /** A caller without credentials, identified only by its IP address. */
  record IpAddress(String value) implements CallerName {}

  /** A caller with an API key, identified by the name that the operator gave the key. */
  record ApiKey(String name) implements CallerName {
    @Override
    public String value() {
      return "key " + name;
    }
  }

  /** An HTTP caller that is one of the network's own services, such as the queue. */
  record Service(String name) implements CallerName {
    @Override
    public String value() {
      return "service " + name;
    }
  }

  /** Formats the caller's name for HTTP headers and the database, such as {@code key shop}. */
  String value();

  /** Returns whether the caller has no credentials, so that an attacker can have many like it. */
  default boolean isAnonymous() {
    return this instanceof IpAddress;
  }

  /** Parses an HTTP caller's name. Unknown forms yield the least privileged {@link IpAddress}. */
  static CallerName parse(String value) {
    var start = value.indexOf(' ') + 1;
    return switch (value.substring(0, start)) {
      case "key " -> new ApiKey(value.substring(start));
      case "service " -> new Service(value.substring(start));
      default -> new IpAddress(value);
    };
  }
}
