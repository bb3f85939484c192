package network.superblock.embedded.ethereum;

import java.nio.file.Path;
import java.time.Duration;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.Port;

/**
 * Options for starting anvil.
 *
 * @param sequenced whether blocks hold transactions in the order of arrival instead of by fee
 * @param data where the chain is kept; one node at a time may use a directory
 * @param port where JSON-RPC is served, over HTTP and WebSocket
 * @param epoch in blocks; a block is final after two epochs
 */
public record NodeOptions(
    Genesis genesis, Mining mining, boolean sequenced, DataDirectory data, Port port, int epoch) {

  /** Returns a temporary L1 on a free port, with regular blocks ordered by fee. */
  public static NodeOptions l1(long chainId, Duration interval) {
    return new NodeOptions(
        Genesis.of(chainId),
        new Mining.Every(interval),
        false,
        DataDirectory.temporary(),
        Port.FREE,
        1);
  }

  /** Returns a temporary L2 on a free port, whose sequencer orders and mines the blocks. */
  public static NodeOptions l2(long chainId) {
    return new NodeOptions(
        Genesis.of(chainId), new Mining.OnDemand(), true, DataDirectory.temporary(), Port.FREE, 1);
  }

  public NodeOptions from(Genesis other) {
    return new NodeOptions(other, mining, sequenced, data, port, epoch);
  }

  public NodeOptions mining(Mining other) {
    return new NodeOptions(genesis, other, sequenced, data, port, epoch);
  }

  public NodeOptions keptIn(Path directory) {
    return new NodeOptions(genesis, mining, sequenced, DataDirectory.kept(directory), port, epoch);
  }

  public NodeOptions on(Port other) {
    return new NodeOptions(genesis, mining, sequenced, data, other, epoch);
  }

  public NodeOptions withEpochOf(int blocks) {
    return new NodeOptions(genesis, mining, sequenced, data, port, blocks);
  }
}
