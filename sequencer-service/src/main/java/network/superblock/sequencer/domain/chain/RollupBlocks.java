package network.superblock.sequencer.domain.chain;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.block.WaitingTransaction;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.sequencer.domain.api.SequencerState;
import network.superblock.sequencer.domain.api.SequencerState.BuildingLocked;
import network.superblock.sequencer.domain.api.SequencerState.WaitReason;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.ClientCommand.Build;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.sequencer.domain.voting.BundleParticipation.PendingCancellation;

/**
 * Produces the rollup's blocks, and sends the canonical ones to the block store. A standalone
 * rollup schedules its blocks itself; on an OP rollup op-node does, through {@link OpNodeBlocks}.
 */
public interface RollupBlocks {

  NextBlock next();

  BlockOutbox outbox();

  default BlockRef head() {
    return next().head();
  }

  /**
   * Returns whether the publisher has listed the rollup as a member in any slot so far. Until then,
   * no blocks are sent to the block store.
   */
  boolean isJoined();

  /**
   * Returns why the rollup cannot include xTs now, if so. Interruptions of only a block or two are
   * not reported.
   */
  Optional<WaitReason> waitReason(Instant now);

  /**
   * Returns whether the sequencer may vote: its head was sent to the block store, and the draft
   * holds all committed xTs.
   */
  boolean canVote();

  /**
   * Returns whether the next block can still include a bundle that committed after this sequencer
   * tried to withdraw its vote.
   */
  boolean acceptsLateCommit(Decided commit);

  /** Caches a block that was fetched from the block store. Its content must match its hash. */
  void onBlockFetched(L2Block block);

  /** Stores a candidate block that this sequencer voted on, possibly before a restart. */
  void votedWith(CandidateBlock candidate);

  /** Records a block that an earlier sequencer process has sent. */
  void inherit(L2Block block);

  /** Starts sending the block store the blocks after the last one sent or accepted. */
  void join(BlockRef accepted);

  /**
   * Compares the rollup's chain with the last accepted block that the publisher announces when a
   * slot starts. Catches up if the chain is behind, or resends blocks that the block store may have
   * missed (Q1, Q10).
   *
   * @param rewinds how many of the rollup's reorgs the publisher knew of at that time
   */
  void reconcile(BlockRef accepted, long rewinds);

  void accept(BlockRef block);

  /** Handles the block store's rejection of a block or candidate block (Q9). */
  void reject(Rejected verdict);

  /** Records that the block store dropped the blocks above {@code accepted} (OP rollups only). */
  default void rewound(BlockRef accepted, long rewinds) {}

  /**
   * Records the block store's verdict that this OP rollup will never execute these committed xTs.
   */
  default void broken(List<XtId> xts) {}

  /**
   * Resumes normal block production once this process knows which committed xTs it must include.
   * Call it only after all votes of other processes have been read.
   */
  void finishRecovery(SequencerState state, Instant now);

  /** Returns whether a block that the execution client has lost will be imported unchanged. */
  default boolean willRestore(BlockRef block) {
    return isJoined() && outbox().sent().equals(block);
  }

  /** Lists the users' transactions that stay out of blocks while a vote has no response. */
  default List<WaitingTransaction> waiting() {
    return List.of();
  }

  /** Marks the next block as due, which closes it to further bundles. */
  default void start(BlockAttributes block, Instant now) {
    next().markDue(block, now);
    next().close();
  }

  /** Advances block production as far as state and time allow, and sends the finished blocks. */
  void advance(SequencerState state, Instant now);

  /** Returns the most urgent command for the execution client. */
  Optional<ClientCommand> command(SequencerState state, Instant now);

  /** Returns true if {@code command} builds the next block rather than a trial block. */
  boolean isBuilding(Build command);

  /**
   * Handles the execution client's response to a command from {@link #command}.
   *
   * @return why the command failed; empty if it succeeded
   */
  Optional<String> onResponse(ClientCommand command, CommandResponse response, Instant now);

  /** Returns when block production's timers expire. Some may have expired already. */
  Stream<Instant> wakeTimes();

  /**
   * Returns whether blocks may be sent to the block store. After withdrawing a vote, the sequencer
   * sends none until the publisher responds, because the xT may still commit and would then have to
   * be in the next block (Q8).
   */
  default boolean maySend(SequencerState state) {
    return isJoined() && !(state instanceof BuildingLocked(PendingCancellation _));
  }
}
