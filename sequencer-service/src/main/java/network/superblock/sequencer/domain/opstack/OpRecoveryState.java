package network.superblock.sequencer.domain.opstack;

import network.superblock.sequencer.domain.api.SequencerInput.HeadChosen;

/**
 * Tracks whether this process knows which committed xTs the next block must include. See
 * docs/spec/op-stack.md, "Restarts".
 *
 * <p>After another process has claimed the sequencer role, this one must produce two blocks in a
 * row before it may vote; {@code ownBlocks} counts them. A restarted process skips this wait if its
 * state on disk shows that no vote was pending.
 */
sealed interface OpRecoveryState {

  /**
   * How many consecutive blocks this sequencer must produce to be sure that no other sequencer has
   * voted on top of the head. One is too few: op-conductor's previous leader may have produced an
   * identical block, and voted on top of it.
   */
  int OWN_BLOCKS_NEEDED = 2;

  /**
   * op-node has not announced its head since this process started. The process therefore cannot
   * tell yet whether the voting state that it saved on disk is still current.
   */
  record NoForkChoice(long ownBlocks) implements OpRecoveryState {}

  /**
   * Another sequencer process may have voted, so op-node gets no block until this process has
   * learned from Kafka which xTs it must include.
   */
  record Missing() implements OpRecoveryState {}

  /**
   * This process knows which committed xTs it must include, from its disk or from Kafka, and no
   * other process has produced a block since.
   */
  record Complete(long ownBlocks) implements OpRecoveryState {}

  /** How op-node arrived at its new head. */
  enum Move {
    /** This sequencer produced op-node's new head. */
    OWN,
    /** This process watched the head move, so it knows of any xTs that were reorged out. */
    FOLLOWED,
    /** The new head may come from another sequencer process, which may have voted on top of it. */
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

  /**
   * Handles another process's claim to the sequencer role. Since that process may produce blocks
   * and vote, this one must again produce two blocks in a row before it may vote.
   */
  default OpRecoveryState afterClaimOfAnother() {
    return switch (this) {
      case NoForkChoice _ -> new NoForkChoice(0);
      case Missing _ -> this;
      case Complete _ -> new Complete(0);
    };
  }

  /**
   * Returns whether no other sequencer process can have voted on the head. Only then may this one
   * vote, or record on disk that no vote is pending.
   */
  default boolean allowsVote() {
    return this instanceof Complete(var own) && own >= OWN_BLOCKS_NEEDED;
  }
}
