package network.superblock.sequencer.domain.api;

import java.time.Instant;
import java.util.Optional;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.sequencer.domain.api.SequencerInput.BlockDue;
import network.superblock.sequencer.domain.api.SequencerInput.LeavingChanged;
import network.superblock.sequencer.domain.api.SequencerInput.SlotRecordRead;
import network.superblock.sequencer.domain.api.SequencerInput.Ticked;
import network.superblock.sequencer.domain.api.SequencerInput.VerdictRead;
import network.superblock.sequencer.domain.client.ClientCommand.Build;
import network.superblock.sequencer.domain.client.CommandResponse.Built;
import network.superblock.sequencer.domain.client.CommandResponse.TopRefused;
import network.superblock.sequencer.domain.voting.BundleParticipation.Inherited;
import network.superblock.sequencer.domain.voting.VotingTime;

/**
 * An event of the sequencer's state machine: an external input, or an internal event from startup
 * recovery or the execution client.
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
        SequencerEvent.PartnerCommitted,
        SequencerEvent.PartnerAborted,
        SequencerEvent.TrialExecuted,
        SequencerEvent.TrialRefused,
        SequencerEvent.TrialTimedOut,
        SequencerEvent.TrialFailed {

  /**
   * This process has replayed the Kafka topics and won the sequencer election.
   *
   * @param opening the start of the latest slot in the log, if any
   * @param instance the undecided two-phase commit, if any, in which an earlier process may have
   *     voted
   */
  record Recovered(Optional<SlotOpening> opening, Optional<Inherited> instance)
      implements SequencerEvent {}

  /** The client's head has moved, so executions and votes on the old head no longer count. */
  record NewHead() implements SequencerEvent {}

  /** The partner has shown the leader's pre-commit, and has acted on it. */
  record PartnerCommitted(SlotRecord.PreCommit record) implements SequencerEvent {}

  /** The partner has said that the instance cannot commit. */
  record PartnerAborted(InstanceId instance) implements SequencerEvent {}

  /** The execution client executed the bundle's candidate block. Its legs may have failed. */
  record TrialExecuted(Build trial, Built built) implements SequencerEvent {}

  /** The execution client rejects a transaction of the bundle being voted on, or of the draft. */
  record TrialRefused(Build trial, TopRefused response) implements SequencerEvent {}

  /** The bundle's candidate block cannot be built before voting for the next block ends. */
  record TrialTimedOut(Build trial, Instant begunAt, VotingTime time) implements SequencerEvent {}

  /** The client could not execute the running bundle, and the bundle is not at fault. */
  record TrialFailed(String detail) implements SequencerEvent {}
}
