package network.superblock.libp2p;

import java.util.List;
import java.util.stream.Stream;
import network.superblock.libp2p.gossip.api.GossipConfig;
import network.superblock.libp2p.peer.Multiaddr;
import network.superblock.libp2p.swarm.SwarmConfig;

/**
 * The addresses and limits of a libp2p host.
 *
 * @param listen TCP addresses to bind; port 0 picks a free port; empty to only dial
 * @param announce addresses to advertise instead of the bound ones, as behind a load balancer
 * @param staticPeers peers and bootnodes to stay connected to; {@code /p2p/} pins the identity
 */
public record HostConfig(
    List<Multiaddr> listen,
    List<Multiaddr> announce,
    List<Multiaddr> staticPeers,
    SwarmConfig swarm,
    GossipConfig gossip) {

  public HostConfig {
    listen = List.copyOf(listen);
    announce = List.copyOf(announce);
    staticPeers = List.copyOf(staticPeers);
    for (var address : Stream.concat(listen.stream(), staticPeers.stream()).toList()) {
      if (address.tcpEndpoint().isEmpty()) {
        throw new IllegalArgumentException("only TCP is supported: " + address);
      }
    }
  }

  /** Returns the preconfirmation network's default config, listening on the given addresses. */
  public static HostConfig listeningOn(String... addresses) {
    return new HostConfig(
        Stream.of(addresses).map(Multiaddr::parse).toList(),
        List.of(),
        List.of(),
        SwarmConfig.DEFAULT,
        GossipConfig.DEFAULT);
  }
}
