package network.superblock.sequencer.domain.api;

import java.util.List;
import network.superblock.ethereum.Hash32;

/**
 * A marker on disk that tells a restarted OP sequencer whether a vote may be pending. If none can
 * be, it may give op-node a block before replaying Kafka. See docs/spec/op-stack.md, "Restarts".
 *
 * <p>The marker need not track the votes of other op-conductor nodes. A node votes only after
 * producing two consecutive blocks itself, so no other node has voted on top of this node's blocks.
 *
 * @param isOpen whether a vote may be pending, or a committed xT may still need to be included
 * @param own the hash of the last block that this sequencer produced. While that block is not yet
 *     the head, the list starts with its parent's hash if this sequencer produced the parent too
 */
public record RestartNote(boolean isOpen, List<Hash32> own) {

  /**
   * The marker that tells a restarted sequencer that a vote may be pending. It is also the default
   * if the marker's file is corrupt or missing.
   */
  public static final RestartNote OPEN = new RestartNote(true, List.of());

  public RestartNote {
    own = List.copyOf(own);
  }

  /** Returns whether a block without xTs on this parent is safe, because no xT can be pending. */
  public boolean allows(Hash32 parent) {
    return !isOpen && own.contains(parent);
  }

  public RestartNote withOpen(boolean open) {
    return new RestartNote(open, own);
  }

  /** Records the block returned by getPayload, regardless of who built it. */
  public RestartNote withPayload(Hash32 parent, Hash32 block) {
    return new RestartNote(isOpen, own.contains(parent) ? List.of(parent, block) : List.of(block));
  }

  /**
   * Updates the restart marker for op-node's new head. If this sequencer did not produce that head,
   * another node may have voted on top of it, so the marker says that a vote may be pending.
   */
  public RestartNote withHead(Hash32 head) {
    return own.contains(head)
        ? new RestartNote(isOpen, own.subList(own.indexOf(head), own.size()))
        : withOpen(true);
  }
}
