package network.superblock.libp2p.ping;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import network.superblock.libp2p.multistream.NoCommonProtocol;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.swarm.Connection;
import network.superblock.libp2p.swarm.StreamOpener;
import network.superblock.libp2p.swarm.Swarm;
import network.superblock.libp2p.swarm.SwarmListener;
import network.superblock.libp2p.wire.ProtocolViolation;
import network.superblock.libp2p.yamux.StreamListener;
import network.superblock.libp2p.yamux.YamuxStream;

/**
 * Responds to pings, and pings each connection every 5 seconds. Closes a connection that does not
 * respond within 20 seconds. See libp2p "ping".
 */
public final class Ping implements SwarmListener {

  static final String PROTOCOL = "/ipfs/ping/1.0.0";
  static final int SIZE = 32;

  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final int MAX_INBOUND = 2;

  private final Swarm swarm;
  private final Map<Connection, Integer> inbound = new ConcurrentHashMap<>();

  public Ping(Swarm swarm) {
    this.swarm = swarm;

    swarm.handle(PROTOCOL, (connection, stream, _) -> serve(connection, stream));
    swarm.watch(this);
  }

  /** Measures one round trip. Fails if the peer is not connected or does not respond. */
  public CompletionStage<Duration> ping(PeerId peer) {
    return swarm
        .connection(peer)
        .map(this::ping)
        .orElseGet(() -> CompletableFuture.failedFuture(new IOException("not connected: " + peer)));
  }

  @Override
  public void opened(Connection connection, boolean first) {
    var _ = connection.schedule(INTERVAL, () -> check(connection));
  }

  @Override
  public void closed(Connection connection, boolean last) {
    inbound.remove(connection);
  }

  private void check(Connection connection) {
    var _ =
        ping(connection)
            .whenComplete((_, failure) -> {
              if (failure == null || failure instanceof NoCommonProtocol) {
                var _ = connection.schedule(INTERVAL, () -> check(connection));
              } else {
                connection.close();
              }
            });
  }

  private CompletionStage<Duration> ping(Connection connection) {
    var trip = new RoundTrip();
    connection.open(List.of(PROTOCOL), trip);
    var _ = connection.schedule(TIMEOUT, () -> trip.failed(new IOException("ping timed out")));
    return trip.result;
  }

  private StreamListener serve(Connection connection, YamuxStream stream) {
    if (inbound.merge(connection, 1, Integer::sum) > MAX_INBOUND) {
      stream.reset();
    }
    return new Echo(() -> inbound.computeIfPresent(connection, (_, count) -> count - 1));
  }

  /** Echoes received bytes until the peer closes the stream. */
  private record Echo(Runnable ended) implements StreamListener {

    @Override
    public void received(YamuxStream stream, ByteBuf bytes) {
      // Reset the stream if the peer keeps pinging without reading the responses.
      if (stream.queuedBytes() > 64 * SIZE) {
        throw new ProtocolViolation("the peer does not read ping responses");
      }
      var length = bytes.readableBytes();
      stream.write(bytes.readRetainedSlice(length));
      stream.consumed(length);
    }

    @Override
    public void remoteClosed(YamuxStream stream) {
      stream.closeWrite();
      ended.run();
    }

    @Override
    public void aborted(YamuxStream stream) {
      ended.run();
    }
  }

  private static final class RoundTrip implements StreamOpener, StreamListener {

    private final byte[] token = new byte[SIZE];
    private final ByteBuf response = Unpooled.buffer(SIZE);
    private final CompletableFuture<Duration> result = new CompletableFuture<>();
    private long sentAt;

    @Override
    public void proposed(YamuxStream stream) {
      ThreadLocalRandom.current().nextBytes(token);
      sentAt = System.nanoTime();
      stream.write(Unpooled.wrappedBuffer(token));
    }

    @Override
    public StreamListener opened(YamuxStream stream, String protocol) {
      return this;
    }

    @Override
    public void failed(Throwable cause) {
      result.completeExceptionally(cause);
    }

    @Override
    public void received(YamuxStream stream, ByteBuf bytes) {
      response.writeBytes(bytes, Math.min(bytes.readableBytes(), SIZE - response.readableBytes()));
      if (response.readableBytes() < SIZE) {
        return;
      }
      if (response.equals(Unpooled.wrappedBuffer(token))) {
        result.complete(Duration.ofNanos(System.nanoTime() - sentAt));
      } else {
        result.completeExceptionally(new IOException("ping response does not match"));
      }
      stream.closeWrite();
    }

    @Override
    public void remoteClosed(YamuxStream stream) {
      stream.closeWrite();
      result.completeExceptionally(new IOException("ping stream closed"));
    }

    @Override
    public void aborted(YamuxStream stream) {
      result.completeExceptionally(new IOException("ping stream reset"));
    }
  }
}
