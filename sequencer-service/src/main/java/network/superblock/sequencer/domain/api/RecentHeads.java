package network.superblock.sequencer.domain.api;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.block.BlockLimits;
import network.superblock.protocol.message.L2Block;

/**
 * The blocks that a sequencer sent most recently. They are persisted before sending, so that the
 * brokers cannot hide them from the next process. See docs/spec/recovery.md, "Sent blocks stay".
 *
 * @param rewinds the highest rewind count that the sequencer has signed
 * @param hashes one send window of blocks (Q10), the most that can be lost on the way to Kafka
 */
public record RecentHeads(long rewinds, SortedMap<BlockNumber, Hash32> hashes) {

  /** The sequencer has sent nothing yet, or has lost its file. */
  public static final RecentHeads NONE = new RecentHeads(0, new TreeMap<>());

  public RecentHeads {
    if (rewinds < 0) {
      throw new IllegalArgumentException("rewinds must not be negative");
    }
    hashes = Collections.unmodifiableSortedMap(new TreeMap<>(hashes));
  }

  /** Adds a block about to be sent. If it replaces a known block, later entries are dropped. */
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
