package network.superblock.libp2p.yamux;

import io.netty.buffer.ByteBuf;

/** Receives the events of one stream, on the connection's event loop. */
public interface StreamListener {

  /**
   * Called when a stream receives bytes. The buffer is valid only during the call. The bytes use up
   * the stream's receive window until the listener calls {@link YamuxStream#consumed}.
   */
  void received(YamuxStream stream, ByteBuf bytes);

  /** Called when the peer half-closes the stream: it sends no more data, but still reads. */
  default void remoteClosed(YamuxStream stream) {}

  /** Called when the stream is reset or its connection is lost, before both sides closed it. */
  default void aborted(YamuxStream stream) {}

  /** Called when all of the stream's queued data has been written to the connection. */
  default void drained(YamuxStream stream) {}

  /** Called when all queued data and the following FIN have been written to the connection. */
  default void finished(YamuxStream stream) {}
}
