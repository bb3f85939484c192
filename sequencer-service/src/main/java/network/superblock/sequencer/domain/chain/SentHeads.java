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
 * Tracks the blocks that the rollup has sent to the block store, and counts its reorgs. Each block
 * is signed with that count, so that no two different blocks are signed with the same height and
 * count.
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
   * For each block sent before the restart, by height, the reorg count with which it was signed. A
   * block is listed only if its hash in Kafka matches the hash on disk.
   */
  private final Map<BlockNumber, Long> confirmed = new HashMap<>();

  private long rewinds;

  /**
   * The last block sent since this process incremented the reorg count. Its child belongs to the
   * same reorg, so sending that child does not increment the count again.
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
   * Returns whether a candidate block that was voted on can still become canonical. It cannot once
   * the rollup has sent a block at its height, even before a restart.
   */
  public boolean isOpen(BlockRef candidate) {
    return candidates.containsKey(candidate.hash());
  }

  /**
   * Records a candidate block that was voted on. Ignores it if a block at its height was already
   * sent, because an attacker could replay old candidate blocks through Kafka.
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
   * Returns whether a block read from Kafka must be forged. That is so if this sequencer signed a
   * different block with the same height and reorg count, because it signs only one such block.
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
    // If the block has a higher reorg count than ours, a sequencer on another machine has reorged
    // the chain. Forget the blocks that we sent from this height on.
    if (block.head().rewinds() > rewinds) {
      hashes.tailMap(block.number(), true).clear();
      candidates.clear();
    }
    if (block.head().rewinds() >= rewinds) {
      note(block);
    }
  }

  /**
   * Restores the rollup's reorg count from a signed block head, which includes the count. This is
   * needed after a restart if Kafka has already deleted the rollup's blocks.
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
    // Never increment the reorg count past its maximum. An attacker with a stolen old key could
    // have signed a block with that value to cause an overflow.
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
