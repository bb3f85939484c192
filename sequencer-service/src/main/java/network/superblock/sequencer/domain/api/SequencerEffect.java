package network.superblock.sequencer.domain.api;

import java.time.Instant;
import java.util.Optional;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SequencerClaim;
import network.superblock.protocol.message.partner.TerminationRequest;
import network.superblock.protocol.message.partner.TerminationResponse;
import network.superblock.sequencer.domain.client.ClientCommand;

/** An action that the sequencer service must carry out, in order. */
public sealed interface SequencerEffect {

  /**
   * Issue the command to the execution client. It supersedes any pending command, whose response is
   * then ignored.
   */
  record IssueCommand(long number, ClientCommand command) implements SequencerEffect {}

  /**
   * Write the message to Kafka, tagged with the sequencer's election term. Writes to a topic keep
   * their order and are retried until they succeed.
   */
  record Send(Term term, ProtocolMessage message) implements SequencerEffect {}

  /**
   * Write this process's claim to the sequencer role to the Kafka topic. The write keeps its order
   * and is retried until it succeeds.
   */
  record Claim(OwnTopic topic, SequencerClaim claim) implements SequencerEffect {}

  /**
   * The execution client has a new head. On a standalone rollup, the service must now supply the
   * next block's attributes and set a timer for its timestamp. On an OP rollup, op-node drives
   * this.
   */
  record HeadMoved(BlockRef head, Instant timestamp) implements SequencerEffect {}

  /** Respond to the getPayload call of a {@link SequencerInput.PayloadRequested}. */
  record ReturnPayload(long request, PayloadResponse response) implements SequencerEffect {}

  /**
   * Record on an OP sequencer's disk whether a vote may be pending. If one may be, the write must
   * be durable before the next effect is executed.
   */
  record WriteNote(boolean isOpen) implements SequencerEffect {}

  /** Replace the note of terms and pre-aborts. It must be durable before the next effect. */
  record WriteTerminationNote(TerminationNote note) implements SequencerEffect {}

  /** Sign the request's promise, and send it to the partner once. */
  record CallPartner(ChainId partner, TerminationRequest request) implements SequencerEffect {}

  /** Sign the response's statement, and return it for a {@link SequencerInput.PartnerCalled}. */
  record RespondToPartner(long request, TerminationResponse response) implements SequencerEffect {}

  /** Report that a hold has ended on the partner's word, without the leader. */
  record Terminated(InstanceId instance, ChainId partner, boolean isCommit)
      implements SequencerEffect {}

  /**
   * Change a standalone sequencer's journal. The change must be on disk before the execution client
   * gets any later command that is not a trial build.
   */
  sealed interface JournalChange extends SequencerEffect {}

  /** Store the entry, with its block if one is given, in place of any other of its height. */
  record WriteEntry(JournalEntry entry, Optional<L2Block> block) implements JournalChange {}

  record DeleteEntry(BlockNumber number) implements JournalChange {}

  /** Report that this block is a fallback without mempool transactions, and why. */
  record FellBack(BlockNumber block, String reason) implements SequencerEffect {}

  /** Report that this block gets only a low-gas mempool section, because the whole was too slow. */
  record CutDown(BlockNumber block) implements SequencerEffect {}

  record Report(SequencerAlert alarm) implements SequencerEffect {}
}
