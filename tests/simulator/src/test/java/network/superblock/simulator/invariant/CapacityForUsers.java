package network.superblock.simulator.invariant;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.simulator.ethereum.Blocks;
import network.superblock.simulator.ethereum.ExecutedBlock;
import network.superblock.simulator.ethereum.Transaction;
import network.superblock.simulator.opstack.OpNode;

/**
 * An honest user's transaction misses at most one block of an OP rollup. Blocks during a fault of
 * the rollup's own do not count. After a rewind or a block without us, a rollup may restore xTs for
 * longer than a history lasts, so it is not checked any further.
 */
final class CapacityForUsers extends Invariant {

  private final Map<ChainId, OpNode> nodes;
  private final Set<ChainId> unchecked = new HashSet<>();
  private final Map<ChainId, Transaction> newest = new HashMap<>();

  /** This transaction was the newest when the block with that hash became the head. */
  private final Map<Hash32, Transaction> offeredAt = new HashMap<>();

  private final Blocks blocks;
  private final BlocksOnTime delays;

  CapacityForUsers(Blocks blocks, Map<ChainId, OpNode> nodes, BlocksOnTime delays) {
    super("no user keeps others out of two blocks in a row");
    this.blocks = blocks;
    this.nodes = nodes;
    this.delays = delays;
  }

  void offered(ChainId chain, Transaction transaction) {
    newest.put(chain, transaction);
  }

  @Override
  void adopted(ExecutedBlock block) {
    var node = nodes.get(block.chain());
    if (node == null || node.isExposed(block.hash()) || node.isExposed(block.parentHash())) {
      unchecked.add(block.chain());
    }
    var last = newest.get(block.chain());
    // After an early restart, a client adopts the genesis block again.
    if (last == null || block.number().value() == 0 || unchecked.contains(block.chain())) {
      return;
    }
    offeredAt.put(block.hash(), last);
    var parent = blocks.parentOf(block);
    if (delays.isExcused(block.chain(), parent.timestamp())) {
      return;
    }
    var due = offeredAt.get(parent.parentHash());
    require(
        due == null || block.after().account(due.sender()).nonce() > due.nonce(),
        () -> on(block.chain(), block.ref() + " and its parent lack " + due));
  }
}
