package network.superblock.protocol.sequencer;

import java.util.Optional;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.sequencer.BundleParticipation.Inherited;
import network.superblock.protocol.sequencer.ClientAnswer.Built;
import network.superblock.protocol.sequencer.ClientAnswer.TopRefused;
import network.superblock.protocol.sequencer.ClientCommand.Build;
import network.superblock.protocol.sequencer.SequencerInput.BlockDue;
import network.superblock.protocol.sequencer.SequencerInput.CircReceived;
import network.superblock.protocol.sequencer.SequencerInput.LeavingChanged;
import network.superblock.protocol.sequencer.SequencerInput.SlotRecordRead;
import network.superblock.protocol.sequencer.SequencerInput.Ticked;
import network.superblock.protocol.sequencer.SequencerInput.VerdictRead;

/**
 * An event of the {@link SequencerTable}. Some are inputs of the sequencer as they come; {@link
 * SequencerRecovery} and {@link ClientScheduler} raise those that are declared here.
 */
sealed interface SequencerEvent
    permits SlotRecordRead,
        CircReceived,
        VerdictRead,
        BlockDue,
        Ticked,
        LeavingChanged,
        SequencerEvent.Recovered,
        SequencerEvent.NewHead,
        SequencerEvent.TrialExecuted,
        SequencerEvent.TrialRefused,
        SequencerEvent.TrialFailed {

  /**
   * This process has read the topics and has won its claim.
   *
   * @param opening the last one in the log; empty if the log has none
   * @param instance the undecided instance in which an earlier process may have voted
   */
  record Recovered(Optional<SlotOpening> opening, Optional<Inherited> instance)
      implements SequencerEvent {}

  /** The client's head has moved, so executions and votes on the old head no longer count. */
  record NewHead() implements SequencerEvent {}

  /** The client has executed the running bundle behind the draft. Its legs may have failed. */
  record TrialExecuted(Build trial, Built built) implements SequencerEvent {}

  /** The client refuses a transaction of the running bundle, or of the draft. */
  record TrialRefused(Build trial, TopRefused answer) implements SequencerEvent {}

  /** The client could not execute the running bundle, and the bundle is not at fault. */
  record TrialFailed(String detail) implements SequencerEvent {}
}
