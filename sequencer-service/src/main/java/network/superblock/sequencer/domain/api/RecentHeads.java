package network.superblock.sequencer.domain.api;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.block.BlockLimits;
import network.superblock.protocol.message.L2Block;

/**
 * The blocks that a sequencer sent most recently. They are persisted before sending, so that
 * dishonest Kafka brokers cannot hide them after a restart. See docs/spec/recovery.md, "Sent blocks
 * stay".
 *
 * @param rewinds the highest reorg count that the sequencer has signed
 * @param hashes the block hashes by height, enough to cover all blocks that await a verdict (Q10)
 */
public record RecentHeads(long rewinds, SortedMap<BlockNumber, Hash32> hashes) {

  /** The empty history: the sequencer has sent no block yet, or has lost its data directory. */
  public static final RecentHeads NONE = new RecentHeads(0, new TreeMap<>());

  public RecentHeads {
    if (rewinds < 0) {
      throw new IllegalArgumentException("rewinds must not be negative");
    }
    hashes = Collections.unmodifiableSortedMap(new TreeMap<>(hashes));
  }

  /** Records a block's hash before it is sent. If it replaces a block, later hashes are dropped. */
  public RecentHeads with(L2Block block) {
    var count = block.head().rewinds();
    if (count < rewinds) {
      return this;
    }
    var replaces = !hashes.getOrDefault(block.number(), block.hash()).equals(block.hash());
    var kept = new TreeMap<>(replaces ? hashes.headMap(block.number()) : hashes);
    kept.put(block.number(), block.hash());
    if (kept.size() > BlockLimits.WINDOW) {
      kept.pollFirstEntry();
    }
    return new RecentHeads(count, kept);
  }
}
