package network.superblock.libp2p.swarm;

/**
 * Receives libp2p connection events one at a time, in order. A listener must not block, or call
 * back into the {@link Swarm} that manages the connections.
 */
public interface SwarmListener {

  /** Called for each new connection. {@code first} says that the peer had no other connection. */
  default void opened(Connection connection, boolean first) {}

  /** Called when a connection closes; {@code last} is true if it was the peer's only one. */
  void closed(Connection connection, boolean last);
}
