package network.superblock.sequencer.domain.api;

import java.time.Instant;
import java.util.Optional;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Term;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SequencerClaim;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.partner.TerminationRequest;
import network.superblock.protocol.message.partner.TerminationResponse;
import network.superblock.sequencer.domain.client.CommandResponse;

/** An input of the sequencer. */
public sealed interface SequencerInput {

  /** The current leader wrote this record to the slot topic. */
  record SlotRecordRead(SlotRecord record) implements SequencerInput, SequencerEvent {}

  record VerdictRead(BlockVerdict verdict) implements SequencerInput, SequencerEvent {}

  /**
   * One of this rollup's votes, vote withdrawals, blocks or candidate blocks was read from Kafka,
   * with its writer's election term. The process also reads its own records back.
   */
  record OwnRecordRead(Term term, ProtocolMessage message) implements SequencerInput {}

  /** A claim to be this rollup's sequencer was read. It may be this process's own. */
  record ClaimRead(OwnTopic topic, SequencerClaim claim) implements SequencerInput {}

  /**
   * Startup replay has reached the end of the Kafka topics: the slot topic, and the rollup's votes,
   * blocks and verdicts.
   */
  record HistoryRead() implements SequencerInput {}

  record BlockFetched(L2Block block) implements SequencerInput {}

  /**
   * The next block will have these attributes. On an OP rollup, this input follows the {@link
   * HeadChosen} of each forkchoiceUpdated call that starts a block build.
   */
  record NextBlockPlanned(BlockAttributes attributes) implements SequencerInput {}

  /** Whether the rollup must stop voting because an unsupported hard fork may be near. */
  record ForkAhead(boolean isAhead) implements SequencerInput, SequencerEvent {}

  record BlockDue(BlockAttributes attributes) implements SequencerInput, SequencerEvent {}

  /**
   * op-node called forkchoiceUpdated, and the execution client returned VALID. The head may be the
   * same as before.
   *
   * @param timestamp the head's timestamp
   * @param safeTimestamp the safe block's timestamp
   * @param note the on-disk record of whether a vote may be pending, after this call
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
   * op-node has called getPayload. The sequencer must respond with exactly one {@link
   * SequencerEffect.ReturnPayload}.
   *
   * @param request a unique id for this call
   * @param job the payload attributes of the requested block
   * @param clients the block that the execution client built from its mempool alone, if available
   */
  record PayloadRequested(long request, BlockAttributes job, Optional<ClientsBlock> clients)
      implements SequencerInput {}

  /**
   * The operator asks an OP rollup to stop taking part in xTs, or cancels that request. The rollup
   * then refuses new xTs; {@code Sequencer.mayLeave()} reports when it has drained.
   */
  record LeavingChanged(boolean isLeaving) implements SequencerInput, SequencerEvent {}

  /** The process exits in a few seconds. Until then it drains and refuses new xTs. */
  record Stopping() implements SequencerInput {}

  /**
   * A partner asks to finish an instance. The sequencer must respond with one {@link
   * SequencerEffect.RespondToPartner}.
   *
   * @param number a unique id for this call
   */
  record PartnerCalled(long number, TerminationRequest request) implements SequencerInput {}

  /** A partner's endpoint has responded to a {@link SequencerEffect.CallPartner}. */
  record PartnerResponded(InstanceId instance, TerminationResponse response)
      implements SequencerInput {}

  /** The execution client responded to the command with this number. */
  record ClientResponded(long command, CommandResponse response) implements SequencerInput {}

  /** A timer tick, which lets the sequencer check its timeouts. */
  record Ticked() implements SequencerInput, SequencerEvent {}
}
