package network.superblock.libp2p.swarm;

/** Receives connection events serially and in order. Must not block or call the swarm. */
public interface SwarmListener {

  /** Called for each new connection. {@code first} says that the peer had no other connection. */
  default void opened(Connection connection, boolean first) {}

  /** Called when a connection has ended. {@code last} says that the peer has no connection left. */
  void closed(Connection connection, boolean last);
}
