package network.superblock.sequencer.domain.api;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.block.BlockLimits;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;

/**
 * The blocks that a sequencer sent most recently. They are persisted before sending, so that
 * dishonest Kafka brokers cannot hide them after a restart. See docs/spec/recovery.md, "Sent blocks
 * stay".
 *
 * @param rewinds the highest reorg count that the sequencer has signed
 * @param hashes the block hashes by height, enough to cover all blocks that await a verdict (Q10)
 * @param voted the height of the last candidate block that was sent; 0 if there is none
 */
public record RecentHeads(long rewinds, SortedMap<BlockNumber, Hash32> hashes, BlockNumber voted) {

  /** The empty history: the sequencer has sent no block yet, or has lost its data directory. */
  public static final RecentHeads NONE = new RecentHeads(0, new TreeMap<>(), new BlockNumber(0));

  /** A height that no sent block reaches, so that the vote counts as open. */
  public static final BlockNumber UNKNOWN_VOTE = new BlockNumber(Long.MAX_VALUE);

  public RecentHeads {
    if (rewinds < 0) {
      throw new IllegalArgumentException("rewinds must not be negative");
    }
    hashes = Collections.unmodifiableSortedMap(new TreeMap<>(hashes));
  }

  /** Returns the height of the last sent block; 0 if there is none. */
  public BlockNumber last() {
    return hashes.isEmpty() ? new BlockNumber(0) : hashes.lastKey();
  }

  /**
   * Returns whether the chain that ends with {@code head} may yet be replaced: by a candidate block
   * whose height no sent block has reached, or by sent blocks that the client has lost.
   */
  public boolean mayReplace(BlockRef head) {
    var sent = last();
    return voted.compareTo(sent) > 0
        || sent.compareTo(head.number()) > 0
        || !hashes.getOrDefault(head.number(), head.hash()).equals(head.hash());
  }

  /** Returns these heads for a process whose predecessor may have voted without this disk. */
  public RecentHeads withUnknownVote() {
    return new RecentHeads(rewinds, hashes, UNKNOWN_VOTE);
  }

  /** Records a message before it is sent, if it is a block or a candidate block. */
  public RecentHeads with(ProtocolMessage message) {
    return switch (message) {
      case L2Block block -> withBlock(block);
      case CandidateBlock candidate -> new RecentHeads(rewinds, hashes, candidate.block().number());
      default -> this;
    };
  }

  /** Records a block's hash before it is sent. If it replaces a block, later hashes are dropped. */
  private RecentHeads withBlock(L2Block block) {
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
    return new RecentHeads(count, kept, voted);
  }
}
