package network.superblock.sequencer.domain.api;

import java.time.Instant;
import java.util.Optional;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.Term;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SequencerClaim;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.sequencer.domain.client.ClientAnswer;

/** An input of the sequencer. */
public sealed interface SequencerInput {

  /** The current leader wrote this record to the slot topic. */
  record SlotRecordRead(SlotRecord record) implements SequencerInput, SequencerEvent {}

  record VerdictRead(BlockVerdict verdict) implements SequencerInput, SequencerEvent {}

  /**
   * A vote, withdrawal, block or candidate block of this rollup was read, with the term of its
   * envelope. The process also reads its own records back.
   */
  record OwnRecordRead(Term term, ProtocolMessage message) implements SequencerInput {}

  /** A claim to be this rollup's sequencer was read. It may be this process's own. */
  record ClaimRead(OwnTopic topic, SequencerClaim claim) implements SequencerInput {}

  /**
   * The starting process has read its topics to their ends: the slot topic from its last StartSlot,
   * and the rollup's votes, blocks and verdicts from {@code SlotOpening.acceptedUpTo}.
   */
  record HistoryRead() implements SequencerInput {}

  record BlockFetched(L2Block block) implements SequencerInput {}

  /**
   * The next block will have these attributes. On an OP rollup this follows the {@link HeadChosen}
   * of each fork choice with which op-node has started a job.
   */
  record NextBlockPlanned(BlockAttributes attributes) implements SequencerInput {}

  /**
   * Says whether an OP rollup must cast no vote, because an unknown fork may be near. It precedes
   * each job.
   */
  record ForkAhead(boolean isAhead) implements SequencerInput, SequencerEvent {}

  record BlockDue(BlockAttributes attributes) implements SequencerInput, SequencerEvent {}

  /**
   * The client has answered VALID to a fork choice of op-node. The head may be the same as before.
   *
   * @param timestamp the head's
   * @param safeTimestamp the safe block's
   * @param note as it stands after this fork choice
   */
  record HeadChosen(
      BlockRef head,
      Hash32 parentHash,
      Instant timestamp,
      Instant safeTimestamp,
      BlockRef finalized,
      RestartNote note)
      implements SequencerInput {}

  /**
   * op-node calls getPayload. Each request gets exactly one {@link SequencerEffect.AnswerPayload}.
   *
   * @param request any number that differs from those of earlier requests
   * @param job the attributes for which the client gave out the payload id
   * @param clients the block of that job; empty if the client has lost the job, or was not asked
   */
  record PayloadRequested(long request, BlockAttributes job, Optional<ClientsBlock> clients)
      implements SequencerInput {}

  /**
   * The operator wants an OP rollup to leave the mode {@code on}, or takes that wish back. A
   * leaving rollup takes no further xT, and {@code Sequencer.mayLeave()} says when it owes nothing.
   */
  record LeavingChanged(boolean isLeaving) implements SequencerInput, SequencerEvent {}

  /** The process ends in a few seconds. Until then it acts as a leaving one. */
  record Stopping() implements SequencerInput {}

  /** The client has answered the command with this number. */
  record ClientAnswered(long command, ClientAnswer answer) implements SequencerInput {}

  /** Time has passed; see {@code Sequencer.wakeAt()}. */
  record Ticked() implements SequencerInput, SequencerEvent {}
}
