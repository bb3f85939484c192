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

  /**
   * The rewind count that each sent block was signed with, for the blocks that both Kafka and the
   * local disk confirm.
   */
  private final Map<BlockNumber, Long> confirmed = new HashMap<>();

  private long rewinds;

  /**
   * The newest block sent on the branch for which this process last raised the rewind count in its
   * signed heads. Sending this block's child is not another reorg, so the counter stays.
   */
  private Optional<Hash32> recounted = Optional.empty();

  public long rewinds() {
    return rewinds;
  }

  /** Returns whether the block was sent, and not abandoned since. */
  public boolean holds(BlockRef block) {
    return block.hash().equals(hashes.get(block.number()));
  }

  /**
   * Returns whether a block that was voted on can still be adopted, because the rollup has sent no
   * block at its height. A restarted process knows the later blocks from Kafka or, if the brokers
   * hide them, from the {@link RecentHeads} on disk.
   */
  public boolean isOpen(BlockRef candidate) {
    return candidates.containsKey(candidate.hash());
  }

  /**
   * Records a block that was voted on, unless the sent chain has already reached its height. Anyone
   * who can write to the Kafka topic could replay such an old block.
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

  /** Loads the state that an earlier process persisted. Call before reading any topic. */
  public void load(RecentHeads stored) {
    persisted = stored;
    rewinds = stored.rewinds();
    hashes.putAll(stored.hashes());
  }

  /**
   * Returns whether we cannot have sent this block, because disk and Kafka agree that we signed
   * another with the same height and rewind count. Replacing a block always raises that counter.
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

  /**
   * Raises our rewind count to the value in a head that we signed earlier, since the Kafka records
   * that held the counter may be gone.
   */
  public void countFrom(HeadSignature signed) {
    rewinds = Math.max(rewinds, signed.rewinds());
  }

  /**
   * Records a block being sent, and returns it with the rewind count to sign. The counter rises if
   * the block may replace a sent one, which includes any block too old to be tracked. Such an old
   * block erases no newer entry, because the publisher can request old blocks again.
   */
  L2Block send(L2Block block) {
    var isRecounted = recounted.equals(Optional.of(block.parentHash()));
    var mayReplace = hashes.ceilingKey(block.number()) != null && !holds(block.ref());
    // Avoid overflow: an attacker with a stolen old key may have signed a head whose rewind count
    // is at the maximum.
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
