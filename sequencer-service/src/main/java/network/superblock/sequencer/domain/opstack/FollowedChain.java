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
 * Follows op-node's head block by block, and so learns which xTs the chain holds. If the last block
 * that it knows is no longer in the chain, it steps back until one is.
 */
final class FollowedChain {

  /** Older accepted blocks are fetched from the block store if a rewind reaches them. */
  private static final int KEPT_LINKS = 1024;

  /**
   * A block of the chain without its content.
   *
   * @param ended the xTs that it holds, followed by those that it gives up
   */
  record Link(BlockRef block, Hash32 parentHash, List<XtId> held, List<XtId> ended) {
    static Link of(L2Block block) {
      var ended =
          Stream.concat(block.includedXts().stream(), block.broken().stream().map(BrokenXt::xt));
      return new Link(block.ref(), block.parentHash(), block.includedXts(), ended.toList());
    }
  }

  private enum Position {
    /** The head has jumped, so the chain may lack the tip. */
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

  /** Returns the last block that is known. */
  BlockRef tip() {
    return tip;
  }

  boolean isAtHead() {
    return tip.equals(head);
  }

  /** Says whether the tip is known to be the head or one of its ancestors. */
  boolean isTipInChain() {
    return position == Position.IN_CHAIN;
  }

  boolean isTipDropped() {
    return position == Position.DROPPED;
  }

  /** Says whether a block up to the tip holds the xT, or gives it up. */
  boolean hasEnded(XtId xt) {
    return ended.contains(xt);
  }

  /** Says whether the chain up to the tip has another block at this one's height. */
  boolean contradicts(BlockRef block) {
    var link = links.get(block.number());
    return link != null && !link.block().equals(block);
  }

  /** Forgets all blocks, and goes on after this one. */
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

  /** Returns the number of the block that the client must hand out next. */
  Optional<BlockNumber> toRead() {
    return isAtHead() || isTipDropped() ? Optional.empty() : Optional.of(tip.number().next());
  }

  /** Takes the chain's block above the tip. Returns whether it is the tip's child. */
  boolean leadsTo(Hash32 parentHash) {
    position = parentHash.equals(tip.hash()) ? Position.IN_CHAIN : Position.DROPPED;
    return isTipInChain();
  }

  /** Makes a child of the tip the tip. */
  void append(L2Block block) {
    var link = Link.of(block);
    links.put(block.number(), link);
    ended.addAll(link.ended());
    tip = block.ref();
    if (position != Position.IN_CHAIN || tip.number().compareTo(head.number()) >= 0) {
      locateTip();
    }
  }

  /** Returns the tip's link; empty if the tip is older than what this process has seen. */
  Optional<Link> last() {
    return Optional.ofNullable(links.get(tip.number()));
  }

  /** Makes the parent of the dropped tip the tip. */
  void stepBack(Link last) {
    links.remove(tip.number());
    last.ended().forEach(ended::remove);
    tip = new BlockRef(new BlockNumber(tip.number().value() - 1), last.parentHash());
    locateTip();
  }

  void forgetOlderThan(BlockRef accepted) {
    while (links.size() > KEPT_LINKS && links.firstKey().compareTo(accepted.number()) < 0) {
      links.pollFirstEntry().getValue().ended().forEach(ended::remove);
    }
  }
}
