package network.superblock.protocol.sequencer;

import network.superblock.protocol.Term;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.CircBatch;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SequencerClaim;
import network.superblock.protocol.message.SlotRecord;

/** An input of the sequencer. */
public sealed interface SequencerInput {

  /** The current leader wrote this record to the slot topic. */
  record SlotRecordRead(SlotRecord record) implements SequencerInput, SequencerEvent {}

  /** The sequencer of another chain sent messages to this rollup. */
  record CircReceived(CircBatch circ) implements SequencerInput, SequencerEvent {}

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

  /** The head has moved, and the next block will have these attributes. */
  record NextBlockPlanned(BlockAttributes attributes) implements SequencerInput {}

  record BlockDue(BlockAttributes attributes) implements SequencerInput, SequencerEvent {}

  /** The client has answered the order with this number. */
  record ClientAnswered(long order, ClientAnswer answer) implements SequencerInput {}

  /** Time has passed; see {@link Sequencer#wakeAt()}. */
  record Ticked() implements SequencerInput, SequencerEvent {}
}
