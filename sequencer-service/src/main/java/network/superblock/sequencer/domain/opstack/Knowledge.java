package network.superblock.sequencer.domain.opstack;

import network.superblock.sequencer.domain.api.SequencerInput.HeadChosen;

/**
 * Says whether this process knows what the next block owes. See docs/spec/op-stack.md, "Restarts".
 *
 * <p>{@code ownBlocks} counts the blocks at the end of the chain that this sequencer has chosen
 * since it read another's claim. A closed note vouches for the first ones.
 */
sealed interface Knowledge {

  /**
   * A vote and a closed note need so many own blocks. One is too few: the last leader may have
   * handed out the same block just as it lost the lead, and then takes that block for its own too.
   */
  int OWN_BLOCKS_NEEDED = 2;

  /** op-node has not called yet. Its first fork choice comes with the note. */
  record NoForkChoice(long ownBlocks) implements Knowledge {}

  /** Another process may have voted. Invariant: the note is open, and op-node gets no block. */
  record Missing() implements Knowledge {}

  /** The note or the log has told it, and no other process has made a block since. */
  record Complete(long ownBlocks) implements Knowledge {}

  /** Says how op-node has come to its new head. */
  enum Move {
    /** This sequencer has chosen the block. */
    OWN,
    /** This process follows the chain, and sees for itself what a rewind takes. */
    FOLLOWED,
    /** Another process may have voted on the new head. */
    FOREIGN
  }

  static Knowledge atStart() {
    return new NoForkChoice(OWN_BLOCKS_NEEDED);
  }

  /** Takes op-node's first fork choice, or a later one that moves the head. */
  default Knowledge after(HeadChosen choice, Move move) {
    return switch (this) {
      case NoForkChoice(var own) ->
          choice.note().allows(choice.head().hash()) ? new Complete(own) : new Missing();
      case Missing _ -> this;
      case Complete(var own) ->
          switch (move) {
            case OWN -> new Complete(own + 1);
            case FOLLOWED -> new Complete(0);
            case FOREIGN -> new Missing();
          };
    };
  }

  /** Counts our blocks anew, because the process that has claimed may still hand out the next. */
  default Knowledge afterClaimOfAnother() {
    return switch (this) {
      case NoForkChoice _ -> new NoForkChoice(0);
      case Missing _ -> this;
      case Complete _ -> new Complete(0);
    };
  }

  /** Says whether no other process can have voted on the head. A closed note needs that too. */
  default boolean allowsVote() {
    return this instanceof Complete(var own) && own >= OWN_BLOCKS_NEEDED;
  }
}
