package network.superblock.libp2p.reqresp;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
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

  /** A smaller response counts as this many bytes, which bounds the number of requests. */
  private static final int MIN_CHARGE = 4096;

  private final RequestProtocol protocol;
  private final Responder responder;
  private final Executor executor;
  private final Semaphore permits = new Semaphore(MAX_CONCURRENT);
  private final Map<PeerId, PeerLimit> limits = new LruMap<>(MAX_PEERS);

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

  private synchronized PeerLimit limitOf(PeerId peer) {
    return limits.computeIfAbsent(peer, _ -> new PeerLimit());
  }

  /** Responds to a request, and returns the response's size in bytes. */
  private int respond(PeerId peer, ByteString request, YamuxStream stream) {
    try {
      var response = responder.respond(peer, request);
      var size = response.map(ByteString::size).orElse(0);
      if (size > protocol.maxResponse()) {
        throw new IllegalStateException("the response is too large");
      }
      stream.execute(() -> response.ifPresentOrElse(body -> send(body, stream), stream::reset));
      return size;
    } catch (RuntimeException e) {
      log.warn("failed to respond to a {} request", protocol.name(), e);
      stream.execute(stream::reset);
      return 0;
    }
  }

  private static void send(ByteString body, YamuxStream stream) {
    stream.write(FrameAssembler.frame(body));
    stream.closeWrite();
  }

  /**
   * One peer's open requests, and a token bucket of the bytes that it has received. A request that
   * finds the bucket empty waits, because Taiko's client bans a peer that drops its requests.
   */
  private final class PeerLimit {

    private int open;
    private long fullAt = System.nanoTime();

    /** Takes a permit, unless this peer or all peers together have too many open requests. */
    synchronized boolean tryOpen() {
      var isAdmitted = open < 2 * protocol.rate() && permits.tryAcquire();
      open += isAdmitted ? 1 : 0;
      return isAdmitted;
    }

    synchronized void close() {
      open--;
      permits.release();
    }

    synchronized long nanosToWait() {
      return Math.max(0, fullAt - System.nanoTime() - protocol.window().toNanos());
    }

    synchronized void charge(int bytes) {
      var share = Math.min(1.0, (double) Math.max(bytes, MIN_CHARGE) / protocol.maxResponse());
      var now = System.nanoTime();
      fullAt =
          now
              + Math.max(0, fullAt - now)
              + (long) (share * protocol.window().toNanos() / protocol.rate());
    }
  }

  /** Handles one inbound request, and responds even if the peer has half-closed the stream. */
  private final class InboundExchange implements StreamListener {

    private final PeerId peer;
    private final FrameAssembler frames = new FrameAssembler(protocol.maxRequest());
    private boolean hasRequest;
    private final PeerLimit limit;
    private final CompletableFuture<Void> streamEnded = new CompletableFuture<>();

    InboundExchange(PeerId peer) {
      this.peer = peer;
      this.limit = limitOf(peer);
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
        if (!limit.tryOpen()) {
          throw new ProtocolViolation("too many requests");
        }
        var wait = limit.nanosToWait();
        var later =
            wait == 0
                ? executor
                : CompletableFuture.delayedExecutor(wait, TimeUnit.NANOSECONDS, executor);
        // Keep the permit until the work is done too, or a peer could free it by resetting the
        // stream.
        var _ =
            CompletableFuture.runAsync(
                    () -> limit.charge(respond(peer, request.get(), stream)), later)
                .runAfterBoth(streamEnded, () -> {})
                .whenComplete((_, _) -> limit.close());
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
      streamEnded.complete(null);
    }
  }
}
