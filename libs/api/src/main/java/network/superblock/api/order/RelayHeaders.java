package network.superblock.api.order;

/**
 * Headers that identify on whose behalf a relayer calls. They are honoured only with an API key
 * that has the role {@code relay}. See docs/operators/relayer.md, "Reputation".
 */
public final class RelayHeaders {

  /**
   * The header that names who posted an order: an IP address, or {@code key} and an API key name.
   */
  public static final String CALLER = "Superblock-Caller";

  /** The address of the user whose reputation and penalties apply to a submitted xT. */
  public static final String USER = "Superblock-User";

  private RelayHeaders() {}
}
