package network.superblock.blockstore.domain.validation;

import java.time.Duration;
import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.block.L1Depth;
import network.superblock.protocol.message.L2Block;

/**
 * Wraps another block check, and also rejects an OP candidate block whose L1 origin is so recent
 * that L1 may reorg it. Regular blocks are exempt, because the rollup cannot replace them.
 */
public record L1DepthCheck(BlockCheck first, Duration minL1Depth) implements BlockCheck {

  @Override
  public BlockValidity check(ExpectedBlock expected, L2Block block) {
    var validity = first.check(expected, block);
    if (!(validity instanceof BlockValidity.Valid valid)
        || expected.kind() != RollupKind.OP_STACK
        || expected.committed().containsAll(expected.bundles().keySet())) {
      return validity;
    }
    var depth = L1Depth.of(transactionsOf(block), valid.head().timestamp());
    return depth.compareTo(minL1Depth) >= 0
        ? valid
        : new BlockValidity.Invalid(
            BlockFault.SHALLOW_L1_ORIGIN,
            "its L1 origin is %d s deep, and the network requires %d s"
                .formatted(depth.toSeconds(), minL1Depth.toSeconds()));
  }

  @Override
  public BlockValidity checkWithoutXts(ExpectedBlock expected, L2Block block) {
    return first.checkWithoutXts(expected, block);
  }

  private static List<Bytes> transactionsOf(L2Block block) {
    try {
      return EthereumBlock.decode(block.block()).transactions();
    } catch (MalformedRlpException malformed) {
      throw new IllegalStateException("checked before: " + block.hash(), malformed);
    }
  }
}
