package network.superblock.api.order;

/**
 * Headers that identify on whose behalf a relayer calls. They are honoured only with an API key
 * that has the role {@code relay}. See docs/operators/relayer.md, "Reputation".
 */
public final class RelayHeaders {

  /**
   * The header that identifies the client that posted an order to the relayer: its IP address, or
   * the word "key" followed by the name of its API key.
   */
  public static final String CALLER = "Superblock-Caller";

  /** The address of the user whose reputation and penalties apply to a submitted xT. */
  public static final String USER = "Superblock-User";

  private RelayHeaders() {}
}
