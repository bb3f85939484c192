package network.superblock.protocol.sequencer;

import network.superblock.protocol.Term;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.CircBatch;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SequencerClaim;
import network.superblock.protocol.message.SlotRecord;

/** What can happen to a sequencer. */
public sealed interface SequencerInput {

  /** The next record of the slot topic that is of the current leader. */
  record SlotRecordRead(SlotRecord record) implements SequencerInput {}

  /** A message to this rollup, signed by the sequencer of its source chain. */
  record CircReceived(CircBatch circ) implements SequencerInput {}

  /** A verdict on a block of this rollup. */
  record VerdictRead(BlockVerdict verdict) implements SequencerInput {}

  /**
   * A vote, withdrawal, block or candidate block of this rollup stands in its topic, with the
   * envelope's term. Those of this process are read back as well.
   */
  record OwnRecordRead(Term term, ProtocolMessage message) implements SequencerInput {}

  /** A claim to be this rollup's sequencer stands in the topic; also this process's own. */
  record ClaimRead(OwnTopic topic, SequencerClaim claim) implements SequencerInput {}

  /**
   * After a start: the slot topic was read from its last StartSlot, and this rollup's votes, blocks
   * and verdicts from {@code SlotOpening.acceptedUpTo}, each up to the end that it had at the
   * start.
   */
  record HistoryRead() implements SequencerInput {}

  /** The answer to a BlockRequest. */
  record BlockFetched(L2Block block) implements SequencerInput {}

  /** The attributes of the next block, as soon as its parent is the head. */
  record NextBlockPlanned(BlockAttributes attributes) implements SequencerInput {}

  /** The block with these attributes is due. */
  record BlockDue(BlockAttributes attributes) implements SequencerInput {}

  /** The answer to the order of this number. */
  record ClientAnswered(long order, ClientAnswer answer) implements SequencerInput {}

  /** Time has passed; see {@link Sequencer#wakeAt()}. */
  record Ticked() implements SequencerInput {}
}
