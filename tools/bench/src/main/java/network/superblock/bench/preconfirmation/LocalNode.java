package network.superblock.bench.preconfirmation;

import java.time.Duration;
import java.time.InstantSource;
import network.superblock.embedded.Polling;
import network.superblock.libp2p.HostConfig;
import network.superblock.libp2p.Libp2pHost;
import network.superblock.libp2p.peer.Identity;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.preconfirmation.P2pNode;
import network.superblock.preconfirmation.PreconfirmationSdk;
import network.superblock.preconfirmation.SdkMetrics;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.lookahead.NoopLookahead;
import network.superblock.preconfirmation.storage.ConfirmedTip;
import network.superblock.preconfirmation.storage.MemoryStorage;
import network.superblock.preconfirmation.validation.LinkRule;

/** A complete P2P node on loopback, with in-memory storage. */
record LocalNode(P2pNode node, PreconfirmationSdk sdk) implements AutoCloseable {

  static final HostConfig HOST = HostConfig.listeningOn("/ip4/127.0.0.1/tcp/0");

  static LocalNode start(HostConfig host, SdkConfig config) {
    var clock = InstantSource.system();
    var node =
        P2pNode.start(host, Identity.generate(), clock, SdkMetrics.NONE, Duration.ofMinutes(5));
    var sdk =
        new PreconfirmationSdk(
            node,
            config,
            new MemoryStorage(config.caches()),
            new NoopLookahead(CommitmentChain.KEY.address()),
            LinkRule.DEFAULT,
            clock,
            SdkMetrics.NONE);
    sdk.updateHead(ConfirmedTip.at(0)).join();
    return new LocalNode(node, sdk);
  }

  Libp2pHost host() {
    return node.host();
  }

  /** Connects to another P2P node, and waits until each is in the other's gossip mesh. */
  void connect(LocalNode other) {
    var address = other.host().addresses().getFirst();
    host().dial(address).toCompletableFuture().join();
    var topic = sdk.config().protocols().commitmentTopic();
    if (!Polling.until(
        Duration.ofMinutes(1),
        () ->
            isInMesh(host(), topic, other.host().peerId())
                && isInMesh(other.host(), topic, host().peerId()))) {
      throw new IllegalStateException("the nodes formed no mesh");
    }
  }

  private static boolean isInMesh(Libp2pHost host, String topic, PeerId peer) {
    var mesh = host.gossip().stats().toCompletableFuture().join().mesh().get(topic);
    return mesh != null && mesh.contains(peer);
  }

  @Override
  public void close() {
    sdk.close();
    node.close();
  }
}
