package network.superblock.libp2p.swarm;

/** Hears of connections in order, one call at a time. It must neither block nor call the swarm. */
public interface SwarmListener {

  /** Called for each new connection. {@code first} says that the peer had no other connection. */
  default void opened(Connection connection, boolean first) {}

  /** Called when a connection has ended. {@code last} says that the peer has no connection left. */
  void closed(Connection connection, boolean last);
}
