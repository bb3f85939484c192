package network.superblock.libp2p.swarm;

import network.superblock.libp2p.yamux.StreamListener;
import network.superblock.libp2p.yamux.YamuxStream;

/**
 * Callbacks for opening a stream. The event loop calls exactly one of {@code opened} and {@code
 * failed}.
 */
public interface StreamOpener {

  /**
   * Called after we propose a single protocol for a new stream. Data may be sent right away, before
   * the peer confirms the protocol, which saves a round trip.
   */
  default void proposed(YamuxStream stream) {}

  /** Called when the peer has agreed to a protocol. Returns the listener for the stream. */
  StreamListener opened(YamuxStream stream, String protocol);

  /** Called if the peer rejects the stream, negotiation times out, or the connection closes. */
  default void failed(Throwable cause) {}
}
