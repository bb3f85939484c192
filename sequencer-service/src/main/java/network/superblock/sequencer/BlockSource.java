package network.superblock.sequencer;

import java.time.Instant;
import java.util.function.BiConsumer;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.sequencer.domain.api.PayloadResponse;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerInput;
import network.superblock.sequencer.domain.client.CommandResponse.HeadIs;

/**
 * Tells the sequencer when blocks are due and what their attributes are. The source is a timer on a
 * standalone rollup, and op-node otherwise. Only {@link #writeNote} may block.
 */
public interface BlockSource {

  /**
   * Called when the sequencer starts.
   *
   * @param inputs schedules an input to the sequencer for a given time
   */
  void begin(HeadIs head, BiConsumer<Instant, SequencerInput> inputs);

  void headMoved(BlockRef head, Instant timestamp, Instant now);

  void respond(long request, PayloadResponse respond);

  /**
   * Sets whether op-node's next {@code engine_getPayload} may have to return the execution client's
   * own block, which has no xTs.
   */
  default void needsClientsBlock(boolean isNeeded) {}

  /**
   * Records on disk, for the next process, whether a vote or a committed xT may be pending. Throws
   * if {@code isOpen} is true and cannot be persisted.
   */
  void writeNote(boolean isOpen);

  /** Called when the sequencer has drained, after its operator asked it to stop running xTs. */
  void mayLeave();

  /** Called when another process has taken over as the sequencer. This one is then inactive. */
  void replaced(SequencerAlert.Replaced alarm);

  /**
   * Called when the sequencer has failed.
   *
   * @param what the start of the error message to report
   */
  void failed(String what, Throwable cause);
}
