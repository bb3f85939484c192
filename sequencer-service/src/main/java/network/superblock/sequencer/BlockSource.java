package network.superblock.sequencer;

import java.time.Instant;
import java.util.function.BiConsumer;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.sequencer.domain.api.PayloadAnswer;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerInput;
import network.superblock.sequencer.domain.client.ClientAnswer.HeadIs;

/**
 * Tells one run of the sequencer when blocks are due and what their attributes are. It is our own
 * clock, or op-node. Only {@link #writeNote} may block.
 */
public interface BlockSource {

  /** Hears that the sequencer runs from this head on. {@code inputs} takes one at a given time. */
  void begin(HeadIs head, BiConsumer<Instant, SequencerInput> inputs);

  void headMoved(BlockRef head, Instant timestamp, Instant now);

  void answer(long request, PayloadAnswer answer);

  /** Hears after each step whether op-node may get the client's own block next. */
  default void needsClientsBlock(boolean isNeeded) {}

  /** Opens or closes the restart note. It throws if an open note does not reach the disk. */
  void writeNote(boolean isOpen);

  /** Hears that the sequencer was asked to leave, and owes nothing any more. */
  void mayLeave();

  /** Hears that another process has claimed the rollup. This run does nothing from now on. */
  void replaced(SequencerAlert.Replaced alarm);

  /** Hears that this run has failed. {@code what} is the start of a sentence. */
  void failed(String what, Throwable cause);
}
