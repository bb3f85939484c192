package network.superblock.libp2p.reqresp;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import network.superblock.libp2p.multistream.NoCommonProtocol;
import network.superblock.libp2p.swarm.Connection;
import network.superblock.libp2p.swarm.StreamOpener;
import network.superblock.libp2p.wire.FrameAssembler;
import network.superblock.libp2p.wire.ProtocolViolation;
import network.superblock.libp2p.yamux.StreamListener;
import network.superblock.libp2p.yamux.YamuxStream;

/**
 * One outbound request. Sends the protocol proposal, the request and the half-close together, then
 * reads one response frame.
 */
public final class OutboundExchange implements StreamOpener, StreamListener {

  private static final int INITIAL_WINDOW = 256 * 1024;

  private final Connection connection;
  private final RequestProtocol protocol;
  private final ByteString request;
  private final FrameAssembler frames;
  private final CompletableFuture<RequestResult> result = new CompletableFuture<>();
  private Future<?> timeout = CompletableFuture.completedFuture(null);
  private boolean hasGrownWindow;

  public OutboundExchange(Connection connection, RequestProtocol protocol, ByteString request) {
    this.connection = connection;
    this.protocol = protocol;
    this.request = request;
    this.frames = new FrameAssembler(protocol.maxResponse());
  }

  /** Sends the request. Failures are returned as results, so the future never fails. */
  public CompletableFuture<RequestResult> start() {
    connection.open(List.of(protocol.name()), this);
    return result;
  }

  @Override
  public void proposed(YamuxStream stream) {
    timeout = connection.schedule(protocol.timeout(), () -> expire(stream));
    stream.write(FrameAssembler.frame(request));
    stream.closeWrite();
  }

  private void expire(YamuxStream stream) {
    end(RequestResult.RequestFailure.TIMEOUT, "no response within " + protocol.timeout());
    stream.reset();
  }

  @Override
  public StreamListener opened(YamuxStream opened, String name) {
    return this;
  }

  @Override
  public void failed(Throwable cause) {
    var reason =
        cause instanceof NoCommonProtocol
            ? RequestResult.RequestFailure.UNSUPPORTED
            : RequestResult.RequestFailure.DROPPED;
    end(reason, String.valueOf(cause.getMessage()));
  }

  @Override
  public void received(YamuxStream from, ByteBuf bytes) {
    var before = bytes.readableBytes();
    try {
      var response = frames.next(bytes);
      from.consumed(before - bytes.readableBytes());
      if (response.isEmpty()) {
        growWindow(from);
        return;
      }
      result.complete(new RequestResult.Received(response.get()));
      if (bytes.isReadable()) {
        from.reset();
      }
    } catch (ProtocolViolation e) {
      end(RequestResult.RequestFailure.INVALID, String.valueOf(e.getMessage()));
      from.reset();
    }
  }

  @Override
  public void remoteClosed(YamuxStream from) {
    end(RequestResult.RequestFailure.DROPPED, "closed without a response");
  }

  @Override
  public void aborted(YamuxStream from) {
    end(RequestResult.RequestFailure.DROPPED, "reset without a response");
  }

  /**
   * Grows the yamux receive window to fit a large response. Small responses skip this, because a
   * window update costs an extra frame.
   */
  private void growWindow(YamuxStream from) {
    if (hasGrownWindow || frames.expected() <= INITIAL_WINDOW) {
      return;
    }
    hasGrownWindow = true;
    from.growWindow(frames.expected());
  }

  /** Fails the libp2p request, unless its response has already arrived. */
  private void end(RequestResult.RequestFailure reason, String detail) {
    timeout.cancel(false);
    result.complete(new RequestResult.Failed(reason, detail));
  }
}
