package network.superblock.libp2p.reqresp;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.swarm.Connection;
import network.superblock.libp2p.swarm.StreamHandler;
import network.superblock.libp2p.wire.FrameAssembler;
import network.superblock.libp2p.wire.LruMap;
import network.superblock.libp2p.wire.ProtocolViolation;
import network.superblock.libp2p.yamux.StreamListener;
import network.superblock.libp2p.yamux.YamuxStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves one libp2p request-response protocol, with rate and concurrency limits. */
public final class RequestServer implements StreamHandler {

  private static final Logger log = LoggerFactory.getLogger(RequestServer.class);
  private static final int MAX_CONCURRENT = 100;
  private static final int MAX_PEERS = 4096;

  private final RequestProtocol protocol;
  private final Responder responder;
  private final Executor executor;
  private final Semaphore permits = new Semaphore(MAX_CONCURRENT);
  private final Map<PeerId, Deque<Long>> requestTimes = new LruMap<>(MAX_PEERS);

  public RequestServer(RequestProtocol protocol, Responder responder, Executor executor) {
    this.protocol = protocol;
    this.responder = responder;
    this.executor = executor;
  }

  @Override
  public StreamListener accept(Connection connection, YamuxStream stream, String name) {
    var _ = connection.schedule(protocol.timeout(), stream::reset);
    return new InboundExchange(connection.peer());
  }

  /**
   * Returns true if a libp2p request is within its peer's rate limit and gets a concurrency permit.
   * The rate limit is checked first, so that one peer cannot take all permits.
   */
  private synchronized boolean admit(PeerId peer) {
    var now = System.nanoTime();
    var times = requestTimes.computeIfAbsent(peer, _ -> new ArrayDeque<>());
    times.removeIf(time -> now - time >= protocol.window().toNanos());
    if (times.size() >= protocol.rate()) {
      return false;
    }
    times.add(now);
    return permits.tryAcquire();
  }

  private void respond(PeerId peer, ByteString request, YamuxStream stream) {
    try {
      var response = responder.respond(peer, request);
      if (response.map(ByteString::size).orElse(0) > protocol.maxResponse()) {
        throw new IllegalStateException("the response is too large");
      }
      stream.execute(() -> response.ifPresentOrElse(body -> send(body, stream), stream::reset));
    } catch (RuntimeException e) {
      log.warn("failed to respond to a {} request", protocol.name(), e);
      stream.execute(stream::reset);
    }
  }

  private static void send(ByteString body, YamuxStream stream) {
    stream.write(FrameAssembler.frame(body));
    stream.closeWrite();
  }

  /** Handles one inbound request, and responds even if the peer has half-closed the stream. */
  private final class InboundExchange implements StreamListener {

    private final PeerId peer;
    private final FrameAssembler frames = new FrameAssembler(protocol.maxRequest());
    private boolean hasRequest;
    private boolean hasPermit;

    InboundExchange(PeerId peer) {
      this.peer = peer;
    }

    @Override
    public void received(YamuxStream stream, ByteBuf bytes) {
      if (hasRequest) {
        return;
      }
      stream.consumed(bytes.readableBytes());
      try {
        var request = frames.next(bytes);
        if (request.isEmpty()) {
          return;
        }
        hasRequest = true;
        hasPermit = admit(peer);
        if (!hasPermit) {
          throw new ProtocolViolation("too many requests");
        }
        executor.execute(() -> respond(peer, request.get(), stream));
      } catch (ProtocolViolation e) {
        log.debug("dropped {} of {}: {}", protocol.name(), peer, e.getMessage());
        stream.reset();
      }
    }

    @Override
    public void remoteClosed(YamuxStream stream) {
      if (!hasRequest) {
        stream.reset();
      }
    }

    @Override
    public void aborted(YamuxStream stream) {
      finished(stream);
    }

    @Override
    public void finished(YamuxStream stream) {
      if (hasPermit) {
        permits.release();
      }
      hasPermit = false;
    }
  }
}
