package network.superblock.simulator.world;

import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.sequencer.clock.BlockClock;
import network.superblock.simulator.clock.Service;
import network.superblock.simulator.ethereum.ClientConnection;
import network.superblock.simulator.ethereum.ExecutionClient;
import network.superblock.simulator.opstack.OpNode;

/**
 * A rollup with everything that its operator runs.
 *
 * @param members its sequencers; only under op-conductor are there several
 */
record Rollup(
    ChainId chain,
    BlockClock blockClock,
    ClientConnection connection,
    List<Service> members,
    Optional<OpNode> node) {

  ExecutionClient client() {
    return connection.client();
  }

  /** Returns the member that leads now. */
  Service sequencer() {
    return members.get(node.map(OpNode::leaderIndex).orElse(0));
  }
}
