package network.superblock.libp2p.swarm;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundInvoker;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import network.superblock.libp2p.multistream.Negotiation;
import network.superblock.libp2p.multistream.NegotiationHandler;
import network.superblock.libp2p.noise.NoiseHandler;
import network.superblock.libp2p.peer.Identity;
import network.superblock.libp2p.peer.Multiaddr;
import network.superblock.libp2p.peer.PublicKey;
import network.superblock.libp2p.swarm.Connection.Direction;
import network.superblock.libp2p.wire.ProtocolViolation;
import network.superblock.libp2p.yamux.YamuxSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns a TCP connection into a {@link Connection}: multistream, Noise, multistream, yamux. Stays
 * at the pipeline's end, where failures of every layer arrive.
 */
final class Upgrade extends ChannelInboundHandlerAdapter {

  private static final Logger log = LoggerFactory.getLogger(Upgrade.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final SecureRandom RANDOM = new SecureRandom();

  private final Identity identity;
  private final Map<String, StreamHandler> protocols;
  private final Semaphore windows;
  private final Direction direction;
  private final Multiaddr remoteAddress;
  private final CompletableFuture<Connection> result = new CompletableFuture<>();

  /** Creates a libp2p connection upgrade. If the address has a peer id, the peer must match. */
  Upgrade(
      Identity identity,
      Map<String, StreamHandler> protocols,
      Semaphore windows,
      Direction direction,
      Multiaddr address) {
    this.identity = identity;
    this.protocols = protocols;
    this.windows = windows;
    this.direction = direction;
    this.remoteAddress = address;
  }

  void install(Channel channel) {
    channel.pipeline().addLast(negotiate(NoiseHandler.PROTOCOL, this::secure), this);
  }

  CompletionStage<Connection> result() {
    return result;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    Runnable expire = () -> fail(context, new IOException("handshake timed out"));
    var timeout = context.executor().schedule(expire, TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
    var _ = result.whenComplete((_, _) -> timeout.cancel(false));
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    fail(context, new IOException("connection closed during the handshake"));
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    log.debug("{} {}", direction, remoteAddress, cause);
    fail(context, cause);
  }

  private void secure(ChannelHandlerContext context) {
    var noise = new NoiseHandler(identity, isDialer(), RANDOM, this::multiplex);
    context.pipeline().addAfter(context.name(), null, noise);
  }

  private void multiplex(ChannelHandlerContext context, PublicKey remote) {
    var expected = remoteAddress.peerId();
    if (expected.isPresent() && !expected.get().equals(remote.peerId())) {
      throw new ProtocolViolation("expected " + expected.get() + ", found " + remote.peerId());
    }
    if (remote.equals(identity.publicKey())) {
      throw new ProtocolViolation("connected to ourselves");
    }
    var muxer = negotiate(YamuxSession.PROTOCOL, agreed -> finish(agreed, remote));
    context.pipeline().addAfter(context.name(), null, muxer);
  }

  private void finish(ChannelHandlerContext context, PublicKey remote) {
    var connection =
        new Connection(context.channel(), remote, direction, remoteAddress, protocols, windows);
    context.pipeline().addAfter(context.name(), null, connection.session());
    result.complete(connection);
  }

  private NegotiationHandler negotiate(String protocol, Consumer<ChannelHandlerContext> next) {
    return new NegotiationHandler(
        isDialer() ? Negotiation.dialer(List.of(protocol)) : Negotiation.listener(protocol::equals),
        next);
  }

  private boolean isDialer() {
    return direction == Direction.OUTBOUND;
  }

  /**
   * Fails the connection's libp2p handshake and closes the socket. Does nothing once the handshake
   * is complete, because the yamux session handles failures from then on.
   */
  void fail(ChannelOutboundInvoker channel, Throwable cause) {
    if (!result.completeExceptionally(cause)) {
      return;
    }
    var _ = channel.close();
  }
}
