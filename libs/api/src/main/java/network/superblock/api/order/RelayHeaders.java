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

  /**
   * The header that names the user for whom a relayer submits an xT. The queue applies that user's
   * reputation and penalties to the xT.
   */
  public static final String USER = "Superblock-User";

  private RelayHeaders() {}
}
