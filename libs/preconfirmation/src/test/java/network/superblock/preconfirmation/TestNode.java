package network.superblock.preconfirmation;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import network.superblock.libp2p.HostConfig;
import network.superblock.libp2p.TestHosts;
import network.superblock.libp2p.peer.Identity;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.api.SdkEvent;
import network.superblock.preconfirmation.lookahead.Lookahead;
import network.superblock.preconfirmation.lookahead.NoopLookahead;
import network.superblock.preconfirmation.storage.ConfirmedTip;
import network.superblock.preconfirmation.storage.MemoryStorage;
import network.superblock.preconfirmation.storage.PreconfirmationStorage;
import network.superblock.preconfirmation.validation.LinkRule;

/** A node with in-memory storage on loopback, and everything it ever told. */
final class TestNode implements AutoCloseable {

  static final InstantSource CLOCK = InstantSource.system();
  private static final HostConfig HOST = HostConfig.listeningOn("/ip4/127.0.0.1/tcp/0");

  private final P2pNode node;
  private final PreconfirmationSdk sdk;
  private final RecordedMetrics metrics = new RecordedMetrics();
  private final List<SdkEvent> events = new ArrayList<>();

  /** How peers are scored: by which clock, and how long they are banned. */
  private record Peers(InstantSource clock, Duration ban) {
    static final Peers DEFAULT = new Peers(CLOCK, Duration.ofMinutes(5));
  }

  private TestNode(
      HostConfig host,
      SdkConfig config,
      PreconfirmationStorage storage,
      Lookahead lookahead,
      InstantSource clock,
      Peers peers) {
    this.node = P2pNode.start(host, Identity.generate(), peers.clock(), metrics.sdk, peers.ban());
    this.sdk =
        new PreconfirmationSdk(
            node, config, storage, lookahead, LinkRule.DEFAULT, clock, metrics.sdk);
    var listener = Thread.ofPlatform().daemon().start(this::listen);
    // It subscribes on its own thread, and would miss the events before its first wait.
    eventually("the listener", () -> listener.getState() == Thread.State.TIMED_WAITING);
    eventually("a tip", this::isConfirmed);
  }

  /** Again and again where the storage fails. */
  private boolean isConfirmed() {
    return sdk.updateHead(ConfirmedTip.at(0)).handle((_, failure) -> failure == null).join();
  }

  static TestNode start() {
    return start(config());
  }

  static TestNode start(SdkConfig config) {
    return start(config, new MemoryStorage(config.caches()));
  }

  static TestNode start(SdkConfig config, PreconfirmationStorage storage) {
    return start(config, storage, new NoopLookahead(Samples.KEY.address()), CLOCK);
  }

  static TestNode start(
      SdkConfig config, PreconfirmationStorage storage, Lookahead lookahead, InstantSource clock) {
    return new TestNode(HOST, config, storage, lookahead, clock, Peers.DEFAULT);
  }

  /** One that scores its peers by another clock, and bans them for this long. */
  static TestNode scoring(SdkConfig config, InstantSource clock, Duration ban) {
    var storage = new MemoryStorage(config.caches());
    var anytime = new NoopLookahead(Samples.KEY.address());
    return new TestNode(HOST, config, storage, anytime, CLOCK, new Peers(clock, ban));
  }

  /** One that lets only so many bytes wait for a peer. */
  static TestNode startWithin(long outboundQueue) {
    var host = TestHosts.with(HOST, TestHosts.budgets(32 << 20, outboundQueue));
    var storage = new MemoryStorage(config().caches());
    var anytime = new NoopLookahead(Samples.KEY.address());
    return new TestNode(host, config(), storage, anytime, CLOCK, Peers.DEFAULT);
  }

  /** The network's defaults, but as quick as a test wants to be. */
  static SdkConfig config() {
    return config(_ -> {});
  }

  static SdkConfig config(Consumer<SdkConfig.Builder> change) {
    var settings = new SdkConfig.Builder();
    settings.timeouts =
        new SdkConfig.Timeouts(
            /* request= */ Duration.ofMinutes(1),
            /* bootstrap= */ Duration.ofSeconds(5),
            /* firstBackOff= */ Duration.ofMillis(50),
            /* longestBackOff= */ Duration.ofSeconds(1),
            /* publishRetry= */ Duration.ofMillis(50),
            /* publishAttempts= */ 3);
    settings.outboundRate = new SdkConfig.RequestRate(1000, 2000, Duration.ofSeconds(10));
    change.accept(settings);
    return settings.build(Samples.CHAIN, Samples.SLASHER);
  }

  /** Waits an hour for gossip to bring a list, and before it repeats a request that failed. */
  static SdkConfig longTimeoutConfig() {
    var usual = config().timeouts();
    var hour = Duration.ofHours(1);
    return config(it ->
        it.timeouts =
            new SdkConfig.Timeouts(
                usual.request(),
                usual.bootstrap(),
                hour,
                hour,
                usual.publishRetry(),
                usual.publishAttempts()));
  }

  P2pNode node() {
    return node;
  }

  PreconfirmationSdk sdk() {
    return sdk;
  }

  PeerId id() {
    return node.host().peerId();
  }

  RecordedMetrics metrics() {
    return metrics;
  }

  /** Connects, and waits until gossip goes both ways. */
  TestNode connect(TestNode other) {
    node.host().dial(other.node.host().addresses().getFirst()).toCompletableFuture().join();
    eventually("meshes", () -> isMeshed(other.id()) && other.isMeshed(id()));
    return this;
  }

  boolean isMeshed(PeerId peer) {
    var mesh = node.host().gossip().stats().toCompletableFuture().join().mesh();
    var protocols = sdk.config().protocols();
    return mesh.containsKey(protocols.commitmentTopic())
        && mesh.get(protocols.commitmentTopic()).contains(peer)
        && mesh.containsKey(protocols.txListTopic())
        && mesh.get(protocols.txListTopic()).contains(peer);
  }

  long headNumber() {
    return sdk.head().blockNumber().saturated();
  }

  synchronized <T extends SdkEvent> List<T> events(Class<T> kind) {
    return events.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  @Override
  public void close() {
    sdk.close();
    node.close();
  }

  static void eventually(String what, BooleanSupplier condition) {
    await(what)
        .atMost(Duration.ofSeconds(60))
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(5))
        .until(condition::getAsBoolean);
  }

  private void listen() {
    try {
      sdk.runWithHandler(event -> {
        synchronized (this) {
          events.add(event);
        }
      });
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
