package network.superblock.sequencer.domain.api;

import java.util.List;
import network.superblock.ethereum.Hash32;

/**
 * A persisted marker that tells a restarted OP sequencer whether it may give op-node a block before
 * replaying the slot log. See docs/spec/op-stack.md, "Restarts".
 *
 * <p>A closed note covers only this node's votes. But a sequencer votes only on top of the second
 * consecutive block that it returned to op-node itself, so no other op-conductor member has voted
 * on a block in {@code own}.
 *
 * @param isOpen whether a vote may be pending, or an xT outstanding or in doubt
 * @param own the last block that this sequencer returned to op-node. Until op-node makes it the
 *     head, it is preceded by its parent, if this sequencer returned that too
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
   * Records op-node's head. After a reorg or another sequencer's block, a restarted sequencer must
   * assume that a vote is pending.
   */
  public RestartNote withHead(Hash32 head) {
    return own.contains(head)
        ? new RestartNote(isOpen, own.subList(own.indexOf(head), own.size()))
        : withOpen(true);
  }
}
