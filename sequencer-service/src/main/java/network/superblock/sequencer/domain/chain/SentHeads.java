package network.superblock.sequencer.domain.chain;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.block.HeadSignature;
import network.superblock.sequencer.domain.api.RecentHeads;

/**
 * Tracks the blocks that the rollup has sent, regardless of later verdicts. It counts rewinds, so
 * that the rollup never signs two different heads with the same height and rewind count.
 */
public final class SentHeads {

  /** Number of sent blocks to track, far more than can be awaiting a verdict. */
  private static final int CAPACITY = 1024;

  private final TreeMap<BlockNumber, Hash32> hashes = new TreeMap<>();

  /** The heights of the candidate blocks that came after the last sent block, by hash. */
  private final Map<Hash32, BlockNumber> candidates = new HashMap<>();

  /** The sent blocks loaded from disk at startup. */
  private RecentHeads persisted = RecentHeads.NONE;

  /** The rewind count in the block topic for each block that is both there and on disk. */
  private final Map<BlockNumber, Long> confirmed = new HashMap<>();

  private long rewinds;

  /** The last of the consecutive blocks sent since this process raised the rewind count. */
  private Optional<Hash32> recounted = Optional.empty();

  public long rewinds() {
    return rewinds;
  }

  /** Returns whether the block was sent, and not abandoned since. */
  public boolean holds(BlockRef block) {
    return block.hash().equals(hashes.get(block.number()));
  }

  /**
   * Returns whether the rollup has sent no block at this candidate's height. A process that read
   * the candidate in the block topic has also read all later blocks. If the brokers hide those
   * blocks, the {@link RecentHeads} still list them.
   */
  public boolean isOpen(BlockRef candidate) {
    return candidates.containsKey(candidate.hash());
  }

  /** Records a candidate block, ignoring old ones, which any topic writer can replay. */
  public void votedWith(L2Block candidate) {
    if (hashes.ceilingKey(candidate.number()) == null) {
      candidates.put(candidate.hash(), candidate.number());
    }
  }

  /** Returns whether the rollup has sent another block of this height. */
  public boolean contradicts(BlockRef block) {
    return hashes.containsKey(block.number()) && !holds(block);
  }

  /** Loads the state that an earlier process persisted. Call before reading any topic. */
  public void load(RecentHeads stored) {
    persisted = stored;
    rewinds = stored.rewinds();
    hashes.putAll(stored.hashes());
  }

  /**
   * Returns whether both the persisted heads and the block topic have a different block with the
   * same height and rewind count. Replacing a block raises the count, so we never sent this block.
   */
  boolean isForged(L2Block block) {
    var count = confirmed.get(block.number());
    return count != null && count == block.head().rewinds() && !isPersisted(block);
  }

  private boolean isPersisted(L2Block block) {
    return block.hash().equals(persisted.hashes().get(block.number()));
  }

  /** Records a block that an earlier process has sent. */
  void inherit(L2Block block) {
    if (isPersisted(block)) {
      confirmed.put(block.number(), block.head().rewinds());
    }
    // The persisted heads are stale: a process on another machine has rewound the chain.
    if (block.head().rewinds() > rewinds) {
      hashes.tailMap(block.number(), true).clear();
      candidates.clear();
    }
    if (block.head().rewinds() >= rewinds) {
      note(block);
    }
  }

  /** Adopts the rewind count of a head that we signed, as our Kafka records may be gone. */
  public void countFrom(HeadSignature signed) {
    rewinds = Math.max(rewinds, signed.rewinds());
  }

  /**
   * Records a block being sent, and returns it with its rewind count. A block at an evicted height
   * may replace another, so the count is raised. No tracked head is erased in that case, because
   * the publisher can request old blocks again.
   */
  L2Block send(L2Block block) {
    var isRecounted = recounted.equals(Optional.of(block.parentHash()));
    var mayReplace = hashes.ceilingKey(block.number()) != null && !holds(block.ref());
    // Avoid overflow: an attacker with a stolen old key may have maxed out the rewind count.
    var raises = mayReplace && !isRecounted && rewinds < Long.MAX_VALUE;
    var counted = block.withRewinds(raises ? rewinds + 1 : rewinds);
    recounted = Optional.of(block.hash()).filter(_ -> raises || isRecounted);
    note(counted);
    return counted;
  }

  private void note(L2Block block) {
    rewinds = block.head().rewinds();
    if (contradicts(block.ref())) {
      hashes.tailMap(block.number(), true).clear();
      candidates.clear();
    }
    candidates.values().removeIf(height -> height.compareTo(block.number()) <= 0);
    hashes.put(block.number(), block.hash());
    if (hashes.size() > CAPACITY) {
      hashes.pollFirstEntry();
    }
  }
}
