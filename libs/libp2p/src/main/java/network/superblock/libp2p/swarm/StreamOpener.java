package network.superblock.libp2p.swarm;

import network.superblock.libp2p.yamux.StreamListener;
import network.superblock.libp2p.yamux.YamuxStream;

/** Opens a stream. The event loop calls exactly one of {@code opened} and {@code failed}. */
public interface StreamOpener {

  /** Called when the only proposal is sent. Bytes written now go with it and save a round trip. */
  default void proposed(YamuxStream stream) {}

  /** Called when the peer has agreed to a protocol. Returns the listener for the stream. */
  StreamListener opened(YamuxStream stream, String protocol);

  /** Called when the peer has refused or not answered in time, or the connection has ended. */
  default void failed(Throwable cause) {}
}
