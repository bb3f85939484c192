package network.superblock.sequencer.domain.opstack;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.block.BrokenXt;

/**
 * Follows op-node's head block by block to track which xTs the chain contains. After a reorg it
 * walks back from its tip, the last processed block, to the common ancestor.
 */
final class FollowedChain {

  /** How many recent blocks stay in memory. A deeper reorg fetches from the block store. */
  private static final int KEPT_LINKS = 1024;

  /**
   * A canonical block's hash, parent hash and xT ids.
   *
   * @param ended the xTs that need no more inclusion: those in the block, followed by the committed
   *     xTs that the block declares will never execute
   */
  record Link(BlockRef block, Hash32 parentHash, List<XtId> held, List<XtId> ended) {
    static Link of(L2Block block) {
      var ended =
          Stream.concat(block.includedXts().stream(), block.broken().stream().map(BrokenXt::xt));
      return new Link(block.ref(), block.parentHash(), block.includedXts(), ended.toList());
    }

    BlockRef parent() {
      return new BlockRef(new BlockNumber(block.number().value() - 1), parentHash);
    }
  }

  private enum Position {
    /**
     * op-node's head has jumped, so it is unknown whether the last processed block is canonical.
     */
    UNCHECKED,
    IN_CHAIN,
    DROPPED
  }

  private final TreeMap<BlockNumber, Link> links = new TreeMap<>();
  private final Set<XtId> ended = new HashSet<>();
  private BlockRef tip;
  private BlockRef head;
  private Position position = Position.IN_CHAIN;

  FollowedChain(BlockRef head) {
    this.tip = head;
    this.head = head;
  }

  /** Returns the last block of op-node's chain that the sequencer has processed. */
  BlockRef tip() {
    return tip;
  }

  boolean isAtHead() {
    return tip.equals(head);
  }

  /** Returns whether the last processed block is known to be in op-node's canonical chain. */
  boolean isTipInChain() {
    return position == Position.IN_CHAIN;
  }

  boolean isTipDropped() {
    return position == Position.DROPPED;
  }

  /** Returns whether a processed block includes the xT or declares that it will never execute. */
  boolean hasEnded(XtId xt) {
    return ended.contains(xt);
  }

  /** Returns whether the sequencer's view of the chain has a different block at this height. */
  boolean contradicts(BlockRef block) {
    var link = links.get(block.number());
    return link != null && !link.block().equals(block);
  }

  /** Returns whether this is one of the processed blocks that are still in memory. */
  boolean contains(BlockRef block) {
    return links.containsKey(block.number()) && !contradicts(block);
  }

  /** Returns the canonical block below the processed blocks that are still in memory. */
  BlockRef base() {
    return links.isEmpty() ? tip : links.firstEntry().getValue().parent();
  }

  /** Forgets all processed blocks, and follows op-node's chain from the given block onwards. */
  void startAt(BlockRef block) {
    links.clear();
    ended.clear();
    tip = block;
    locateTip();
  }

  void moveTo(BlockRef newHead, Hash32 parentHash) {
    var isChild = parentHash.equals(head.hash());
    head = newHead;
    if (!isChild || position != Position.IN_CHAIN) {
      locateTip();
    }
  }

  private void locateTip() {
    if (isAtHead()) {
      position = Position.IN_CHAIN;
    } else {
      position = tip.number().compareTo(head.number()) < 0 ? Position.UNCHECKED : Position.DROPPED;
    }
  }

  /** Returns the number of the next block to read from the execution client. */
  Optional<BlockNumber> toRead() {
    return isAtHead() || isTipDropped() ? Optional.empty() : Optional.of(tip.number().next());
  }

  /**
   * Checks for a reorg: returns and records whether the next canonical block is a child of the last
   * processed block.
   */
  boolean leadsTo(Hash32 parentHash) {
    position = parentHash.equals(tip.hash()) ? Position.IN_CHAIN : Position.DROPPED;
    return isTipInChain();
  }

  /** Extends the sequencer's view of the chain by one block. */
  void append(L2Block block) {
    var link = Link.of(block);
    links.put(block.number(), link);
    ended.addAll(link.ended());
    tip = block.ref();
    if (position != Position.IN_CHAIN || tip.number().compareTo(head.number()) >= 0) {
      locateTip();
    }
  }

  /** Returns the last processed block's parent hash and xTs; empty if they are not in memory. */
  Optional<Link> last() {
    return Optional.ofNullable(links.get(tip.number()));
  }

  /** Steps back from a reorged-out block to its parent, towards the common ancestor. */
  void stepBack(Link last) {
    links.remove(tip.number());
    last.ended().forEach(ended::remove);
    tip = last.parent();
    locateTip();
  }

  void forgetOlderThan(BlockRef accepted) {
    while (links.size() > KEPT_LINKS && links.firstKey().compareTo(accepted.number()) < 0) {
      links.pollFirstEntry().getValue().ended().forEach(ended::remove);
    }
  }
}
