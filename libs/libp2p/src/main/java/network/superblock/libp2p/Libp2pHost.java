package network.superblock.libp2p;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import network.superblock.libp2p.gossip.Gossip;
import network.superblock.libp2p.identify.Identify;
import network.superblock.libp2p.peer.Identity;
import network.superblock.libp2p.peer.Multiaddr;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.ping.Ping;
import network.superblock.libp2p.reqresp.OutboundExchange;
import network.superblock.libp2p.reqresp.RequestProtocol;
import network.superblock.libp2p.reqresp.RequestResult;
import network.superblock.libp2p.reqresp.RequestServer;
import network.superblock.libp2p.reqresp.Responder;
import network.superblock.libp2p.swarm.Connection;
import network.superblock.libp2p.swarm.Swarm;

/**
 * A libp2p peer: TCP, Noise, yamux, identify, ping, gossipsub and request/response. All methods are
 * thread-safe and non-blocking, except {@link #start} and {@link #close}.
 *
 * <pre>{@code
 * var identity = IdentityFile.loadOrCreate(Path.of("identity.key"));
 * var config = HostConfig.listeningOn("/ip4/0.0.0.0/tcp/9000");
 * try (var host = Libp2pHost.start(config, identity, clock)) {
 *   host.gossip().subscribe("news", message -> completedFuture(Verdict.ACCEPT));
 *   host.keepConnected(Multiaddr.parse("/dns4/peer.example/tcp/9000/p2p/12D3KooW…"));
 *   host.gossip().publish("news", ByteString.copyFromUtf8("hello"));
 * }
 * }</pre>
 */
public final class Libp2pHost implements AutoCloseable {

  private final HostConfig config;
  private final Swarm swarm;
  private final Ping ping;
  private final Identify identify;
  private final Gossip gossip;
  private final ExecutorService handlers = Executors.newVirtualThreadPerTaskExecutor();
  private volatile List<Multiaddr> listening = List.of();

  private Libp2pHost(HostConfig config, Identity identity, InstantSource clock) {
    this.config = config;
    this.swarm = new Swarm(config.swarm(), identity);
    this.ping = new Ping(swarm);
    this.identify = new Identify(swarm, this::advertised);

    this.gossip = new Gossip(swarm, config.gossip(), clock, handlers);
  }

  /**
   * Starts the libp2p host: binds its addresses, and begins to dial the configured peers.
   *
   * @throws java.util.concurrent.CompletionException when an address cannot be bound
   */
  public static Libp2pHost start(HostConfig config, Identity identity, InstantSource clock) {

    var host = new Libp2pHost(config, identity, clock);
    try {
      host.listening = config.listen().stream().map(host.swarm::listen).toList();
    } catch (RuntimeException e) {
      host.close();
      throw e;
    }
    config.staticPeers().forEach(host.swarm::keepConnected);
    return host;
  }

  public PeerId peerId() {
    return swarm.identity().peerId();
  }

  /** Returns the addresses that peers can dial, each with the peer id. */
  public List<Multiaddr> addresses() {
    return advertised().stream().map(address -> address.withPeerId(peerId())).toList();
  }

  /**
   * Connects to a peer. If the address has a {@code /p2p/} part, the peer id must match.
   *
   * @return the peer id, or fails with {@link network.superblock.libp2p.swarm.DialFailed}
   */
  public CompletionStage<PeerId> dial(Multiaddr address) {
    return swarm.dial(address).thenApply(Connection::peer);
  }

  /** Dials a peer, and redials with back-off whenever the connection is lost. */
  public void keepConnected(Multiaddr address) {
    swarm.keepConnected(address);
  }

  public void disconnect(PeerId peer) {
    swarm.disconnect(peer);
  }

  /** Disconnects a peer and refuses it until {@code time} has passed. */
  public void ban(PeerId peer, Duration time) {
    swarm.ban(peer, time);
  }

  /** Returns every connected peer, ordered by its id. */
  public List<ConnectedPeer> peers() {
    return swarm.connections().stream()
        .map(Connection::peer)
        .distinct()
        .map(this::connectedPeer)
        .toList();
  }

  /** Measures the round-trip time to a peer. Fails if the peer is unreachable. */
  public CompletionStage<Duration> ping(PeerId peer) {
    return ping.ping(peer);
  }

  /** Starts serving a libp2p request/response protocol, and announces it to connected peers. */
  public void serve(RequestProtocol protocol, Responder responder) {
    swarm.handle(protocol.name(), new RequestServer(protocol, responder, handlers));
    identify.push();
  }

  /** Stops serving a libp2p request/response protocol, and notifies the connected peers. */
  public void unserve(RequestProtocol protocol) {
    swarm.unhandle(protocol.name());
    identify.push();
  }

  /** Sends a request to a connected peer. Failures are returned as results, not exceptions. */
  public CompletionStage<RequestResult> request(
      PeerId peer, RequestProtocol protocol, ByteString request) {
    if (request.size() > protocol.maxRequest()) {
      throw new IllegalArgumentException("request of " + request.size() + " bytes");
    }
    var notConnected =
        new RequestResult.Failed(RequestResult.RequestFailure.NOT_CONNECTED, "not connected");
    return swarm
        .connection(peer)
        .map(connection -> new OutboundExchange(connection, protocol, request).start())
        .orElse(CompletableFuture.completedFuture(notConnected));
  }

  public Gossip gossip() {
    return gossip;
  }

  /** Disconnects all peers, and returns when the sockets are closed. */
  @Override
  public void close() {
    gossip.close();
    swarm.close();
    handlers.shutdownNow();
  }

  private ConnectedPeer connectedPeer(PeerId peer) {
    var connections = swarm.connections().stream().filter(c -> c.peer().equals(peer)).toList();
    return new ConnectedPeer(
        peer,
        connections.stream().map(Connection::remoteAddress).toList(),
        identify.description(peer));
  }

  private List<Multiaddr> advertised() {
    return config.announce().isEmpty() ? listening : config.announce();
  }
}
