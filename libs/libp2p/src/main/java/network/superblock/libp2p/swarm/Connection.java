package network.superblock.libp2p.swarm;

import io.netty.channel.Channel;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import network.superblock.libp2p.multistream.Negotiation;
import network.superblock.libp2p.multistream.NoCommonProtocol;
import network.superblock.libp2p.peer.Multiaddr;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.peer.PublicKey;
import network.superblock.libp2p.yamux.StreamListener;
import network.superblock.libp2p.yamux.YamuxLimits;
import network.superblock.libp2p.yamux.YamuxSession;
import network.superblock.libp2p.yamux.YamuxStream;

/** An authenticated, encrypted and multiplexed connection to a peer. Thread-safe. */
public final class Connection {

  private final Channel channel;
  private final PublicKey remoteKey;
  private final PeerId peer;
  private final Direction direction;
  private final Multiaddr remoteAddress;
  private final Map<String, StreamHandler> protocols;
  private final YamuxSession session;

  public enum Direction {
    INBOUND,
    OUTBOUND
  }

  Connection(
      Channel channel,
      PublicKey remoteKey,
      Direction direction,
      Multiaddr remoteAddress,
      Map<String, StreamHandler> protocols,
      Semaphore windows) {
    this.channel = channel;
    this.remoteKey = remoteKey;
    this.peer = remoteKey.peerId();
    this.direction = direction;
    this.remoteAddress = remoteAddress;
    this.protocols = protocols;
    this.session =
        new YamuxSession(
            channel,
            direction == Direction.OUTBOUND,
            YamuxLimits.DEFAULT,
            windows,
            System::nanoTime,
            this::accept);
  }

  public PeerId peer() {
    return peer;
  }

  public PublicKey remoteKey() {
    return remoteKey;
  }

  public Direction direction() {
    return direction;
  }

  /** Returns the remote address, which is not dialable if the connection is inbound. */
  public Multiaddr remoteAddress() {
    return remoteAddress;
  }

  /**
   * Opens a stream for the first of {@code proposals} that the peer supports.
   *
   * @param opener is notified of the outcome within ten seconds
   */
  public void open(List<String> proposals, StreamOpener opener) {
    if (!session.execute(() -> openNow(proposals, opener))) {
      opener.failed(new IOException("the host is closed"));
    }
  }

  /** Sends yamux's go-away frame and closes the connection. */
  public void close() {
    var _ = session.execute(session::close);
  }

  /** Runs a task on the event loop later, unless the connection is closed by then. */
  public Future<?> schedule(Duration delay, Runnable task) {
    Runnable whileActive =
        () -> {
          if (channel.isActive()) {
            task.run();
          }
        };
    try {
      return channel.eventLoop().schedule(whileActive, delay.toNanos(), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException e) {
      // The host has shut down, so the connection is closed too.
      return CompletableFuture.failedFuture(e);
    }
  }

  YamuxSession session() {
    return session;
  }

  @Override
  public String toString() {
    return direction + " " + remoteAddress + " " + peer;
  }

  private void openNow(List<String> proposals, StreamOpener opener) {
    var negotiation = new StreamNegotiation(Negotiation.dialer(proposals), opener);
    var stream = session.open(negotiation);
    if (stream.isEmpty()) {
      opener.failed(new IOException("no stream to " + peer + " can be opened"));
      return;
    }
    negotiation.startTimeout(this, stream.get());
    negotiation.sendHeader(stream.get());
    if (proposals.size() == 1) {
      opener.proposed(stream.get());
    }
  }

  private StreamListener accept(YamuxStream stream) {
    var negotiation =
        new StreamNegotiation(Negotiation.listener(protocols::containsKey), this::serve);
    negotiation.startTimeout(this, stream);
    return negotiation;
  }

  private StreamListener serve(YamuxStream stream, String protocol) {
    var handler = protocols.get(protocol);
    if (handler == null) {
      throw new NoCommonProtocol(protocol + " is no longer served");
    }
    return handler.accept(this, stream, protocol);
  }
}
