package network.superblock.devnet;

import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.devnet.network.Ports;
import network.superblock.devnet.network.Ports.Use;
import network.superblock.devnet.setup.Rollup;
import network.superblock.ethereum.ChainId;

/**
 * The endpoints of a running devnet.
 *
 * @param l1 L1's JSON-RPC
 * @param nodes the JSON-RPC of the rollups' execution clients, for reading only
 * @param console the network's public URL
 * @param sequencers the rollups' JSON-RPC for users
 * @param gateways the p2p-gateways, by the rollup whose preconfirmations each publishes
 */
public record Endpoints(
    String kafka,
    URI l1,
    SortedMap<ChainId, URI> nodes,
    URI slotService,
    URI xtQueueService,
    URI blockStoreService,
    URI superblockService,
    URI relayerService,
    URI console,
    SortedMap<ChainId, URI> sequencers,
    SortedMap<ChainId, URI> gateways) {

  static Endpoints of(String kafka, Ports ports, List<Rollup> rollups) {
    return new Endpoints(
        kafka,
        ports.of(Use.L1).http(),
        byChain(ports, Use.NODE, rollups),
        ports.of(Use.SLOT_SERVICE).http(),
        ports.of(Use.XT_QUEUE_SERVICE).http(),
        ports.of(Use.BLOCK_STORE_SERVICE).http(),
        ports.of(Use.SUPERBLOCK_SERVICE).http(),
        ports.of(Use.RELAYER_SERVICE).http(),
        ports.of(Use.CONSOLE).http(),
        byChain(ports, Use.SEQUENCER, rollups),
        byChain(ports, Use.GATEWAY, rollups));
  }

  private static SortedMap<ChainId, URI> byChain(Ports ports, Use use, List<Rollup> rollups) {
    var addresses = new TreeMap<ChainId, URI>();
    for (var rollup : rollups) {
      addresses.put(rollup.chain(), ports.of(use, rollup).http());
    }
    return Collections.unmodifiableSortedMap(addresses);
  }
}
