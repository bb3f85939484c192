package network.superblock.simulator.world;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.planning.LegPolicy;
import network.superblock.sequencer.domain.opstack.OpBlocks;
import network.superblock.sequencer.domain.standalone.BlockClock;
import network.superblock.sequencer.domain.voting.VotingTime;
import network.superblock.simulator.clock.Service;
import network.superblock.simulator.ethereum.ClientConnection;
import network.superblock.simulator.ethereum.ExecutionClient;
import network.superblock.simulator.ethereum.PlanningNode;
import network.superblock.simulator.ethereum.Transaction;
import network.superblock.simulator.opstack.OpNode;
import network.superblock.simulator.sequencer.Journal;

/**
 * A rollup with everything that its operator runs.
 *
 * @param members its sequencers; only under op-conductor are there several
 */
record Rollup(
    ChainId chain,
    BlockClock blockClock,
    long gasLimit,
    ClientConnection connection,
    PlanningNode planningNode,
    List<Service> members,
    Journal journal,
    Optional<OpNode> node) {

  ExecutionClient client() {
    return connection.client();
  }

  /** Returns the next block, as the leading sequencer announces it now. */
  AnnouncedBlock nextBlock() {
    var now = sequencer().clock().now();
    var head = client().head();
    var next =
        node.map(OpNode::attributes)
            .orElseGet(() -> blockClock.after(head.ref(), head.timestamp(), now));
    var dueIn = Duration.between(now, next.timestamp());
    var lead = node.isPresent() ? OpBlocks.LEAD : Duration.ZERO;
    return new AnnouncedBlock(
        next.parent(),
        next.timestamp().getEpochSecond(),
        gasLimit,
        next.feeRecipient(),
        next.randomness(),
        Transaction.BASE_FEE,
        L1Fees.NONE,
        ExecutionClient.COORDINATOR,
        LegPolicy.DEFAULT,
        notNegative(dueIn),
        notNegative(dueIn.minus(lead).minus(VotingTime.MARGIN)));
  }

  private static Duration notNegative(Duration time) {
    return time.isNegative() ? Duration.ZERO : time;
  }

  /** Returns the member that leads now. */
  Service sequencer() {
    return members.get(node.map(OpNode::leaderIndex).orElse(0));
  }
}
