package network.superblock.preconfirmation;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import network.superblock.libp2p.ConnectedPeer;
import network.superblock.libp2p.HostConfig;
import network.superblock.libp2p.Libp2pHost;
import network.superblock.libp2p.peer.Identity;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.preconfirmation.api.PeerInfo;
import network.superblock.preconfirmation.api.PeerReputation;
import network.superblock.preconfirmation.api.SdkException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A libp2p host with peer scoring and bans, shared by many chains. Close each chain's {@link
 * PreconfirmationSdk} before closing the host.
 */
public final class P2pNode implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(P2pNode.class);
  private static final Duration REFRESH_INTERVAL = Duration.ofMillis(500);

  private final Libp2pHost host;
  private final PeerReputation conduct = new PeerReputation();
  private final InstantSource clock;
  private final SdkMetrics metrics;
  private final Duration banned;
  final List<CatchUpDriver> chains = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("p2p-node").daemon().factory());
  private final MultiGauge scoreGauge;
  private List<ConnectedPeer> connected = List.of();

  private P2pNode(Libp2pHost host, InstantSource clock, SdkMetrics metrics, Duration banned) {
    this.host = host;
    this.clock = clock;
    this.metrics = metrics;
    this.banned = banned;
    this.scoreGauge = MultiGauge.builder(SdkMetrics.PEER_SCORE).register(metrics.meters());
  }

  /**
   * Starts a libp2p host, and begins to dial the static peers.
   *
   * @param banned how long a misbehaving peer stays banned
   * @throws SdkException.Network when an address cannot be bound
   */
  public static P2pNode start(
      HostConfig config,
      Identity identity,
      InstantSource clock,
      SdkMetrics metrics,
      Duration banned) {
    try {
      var node = new P2pNode(Libp2pHost.start(config, identity, clock), clock, metrics, banned);
      metrics.watch(SdkMetrics.PEERS, () -> node.host.peers().size());
      // Register the metric for peer bans at zero, so that the first ban shows as an increase.
      metrics.meters().counter(SdkMetrics.BANS);
      var _ =
          node.timer.scheduleWithFixedDelay(
              node::refreshPeers, 0, REFRESH_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
      return node;
    } catch (CompletionException e) {
      throw new SdkException.Network("cannot listen", e.getCause());
    }
  }

  public Libp2pHost host() {
    return host;
  }

  /** Returns every connected peer, ordered by its id. */
  public List<PeerInfo> peers() {
    var now = clock.instant();
    var scores = host.gossip().stats().toCompletableFuture().join().scores();
    return host.peers().stream()
        .map(peer ->
            new PeerInfo(
                peer.id(),
                peer.addresses(),
                scores.getOrDefault(peer.id(), 0.0),
                conduct.scoreOf(peer.id(), now),
                peer.description().map(description -> description.agent())))
        .toList();
  }

  void failed(PeerId peer) {
    conduct.failed(peer, clock.instant());
  }

  void accepted(PeerId peer) {
    conduct.accepted(peer, clock.instant());
  }

  boolean isAvoided(PeerId peer) {
    return conduct.isAvoided(peer, clock.instant());
  }

  @Override
  public void close() {
    timer.shutdownNow();
    host.close();
  }

  private void refreshPeers() {
    try {
      var before = connected;
      connected = host.peers();
      if (!connected.equals(before)) {
        scoreGauge.register(connected.stream().map(this::scoreRow).toList());
      }
      chains.forEach(chain -> chain.updatePeers(connected));
      for (var peer : connected) {
        host.gossip().score(peer.id(), conduct.scoreOf(peer.id(), clock.instant()));
      }
      for (var peer : conduct.toBan(clock.instant())) {
        ban(peer);
      }
    } catch (RuntimeException e) {
      // Only log the failure, because an uncaught exception would stop the periodic peer refresh.
      log.warn("cannot refresh the peers", e);
    }
  }

  private MultiGauge.Row<?> scoreRow(ConnectedPeer peer) {
    return MultiGauge.Row.of(
        Tags.of("peer", peer.id().toString()), () -> conduct.scoreOf(peer.id(), clock.instant()));
  }

  private void ban(PeerId peer) {
    log.atWarn().addKeyValue("peer", peer).log("banned for {}", banned);
    metrics.count(SdkMetrics.BANS);
    host.ban(peer, banned);
    chains.forEach(chain -> chain.banned(peer));
  }
}
