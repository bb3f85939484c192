package network.superblock.api.order;

/**
 * The headers with which a relayer says for whom it calls. They count only with an API key that has
 * the role {@code relay}. See docs/operators/relayer.md, "Credit".
 */
public final class RelayHeaders {

  /** Names who has posted the order: an IP address, or {@code key} and the name of an API key. */
  public static final String CALLER = "Superblock-Caller";

  /** Holds the address of the user whose credit and strikes count for a submitted xT. */
  public static final String USER = "Superblock-User";

  private RelayHeaders() {}
}
