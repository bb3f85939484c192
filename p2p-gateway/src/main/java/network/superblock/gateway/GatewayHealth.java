package network.superblock.gateway;

import java.util.List;
import java.util.TreeMap;
import network.superblock.libp2p.ConnectedPeer;
import network.superblock.preconfirmation.PreconfirmationSdk;
import network.superblock.preconfirmation.api.HeadSyncStatus;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/** Reports whether the gateway listens, has peers and has caught up. */
@Component("preconfirmationHealthIndicator")
final class GatewayHealth implements HealthIndicator {

  private final GatewayNode gateway;

  GatewayHealth(GatewayNode gateway) {
    this.gateway = gateway;
  }

  @Override
  public Health health() {
    var listening = gateway.node().isPresent();
    var connected = gateway.node().map(node -> node.host().peers()).orElse(List.of());
    var peers = connected.size();
    var chains = new TreeMap<String, String>();
    var synced = listening;
    var isBehind = false;
    for (var chain : gateway.chains().entrySet()) {
      var status = chain.getValue().status();
      chains.put(chain.getKey().toString(), status.text());
      var isLive = status instanceof HeadSyncStatus.Live;
      var hasPeer = connected.stream().anyMatch(peer -> mayServe(peer, chain.getValue()));
      // Without peers the gateway can run, but cannot know whether it is in sync.
      synced &= hasPeer && isLive;
      isBehind |= hasPeer && !isLive;
    }
    var isReady = listening && !isBehind && peers >= gateway.minPeers();
    var health = isReady ? Health.up() : Health.down();
    return health
        .withDetail("listening", listening)
        .withDetail("synced", synced)
        .withDetail("peers", peers)
        .withDetail("chains", chains)
        .build();
  }

  /**
   * Returns whether a libp2p peer supports the chain's preconfirmation protocol, or has not listed
   * its protocols yet.
   */
  private static boolean mayServe(ConnectedPeer peer, PreconfirmationSdk chain) {
    var name = chain.config().protocols().head().name();
    return peer.description()
        .map(description -> description.protocols().contains(name))
        .orElse(true);
  }
}
