package network.superblock.libp2p;

import java.time.Duration;
import network.superblock.libp2p.gossip.api.GossipConfig;
import network.superblock.libp2p.gossip.api.SignaturePolicy;
import network.superblock.libp2p.reqresp.RequestProtocol;

/** Settings for the hosts of tests. */
public final class TestHosts {

  private TestHosts() {}

  public static HostConfig with(HostConfig host, GossipConfig gossip) {
    return new HostConfig(host.listen(), host.announce(), host.staticPeers(), host.swarm(), gossip);
  }

  public static GossipConfig budgets(long reassembly, long outbound) {
    return new GossipConfig(SignaturePolicy.STRICT_SIGN, 0, reassembly, outbound);
  }

  /** A protocol whose timeout and whose window for {@code rate} do not end during a test. */
  public static RequestProtocol protocol(String name, int maxRequest, int maxResponse, int rate) {
    var time = Duration.ofMinutes(2);
    return new RequestProtocol(name, maxRequest, maxResponse, time, rate, time);
  }
}
