package network.superblock.market;

import java.net.URI;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;

/**
 * All that the market knows of a network.
 *
 * @param address the network's one address
 * @param funder has up to 10 ether for each user and 200 for each newcomer on both rollups, and 101
 *     for the pool of routed swappers; nobody else may use it while the market opens or adds users
 * @param nodes the JSON-RPC of each rollup's execution client, or of all of them under
 *     op-conductor. For an anvil name the sequencer, which keeps its mempool. The first two rollups
 *     are A and B.
 */
public record MarketNetwork(
    URI address, Address mailbox, SigningKey funder, SortedMap<ChainId, List<URI>> nodes) {

  public MarketNetwork {
    if (nodes.size() < 2) {
      throw new IllegalArgumentException("the market needs two rollups, not " + nodes.keySet());
    }
  }

  /** Describes a network whose rollups have one client each. */
  public static MarketNetwork of(
      URI address, Address mailbox, SigningKey funder, SortedMap<ChainId, URI> nodes) {
    var lists = new TreeMap<ChainId, List<URI>>();
    nodes.forEach((chain, node) -> lists.put(chain, List.of(node)));
    return new MarketNetwork(address, mailbox, funder, lists);
  }
}
