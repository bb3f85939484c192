package network.superblock.sequencer.domain.api;

import java.time.Instant;
import java.util.Optional;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.sequencer.domain.api.SequencerInput.BlockDue;
import network.superblock.sequencer.domain.api.SequencerInput.LeavingChanged;
import network.superblock.sequencer.domain.api.SequencerInput.SlotRecordRead;
import network.superblock.sequencer.domain.api.SequencerInput.Ticked;
import network.superblock.sequencer.domain.api.SequencerInput.VerdictRead;
import network.superblock.sequencer.domain.client.ClientAnswer.Built;
import network.superblock.sequencer.domain.client.ClientAnswer.TopRefused;
import network.superblock.sequencer.domain.client.ClientCommand.Build;
import network.superblock.sequencer.domain.voting.BundleParticipation.Inherited;
import network.superblock.sequencer.domain.voting.VotingTime;

/**
 * An event of the {@code SequencerTable}. Some are inputs of the sequencer as they come; {@code
 * SequencerRecovery} and {@code ClientScheduler} raise those that are declared here. Those never
 * leave the sequencer, but a sealed family must lie in one package with the inputs.
 */
public sealed interface SequencerEvent
    permits SlotRecordRead,
        VerdictRead,
        BlockDue,
        Ticked,
        LeavingChanged,
        SequencerInput.ForkAhead,
        SequencerEvent.Recovered,
        SequencerEvent.NewHead,
        SequencerEvent.TrialExecuted,
        SequencerEvent.TrialRefused,
        SequencerEvent.TrialTimedOut,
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

  /** The trial cannot end within its block's voting time. */
  record TrialTimedOut(Build trial, Instant begunAt, VotingTime time) implements SequencerEvent {}

  /** The client could not execute the running bundle, and the bundle is not at fault. */
  record TrialFailed(String detail) implements SequencerEvent {}
}
