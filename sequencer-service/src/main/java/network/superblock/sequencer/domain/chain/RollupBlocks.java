package network.superblock.sequencer.domain.chain;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.block.WaitingTransaction;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.sequencer.domain.api.SequencerEffect.WriteNote;
import network.superblock.sequencer.domain.api.SequencerEvent;
import network.superblock.sequencer.domain.api.SequencerInput.HeadChosen;
import network.superblock.sequencer.domain.api.SequencerInput.PayloadRequested;
import network.superblock.sequencer.domain.api.SequencerState;
import network.superblock.sequencer.domain.api.SequencerState.BuildingLocked;
import network.superblock.sequencer.domain.api.SequencerState.WaitReason;
import network.superblock.sequencer.domain.client.ClientAnswer;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.ClientCommand.Build;
import network.superblock.sequencer.domain.voting.BundleParticipation.Unanswered;

/**
 * Keeps the rollup's chain: it makes the next block and sends those that the client has adopted.
 * Our own clock or op-node decides when a block is due and which one becomes the head.
 */
public interface RollupBlocks {

  NextBlock next();

  BlockOutbox outbox();

  default BlockRef head() {
    return next().head();
  }

  /** Says whether a slot has ever named the rollup. Until then, it sends no blocks. */
  boolean isJoined();

  /** Says why the chain can take no xT for longer than a block or two, if that is so. */
  Optional<WaitReason> objection(Instant now);

  /**
   * Whether the rollup can vote now: that needs a head that was sent, and a draft with all
   * committed xTs.
   */
  boolean canVote();

  /** Says whether the next process could go on with the chain without reading the log. */
  default boolean isAtRest() {
    return true;
  }

  /** Says whether the next block can still take a bundle that commits after its withdrawal. */
  boolean takesLate(Decided commit);

  /** Takes a block that the block store has handed out. Its content must match its hash. */
  void know(L2Block block);

  /** Keeps the block with which this process or an earlier one has voted. */
  void votedWith(CandidateBlock candidate);

  /** Notes a block that a process before this one has sent. */
  void inherit(L2Block block);

  /** Begins to send the blocks after the last sent or accepted one. */
  void join(BlockRef accepted);

  /**
   * Takes a slot's accepted block, and catches up with it or resends lost blocks (Q1, Q10).
   *
   * @param rewinds how many of the block store's rewinds the opening knows of
   */
  void hold(BlockRef accepted, long rewinds);

  void accept(BlockRef block);

  /** Takes the rejection of a block or candidate block (Q9). */
  void reject(Rejected verdict);

  /** Notes that the block store has dropped the blocks above this one. Only OP rollups rewind. */
  default void rewound(BlockRef accepted, long rewinds) {}

  /** Notes that the block store has given these xTs up. Only OP rollups lose xTs. */
  default void broken(List<XtId> xts) {}

  /** Marks the next block as due. Its pool part holds none of {@code withheld}. */
  void start(BlockAttributes block, SortedSet<Bytes> withheld, Instant now);

  /** Takes the blocks as far as the state and the time allow, and sends those that may go. */
  void advance(SequencerState state, Instant now);

  /** Returns the client's most urgent command. */
  Optional<ClientCommand> command(SequencerState state, Instant now);

  /** Whether {@code command} builds the next block, as opposed to a trial. */
  boolean isBuilding(Build command);

  /**
   * Goes on with the client's answer to a command for the chain.
   *
   * @return why the command failed; empty if it succeeded
   */
  Optional<String> answered(ClientCommand command, ClientAnswer answer, Instant now);

  /**
   * Returns the times at which {@link #advance} may have something new to do. Some may have passed.
   */
  Stream<Instant> alarms();

  /**
   * Whether blocks may be sent now. Q8 keeps them back during an unanswered withdrawal, because the
   * next accepted block may yet have to hold the xT.
   */
  default boolean maySend(SequencerState state) {
    return isJoined() && !(state instanceof BuildingLocked(Unanswered _));
  }

  // op-node's part. Each default is the answer of a rollup on our own clock.

  /** Takes the attributes of the next block, unless they are for another parent. */
  default void plan(BlockAttributes attributes, Instant now) {
    next().plan(attributes);
  }

  /** Follows op-node's fork choice. Throws {@link IllegalStateException} without an op-node. */
  default void choose(HeadChosen choice) {
    throw noOpNode();
  }

  /** Takes op-node's getPayload. Throws {@link IllegalStateException} without an op-node. */
  default void request(PayloadRequested call, Instant now) {
    throw noOpNode();
  }

  /**
   * Gives the table the events that follow from op-node's calls: a new head and a due block. Other
   * rollups get them from the client and the clock.
   */
  default void raiseEvents(Consumer<SequencerEvent> table, Instant now) {}

  /** Says whether this process makes a new block now. Under op-conductor only the leader does. */
  default boolean isSequencing() {
    return true;
  }

  /** Says whether the answer to op-node's next getPayload may be the client's own block. */
  default boolean needsClientsBlock() {
    return false;
  }

  /** Says whether the chain has grown by a block that this sequencer has not handed out. */
  default boolean isMadeByAnother(HeadChosen choice) {
    return false;
  }

  /** Notes that another process has claimed the rollup, and so may have voted. */
  default void noteClaimOfAnother() {}

  /**
   * Lets blocks go on if this process now knows which xTs it owes. Call it only while all votes of
   * other processes are read.
   */
  default void learn(SequencerState state, Instant now) {}

  /** Returns the change that the restart note needs, if any. It returns each change once. */
  default Optional<WriteNote> noteToWrite(SequencerState state) {
    return Optional.empty();
  }

  /** Prepares for a shutdown. */
  default void stop() {}

  /** Tells an operator what the next block waits for, if it waits for the network. */
  default Optional<String> whyHeld(SequencerState state, Instant now) {
    return Optional.empty();
  }

  /** Lists the users' transactions that stay out of blocks while a vote is in doubt. */
  default List<WaitingTransaction> waiting() {
    return List.of();
  }

  private static IllegalStateException noOpNode() {
    return new IllegalStateException("a rollup on our own clock has no op-node");
  }
}
