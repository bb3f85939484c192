package network.superblock.simulator.world;

import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.sequencer.clock.BlockClock;
import network.superblock.simulator.clock.Service;
import network.superblock.simulator.ethereum.ClientConnection;
import network.superblock.simulator.ethereum.ExecutionClient;
import network.superblock.simulator.opstack.OpNode;

/** A rollup with everything that its operator runs. */
record Rollup(
    ChainId chain,
    BlockClock blockClock,
    ClientConnection connection,
    Service sequencer,
    Optional<OpNode> node) {

  ExecutionClient client() {
    return connection.client();
  }
}
