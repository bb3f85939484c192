package network.superblock.sequencer.domain.api;

import java.util.List;
import network.superblock.ethereum.Hash32;

/**
 * A persisted marker that tells a restarted OP sequencer whether it may give op-node a block before
 * replaying the slot log. See docs/spec/op-stack.md, "Restarts".
 *
 * <p>The marker tracks only this node's votes. That suffices under op-conductor: a sequencer votes
 * only after producing two consecutive blocks itself, so no other node has voted on top of a block
 * in {@code own}.
 *
 * @param isOpen whether a vote may be pending, or a committed xT may still need to be included
 * @param own the hash of the last block that this sequencer produced. Until that block is the head,
 *     its parent's hash comes first, if this sequencer produced the parent too
 */
public record RestartNote(boolean isOpen, List<Hash32> own) {

  /**
   * The on-disk state that makes a restarted sequencer assume that a vote is pending. A corrupt or
   * missing file means the same.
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
   * Updates the restart marker for op-node's new head. Unless this sequencer produced that head,
   * the marker then says that a vote may be pending.
   */
  public RestartNote withHead(Hash32 head) {
    return own.contains(head)
        ? new RestartNote(isOpen, own.subList(own.indexOf(head), own.size()))
        : withOpen(true);
  }
}
