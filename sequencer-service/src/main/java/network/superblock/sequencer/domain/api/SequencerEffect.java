package network.superblock.sequencer.domain.api;

import java.time.Instant;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SequencerClaim;
import network.superblock.sequencer.domain.client.ClientCommand;

/** An action that the sequencer service must carry out, in order. */
public sealed interface SequencerEffect {

  /**
   * Give the command to the execution client. It replaces an unanswered command, whose answer is
   * then ignored.
   */
  record GiveCommand(long number, ClientCommand command) implements SequencerEffect {}

  /**
   * Write the message to its topic, with this term in its envelope. Messages of one topic are
   * written in this order, and again until the topic has them.
   */
  record Send(Term term, ProtocolMessage message) implements SequencerEffect {}

  /** Write the claim to this topic, with the same guarantees as Send. */
  record Claim(OwnTopic topic, SequencerClaim claim) implements SequencerEffect {}

  /**
   * The client's head is this block. The answer is NextBlockPlanned at once, and BlockDue when the
   * clock reaches the next block's timestamp. On an OP rollup it needs no answer.
   */
  record HeadMoved(BlockRef head, Instant timestamp) implements SequencerEffect {}

  /** Answer the getPayload call that {@link SequencerInput.PayloadRequested} has announced. */
  record AnswerPayload(long request, PayloadAnswer answer) implements SequencerEffect {}

  /**
   * Open or close an OP rollup's {@link RestartNote}. An open note must be on the disk before the
   * next effect is carried out.
   */
  record WriteNote(boolean isOpen) implements SequencerEffect {}

  record Report(SequencerAlert alarm) implements SequencerEffect {}
}
