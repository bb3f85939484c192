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
 * that the rollup never signs two different heads with the same height and reorg count.
 */
public final class SentHeads {

  /** Number of sent blocks to track, far more than can be awaiting a verdict. */
  private static final int CAPACITY = 1024;

  private final TreeMap<BlockNumber, Hash32> hashes = new TreeMap<>();

  /** The heights of the candidate blocks above the last sent block, by hash. */
  private final Map<Hash32, BlockNumber> candidates = new HashMap<>();

  /** The hashes of the blocks sent before the last restart, as loaded from disk. */
  private RecentHeads persisted = RecentHeads.NONE;

  /**
   * The signed reorg count of each block sent before the restart, by height. A block is listed only
   * if Kafka and the disk agree on its hash.
   */
  private final Map<BlockNumber, Long> confirmed = new HashMap<>();

  private long rewinds;

  /**
   * The last block sent on the fork that began with this process's latest reorg. A child of this
   * block is not another reorg, so it does not increment the reorg count.
   */
  private Optional<Hash32> recounted = Optional.empty();

  public long rewinds() {
    return rewinds;
  }

  /** Returns whether the block was sent to the block store, and not replaced since. */
  public boolean holds(BlockRef block) {
    return block.hash().equals(hashes.get(block.number()));
  }

  /**
   * Returns whether a candidate block can still become canonical, because the rollup has sent no
   * block at its height. Blocks sent before a restart count too, even if Kafka hides them.
   */
  public boolean isOpen(BlockRef candidate) {
    return candidates.containsKey(candidate.hash());
  }

  /**
   * Records a candidate block that was voted on, unless a block at its height was already sent.
   * Anyone who can write to the Kafka topic could replay such an old candidate.
   */
  public void votedWith(L2Block candidate) {
    if (hashes.ceilingKey(candidate.number()) == null) {
      candidates.put(candidate.hash(), candidate.number());
    }
  }

  /** Returns whether the rollup has sent another block of this height. */
  public boolean contradicts(BlockRef block) {
    return hashes.containsKey(block.number()) && !holds(block);
  }

  /** Loads the sent block hashes and reorg count from disk. Call before reading from Kafka. */
  public void load(RecentHeads stored) {
    persisted = stored;
    rewinds = stored.rewinds();
    hashes.putAll(stored.hashes());
  }

  /**
   * Returns whether a block from Kafka is forged: this sequencer is known to have signed a
   * different block with the same height and reorg count, which it never does twice.
   */
  boolean isForged(L2Block block) {
    var count = confirmed.get(block.number());
    return count != null && count == block.head().rewinds() && !isPersisted(block);
  }

  private boolean isPersisted(L2Block block) {
    return block.hash().equals(persisted.hashes().get(block.number()));
  }

  /** Records a block that a previous sequencer process sent to the block store. */
  void inherit(L2Block block) {
    if (isPersisted(block)) {
      confirmed.put(block.number(), block.head().rewinds());
    }
    // A higher reorg count means that another machine's sequencer has replaced our sent blocks.
    if (block.head().rewinds() > rewinds) {
      hashes.tailMap(block.number(), true).clear();
      candidates.clear();
    }
    if (block.head().rewinds() >= rewinds) {
      note(block);
    }
  }

  /**
   * Restores the sequencer's reorg count from one of its own block signatures, in case Kafka has
   * deleted the records that held the count.
   */
  public void countFrom(HeadSignature signed) {
    rewinds = Math.max(rewinds, signed.rewinds());
  }

  /**
   * Records a block that is being sent, and returns it with the reorg count to sign. The count is
   * incremented if the block may replace one that was sent earlier.
   */
  L2Block send(L2Block block) {
    var isRecounted = recounted.equals(Optional.of(block.parentHash()));
    var mayReplace = hashes.ceilingKey(block.number()) != null && !holds(block.ref());
    // Guard against overflow: a thief of an old key may have signed the maximum reorg count.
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
