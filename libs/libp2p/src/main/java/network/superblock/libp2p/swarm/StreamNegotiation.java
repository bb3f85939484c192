package network.superblock.libp2p.swarm;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import network.superblock.libp2p.multistream.Negotiation;
import network.superblock.libp2p.wire.ProtocolViolation;
import network.superblock.libp2p.yamux.StreamListener;
import network.superblock.libp2p.yamux.YamuxStream;

/** Runs multistream-select on a new libp2p stream until both sides agree on a protocol. */
final class StreamNegotiation implements StreamListener {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final StreamOpener opener;
  private final Negotiation negotiation;
  private final ByteBuf unread = Unpooled.buffer(64);
  private Future<?> timeout = CompletableFuture.completedFuture(null);
  private boolean headerSent;
  private boolean finished;

  StreamNegotiation(Negotiation negotiation, StreamOpener opener) {
    this.negotiation = negotiation;
    this.opener = opener;
  }

  void startTimeout(Connection connection, YamuxStream stream) {
    timeout =
        connection.schedule(TIMEOUT, () -> fail(stream, new IOException("negotiation timed out")));
  }

  void sendHeader(YamuxStream stream) {
    headerSent = true;
    var out = Unpooled.buffer(64);
    negotiation.open(out);
    stream.write(out);
  }

  @Override
  public void received(YamuxStream stream, ByteBuf bytes) {
    if (!headerSent) {
      sendHeader(stream);
    }
    var before = unread.readableBytes() + bytes.readableBytes();
    unread.writeBytes(bytes);
    try {
      var out = Unpooled.buffer(64);
      var agreed = negotiation.advance(unread, out);
      stream.write(out);
      stream.consumed(before - unread.readableBytes());
      unread.discardReadBytes();
      agreed.ifPresent(protocol -> handOver(stream, protocol));
    } catch (ProtocolViolation e) {
      if (finished) {
        throw e;
      }
      fail(stream, e);
    }
  }

  private void handOver(YamuxStream stream, String protocol) {
    finish();
    var listener = opener.opened(stream, protocol);
    stream.listen(listener);
    if (unread.isReadable()) {
      listener.received(stream, unread);
    }
  }

  @Override
  public void remoteClosed(YamuxStream stream) {
    fail(stream, new IOException("the peer closed the stream during negotiation"));
  }

  @Override
  public void aborted(YamuxStream stream) {
    fail(stream, new IOException("the peer reset the stream during negotiation"));
  }

  private void finish() {
    finished = true;
    timeout.cancel(false);
  }

  private void fail(YamuxStream stream, Exception cause) {
    if (finished) {
      return;
    }
    finish();
    stream.reset();
    opener.failed(cause);
  }
}
