package network.superblock.sequencer.domain.opstack;

import network.superblock.sequencer.domain.api.SequencerInput.HeadChosen;

/**
 * Tracks whether this process knows which committed xTs the next block must include. See
 * docs/spec/op-stack.md, "Restarts".
 *
 * <p>{@code ownBlocks} counts the consecutive latest blocks that this sequencer has produced since
 * it read another process's claim. A closed restart note accounts for the initial count.
 */
sealed interface OpRecoveryState {

  /**
   * Consecutive own blocks required before voting or closing the restart note. One is too few: the
   * previous leader may have produced an identical block as it lost leadership, and count it as its
   * own too.
   */
  int OWN_BLOCKS_NEEDED = 2;

  /** op-node has not called yet. The restart note is evaluated at its first fork choice. */
  record NoForkChoice(long ownBlocks) implements OpRecoveryState {}

  /** Another process may have voted. The restart note is open, and op-node gets no block. */
  record Missing() implements OpRecoveryState {}

  /**
   * The outstanding xTs are known from the restart note or the slot log, and no other process has
   * produced a block since.
   */
  record Complete(long ownBlocks) implements OpRecoveryState {}

  /** How op-node arrived at its new head. */
  enum Move {
    /** This sequencer produced the block. */
    OWN,
    /** This process is tracking the chain, and sees directly which xTs a rewind removes. */
    FOLLOWED,
    /** Another process may have voted on the new head. */
    FOREIGN
  }

  static OpRecoveryState atStart() {
    return new NoForkChoice(OWN_BLOCKS_NEEDED);
  }

  /** Applies op-node's first fork choice, or a later fork choice that moves the head. */
  default OpRecoveryState after(HeadChosen choice, Move move) {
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

  /** Resets the count of own blocks, since the claiming process may produce the next block. */
  default OpRecoveryState afterClaimOfAnother() {
    return switch (this) {
      case NoForkChoice _ -> new NoForkChoice(0);
      case Missing _ -> this;
      case Complete _ -> new Complete(0);
    };
  }

  /**
   * Returns whether no other process can have voted on the head. This is required both to vote and
   * to close the restart note.
   */
  default boolean allowsVote() {
    return this instanceof Complete(var own) && own >= OWN_BLOCKS_NEEDED;
  }
}
