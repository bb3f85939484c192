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
 * Remembers the blocks that the rollup has sent, whatever the publisher has said of them since. It
 * counts the rewinds, so that the rollup never signs two heads with one height and one count.
 */
public final class SentHeads {

  /** This is far more than the blocks that may wait for a verdict. */
  private static final int CAPACITY = 1024;

  private final TreeMap<BlockNumber, Hash32> hashes = new TreeMap<>();

  /** The heights of the candidate blocks that came after the last sent block, by hash. */
  private final Map<Hash32, BlockNumber> candidates = new HashMap<>();

  /** The recent heads with which this process has started. */
  private RecentHeads recalled = RecentHeads.NONE;

  /** For each recalled head that the block topic has shown too, its count of rewinds there. */
  private final Map<BlockNumber, Long> confirmed = new HashMap<>();

  private long rewinds;

  /** This process has raised the count, and then sent the blocks up to this one in a row. */
  private Optional<Hash32> recounted = Optional.empty();

  public long rewinds() {
    return rewinds;
  }

  /** Says whether the block was sent, and not abandoned since. */
  public boolean holds(BlockRef block) {
    return block.hash().equals(hashes.get(block.number()));
  }

  /**
   * Says whether the rollup has sent no block of this candidate's height. A process that has read
   * the candidate in the block topic has also read all that followed it. If the brokers hide those
   * blocks, the {@link RecentHeads} still show them.
   */
  public boolean isOpen(BlockRef candidate) {
    return candidates.containsKey(candidate.hash());
  }

  /** Notes a candidate block. Anybody who may write to the topic can repeat an old one. */
  public void votedWith(L2Block candidate) {
    if (hashes.ceilingKey(candidate.number()) == null) {
      candidates.put(candidate.hash(), candidate.number());
    }
  }

  /** Says whether the rollup has sent another block of this height. */
  public boolean contradicts(BlockRef block) {
    return hashes.containsKey(block.number()) && !holds(block);
  }

  /** Starts from what an earlier process has stored. Call it before anything is read. */
  public void recall(RecentHeads stored) {
    recalled = stored;
    rewinds = stored.rewinds();
    hashes.putAll(stored.hashes());
  }

  /**
   * Says whether the recent heads and the block topic both have another block of this height, with
   * this count. A process that replaces a block of the topic raises the count, so none sent this.
   */
  boolean isForged(L2Block block) {
    var count = confirmed.get(block.number());
    return count != null && count == block.head().rewinds() && !isRecalled(block);
  }

  private boolean isRecalled(L2Block block) {
    return block.hash().equals(recalled.hashes().get(block.number()));
  }

  /** Notes a block that an earlier process has sent. */
  void inherit(L2Block block) {
    if (isRecalled(block)) {
      confirmed.put(block.number(), block.head().rewinds());
    }
    // The file is out of date: a process with another disk has rewound.
    if (block.head().rewinds() > rewinds) {
      hashes.tailMap(block.number(), true).clear();
      candidates.clear();
    }
    if (block.head().rewinds() >= rewinds) {
      note(block);
    }
  }

  /** Takes the count of a head that the rollup has signed. Its own records may be gone. */
  public void countFrom(HeadSignature signed) {
    rewinds = Math.max(rewinds, signed.rewinds());
  }

  /**
   * Notes a block that goes out now, and returns it with its count of rewinds. A block whose height
   * is forgotten may replace another, so it gets a new count. But it erases no head, because the
   * publisher can ask for old blocks again.
   */
  L2Block send(L2Block block) {
    var isRecounted = recounted.equals(Optional.of(block.parentHash()));
    var mayReplace = hashes.ceilingKey(block.number()) != null && !holds(block.ref());
    // The thief of an old key can have pushed the count to its end.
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
