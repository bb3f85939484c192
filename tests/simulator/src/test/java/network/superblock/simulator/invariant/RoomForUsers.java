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
 * An honest user's transaction misses at most one block of an OP rollup. A rollup that restores xTs
 * or has had a fault of its own is not checked any further.
 */
final class RoomForUsers extends Invariant {

  private final Map<ChainId, OpNode> nodes;
  private final Set<ChainId> excused = new HashSet<>();
  private final Map<ChainId, Transaction> newest = new HashMap<>();

  /** This transaction was the newest when the block with that hash became the head. */
  private final Map<Hash32, Transaction> offeredAt = new HashMap<>();

  private final Blocks blocks;

  RoomForUsers(Blocks blocks, Map<ChainId, OpNode> nodes) {
    super("no user keeps others out of two blocks in a row");
    this.blocks = blocks;
    this.nodes = nodes;
  }

  void excuse(ChainId chain) {
    excused.add(chain);
  }

  void offered(ChainId chain, Transaction transaction) {
    newest.put(chain, transaction);
  }

  @Override
  void adopted(ExecutedBlock block) {
    var node = nodes.get(block.chain());
    if (node == null || node.isExposed(block.hash()) || node.isExposed(block.parentHash())) {
      excuse(block.chain());
    }
    var last = newest.get(block.chain());
    if (last == null || excused.contains(block.chain())) {
      return;
    }
    offeredAt.put(block.hash(), last);
    var due = offeredAt.get(blocks.parentOf(block).parentHash());
    require(
        due == null || block.after().account(due.sender()).nonce() > due.nonce(),
        () -> on(block.chain(), block.ref() + " and its parent lack " + due));
  }
}
