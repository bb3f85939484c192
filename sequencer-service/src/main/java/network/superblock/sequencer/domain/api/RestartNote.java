package network.superblock.sequencer.domain.api;

import java.util.List;
import network.superblock.ethereum.Hash32;

/**
 * Tells the next process of an OP rollup's sequencer whether it may give op-node a block before it
 * has read the log. See docs/spec/op-stack.md, "Restarts".
 *
 * <p>A closed note speaks only for this disk's own votes. But each sequencer votes only on the
 * second block in a row that it has handed to op-node itself, so no other member of op-conductor
 * has voted on one of {@code own}.
 *
 * @param isOpen whether a vote may be open, or an xT owed or in doubt
 * @param own the block that this sequencer has handed to op-node last. Until op-node chooses it,
 *     its parent comes first, if the sequencer has handed that out too
 */
public record RestartNote(boolean isOpen, List<Hash32> own) {

  /** A process has this note if its file is open, damaged or lost. */
  public static final RestartNote OPEN = new RestartNote(true, List.of());

  public RestartNote {
    own = List.copyOf(own);
  }

  /** Says whether the client's own block on this parent can break no xT. */
  public boolean allows(Hash32 parent) {
    return !isOpen && own.contains(parent);
  }

  public RestartNote withOpen(boolean open) {
    return new RestartNote(open, own);
  }

  /** Notes the block with which getPayload is answered, whoever has built it. */
  public RestartNote handingOut(Hash32 parent, Hash32 block) {
    return new RestartNote(isOpen, own.contains(parent) ? List.of(parent, block) : List.of(block));
  }

  /** Notes op-node's head. A rewind or another member's block opens the note. */
  public RestartNote choosing(Hash32 head) {
    return own.contains(head)
        ? new RestartNote(isOpen, own.subList(own.indexOf(head), own.size()))
        : withOpen(true);
  }
}
