package network.superblock.libp2p.swarm;

import network.superblock.libp2p.yamux.StreamListener;
import network.superblock.libp2p.yamux.YamuxStream;

/** Handles the streams that peers open for one libp2p protocol. */
@FunctionalInterface
public interface StreamHandler {

  /** Returns the listener for a peer's new stream. Runs on the event loop, so must not block. */
  StreamListener accept(Connection connection, YamuxStream stream, String protocol);
}
