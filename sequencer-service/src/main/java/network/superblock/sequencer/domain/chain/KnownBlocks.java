package network.superblock.sequencer.domain.chain;

import java.util.LinkedHashMap;
import java.util.Optional;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.block.BlockLimits;
import network.superblock.protocol.message.L2Block;

/**
 * The rollup's blocks and candidate blocks that were sent, read or fetched last. The execution
 * client may have lost some of them, or never had them.
 */
public final class KnownBlocks {

  private static final int CAPACITY = 128;

  /** Twice the outbox's window, so that every block without a verdict stays known. */
  private static final long CAPACITY_BYTES = 2 * BlockLimits.WINDOW_BYTES;

  private final LinkedHashMap<Hash32, L2Block> blocks = new LinkedHashMap<>();

  /**
   * Remembers a block, and forgets the oldest ones beyond the capacity. Block 0 is left out: nobody
   * sends it, and a walk back could not go on from it.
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
   * Looks a block up by its hash. The number must match too, because an opening or a child can
   * claim any height for a hash.
   */
  public Optional<L2Block> find(BlockRef ref) {
    return Optional.ofNullable(blocks.get(ref.hash())).filter(block -> block.ref().equals(ref));
  }
}
