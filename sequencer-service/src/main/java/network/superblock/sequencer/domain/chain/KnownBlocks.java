package network.superblock.sequencer.domain.chain;

import java.util.LinkedHashMap;
import java.util.Optional;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.block.BlockLimits;
import network.superblock.protocol.message.L2Block;

/**
 * Caches the rollup's recently sent, read or fetched blocks and candidate blocks. The execution
 * client may have lost some of them, or never had them.
 */
public final class KnownBlocks {

  private static final int CAPACITY = 128;

  /**
   * The block cache's capacity. It is twice the limit on the bytes of blocks that await a verdict,
   * so that those blocks are not evicted.
   */
  private static final long CAPACITY_BYTES = 2 * BlockLimits.WINDOW_BYTES;

  private final LinkedHashMap<Hash32, L2Block> blocks = new LinkedHashMap<>();

  /**
   * Caches a block, and evicts the oldest beyond the capacity. Ignores the genesis block, which is
   * never sent and has no parent to walk back to.
   */
  public void add(L2Block block) {
    if (block.number().value() == 0) {
      return;
    }
    blocks.putLast(block.hash(), block);
    while (blocks.size() > CAPACITY
        || blocks.values().stream().mapToLong(L2Block::size).sum() > CAPACITY_BYTES) {
      blocks.pollFirstEntry();
    }
  }

  /**
   * Returns the cached block with this hash and number. The number is checked too, because the
   * reference may come from an untrusted record.
   */
  public Optional<L2Block> find(BlockRef ref) {
    return Optional.ofNullable(blocks.get(ref.hash())).filter(block -> block.ref().equals(ref));
  }
}
