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
import network.superblock.sequencer.domain.client.CommandResponse;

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
   * Whether an OP rollup must stop voting because an unsupported hard fork may be near. Sent before
   * each build job.
   */
  record ForkAhead(boolean isAhead) implements SequencerInput, SequencerEvent {}

  record BlockDue(BlockAttributes attributes) implements SequencerInput, SequencerEvent {}

  /**
   * The execution client returned VALID for a fork choice of op-node. The head may be unchanged.
   *
   * @param timestamp the head's timestamp
   * @param safeTimestamp the safe block's timestamp
   * @param note the restart note after this fork choice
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
   * op-node calls getPayload. Each request gets exactly one {@link SequencerEffect.ReturnPayload}.
   *
   * @param request any number that differs from those of earlier requests
   * @param job the attributes for which the client gave out the payload id
   * @param clients the client's own block; empty if it has lost the job or was not asked
   */
  record PayloadRequested(long request, BlockAttributes job, Optional<ClientsBlock> clients)
      implements SequencerInput {}

  /**
   * The operator requests that an OP rollup leave mode {@code on}, or cancels that request. A
   * leaving rollup refuses new xTs; {@code Sequencer.mayLeave()} reports when it has drained.
   */
  record LeavingChanged(boolean isLeaving) implements SequencerInput, SequencerEvent {}

  /** The process exits in a few seconds. Until then it drains and refuses new xTs. */
  record Stopping() implements SequencerInput {}

  /** The execution client responded to the command with this number. */
  record ClientResponded(long command, CommandResponse response) implements SequencerInput {}

  /** Time has passed; see {@code Sequencer.wakeAt()}. */
  record Ticked() implements SequencerInput, SequencerEvent {}
}
