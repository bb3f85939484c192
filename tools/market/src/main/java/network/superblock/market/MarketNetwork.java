package network.superblock.market;

import java.net.URI;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.contracts.AppContracts;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;

/**
 * The network that the simulated market runs against.
 *
 * @param address the URL of the network's API
 * @param funder the key that funds the simulated users. It needs up to 10 ether per user and 200
 *     per newcomer on each rollup, and 101 for the {@link RoutedPool}. It must not be used
 *     elsewhere while the market opens or adds users
 * @param nodes the JSON-RPC URL of each rollup's execution client, or of all of them under
 *     op-conductor. For anvil, use the sequencer, which holds the mempool. The first two rollups
 *     are A and B.
 */
public record MarketNetwork(
    URI address, Address mailbox, SigningKey funder, SortedMap<ChainId, List<URI>> nodes) {

  public MarketNetwork {
    if (nodes.size() < 2) {
      throw new IllegalArgumentException("the market needs two rollups, not " + nodes.keySet());
    }
  }

  /**
   * Finds the newest version of {@code Orders} and the bridge that rollups A and B have deployed.
   *
   * @throws IllegalStateException if they have none in common
   */
  public AppContracts newestContracts() {
    var clients =
        nodes.entrySet().stream()
            .limit(2)
            .map(it -> new RollupNodes(it.getKey(), it.getValue()).best())
            .toList();
    return AppContracts.all(mailbox).reversed().stream()
        .filter(it -> clients.stream().noneMatch(client -> client.codeAt(it.bridge()).isEmpty()))
        .findFirst()
        .orElseThrow(
            () -> new IllegalStateException("the market's rollups have no bridge in common"));
  }

  /** Describes a network with one execution client per rollup. */
  public static MarketNetwork of(
      URI address, Address mailbox, SigningKey funder, SortedMap<ChainId, URI> nodes) {
    var lists = new TreeMap<ChainId, List<URI>>();
    nodes.forEach((chain, node) -> lists.put(chain, List.of(node)));
    return new MarketNetwork(address, mailbox, funder, lists);
  }
}
