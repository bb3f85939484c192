package network.superblock.libp2p.swarm;

import network.superblock.libp2p.yamux.StreamListener;
import network.superblock.libp2p.yamux.YamuxStream;

/** Opens a stream. The event loop calls exactly one of {@code opened} and {@code failed}. */
public interface StreamOpener {

  /** The only proposal is sent. Bytes written now go with it and save a round trip. */
  default void proposed(YamuxStream stream) {}

  /** The peer agreed. */
  StreamListener opened(YamuxStream stream, String protocol);

  /** The peer refused, did not answer in time, or the connection ended. */
  default void failed(Throwable cause) {}
}
