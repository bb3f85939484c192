package network.superblock.simulator.coverage;

import java.util.ArrayList;
import java.util.List;
import network.superblock.protocol.message.BlockRequest;
import network.superblock.protocol.message.PreCommitResponse;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.Opens;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.partner.TerminationResponse;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.VoteRefusal.Cause;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerEffect;
import network.superblock.sequencer.domain.api.SequencerInput;
import network.superblock.sequencer.domain.api.SequencerInput.SlotRecordRead;
import network.superblock.sequencer.domain.api.SequencerState;
import network.superblock.sequencer.domain.api.SequencerState.BuildingLocked;
import network.superblock.sequencer.domain.api.SequencerState.Ready;
import network.superblock.sequencer.domain.api.SequencerState.WaitReason;
import network.superblock.sequencer.domain.api.SequencerState.Waiting;
import network.superblock.sequencer.domain.voting.BundleParticipation;

/** The rows of docs/spec/sequencer.md, "The sequencer", told apart by how they end. */
public enum SequencerRow {
  Q1_IN_SYNC,
  Q1_FETCH_BLOCK,
  Q1B_NOT_NAMED,
  Q2_RUN,
  Q3_VOTE,
  Q4_EXECUTION_FAILED,
  Q4_INVALID_TRANSACTION,
  Q4_WRITE_TO_NON_PARTICIPANT,
  Q4_LABEL_NOT_UTF8,
  Q4_RECOVERING,
  Q4_NODE_UNAVAILABLE,
  Q4_MESSAGE_MISSING,
  Q4_STALE_PLAN,
  Q4_TOO_SLOW,
  Q5_COMMIT,
  Q5_FORGET,
  Q6_BLOCK_DUE,
  Q6_VOTE_AGAIN,
  Q7_WITHDRAW,
  Q7_RELEASED,
  Q7_DECIDED,
  Q8_WITHHELD,
  Q8_DECIDED_AFTER_ALL,
  Q9_REJECTED,

  T3_ACK,
  T4_PROMISE,
  T5_COMMIT,
  T5_ABORT,
  T5_UNKNOWN,
  T6_COMMIT,
  T6_ABORT,
  PRE_ABORT,
  SUBMISSION,
  REPLACED_BY_ANOTHER_PROCESS;

  static List<SequencerRow> of(
      SequencerState before, SequencerInput input, SequencerState after, long withheld) {
    var rows = new ArrayList<SequencerRow>();
    if (input instanceof SequencerInput.BlockDue) {
      rows.add(Q6_BLOCK_DUE);
    }
    if (withheld > 0) {
      rows.add(Q8_WITHHELD);
    }
    if (input instanceof SlotRecordRead(Opens _)) {
      if (after instanceof Ready) {
        rows.add(Q1_IN_SYNC);
      }
      if (after instanceof Waiting(var reason) && reason == WaitReason.NOT_NAMED) {
        rows.add(Q1B_NOT_NAMED);
      }
    }
    if (before instanceof Ready && after instanceof BuildingLocked) {
      rows.add(Q2_RUN);
    }
    if (!(before instanceof SequencerState.Submission)
        && after instanceof SequencerState.Submission) {
      rows.add(SUBMISSION);
    }
    if (before instanceof BuildingLocked(var run)) {
      rows.addAll(responded(run, input, withheld));
    }
    return rows;
  }

  private static List<SequencerRow> responded(
      BundleParticipation run, SequencerInput input, long withheld) {
    if (!(input instanceof SlotRecordRead(var record))) {
      return List.of();
    }
    return switch (record) {
      case VoteReleased _ when run instanceof BundleParticipation.Withdrawn -> List.of(Q7_RELEASED);
      case Decided decided when decided.instance().equals(run.instance()) -> {
        var isCommit = decided.decision() instanceof Decision.Commit;
        if (!(run instanceof BundleParticipation.PendingCancellation)) {
          yield List.of(isCommit ? Q5_COMMIT : Q5_FORGET);
        }
        yield isCommit && withheld > 0
            ? List.of(Q7_DECIDED, Q8_DECIDED_AFTER_ALL)
            : List.of(Q7_DECIDED);
      }
      default -> List.of();
    };
  }

  static List<SequencerRow> of(SequencerEffect effect) {
    return switch (effect) {
      case SequencerEffect.Send(var _, var message) -> of(message);
      case SequencerEffect.Report(SequencerAlert.Replaced _) ->
          List.of(REPLACED_BY_ANOTHER_PROCESS);
      case SequencerEffect.Report(SequencerAlert.BlockRejected _) -> List.of(Q9_REJECTED);
      case SequencerEffect.CallPartner _ -> List.of(T4_PROMISE);
      case SequencerEffect.RespondToPartner(_, TerminationResponse.Commit _) -> List.of(T5_COMMIT);
      case SequencerEffect.RespondToPartner(_, TerminationResponse.Abort _) -> List.of(T5_ABORT);
      case SequencerEffect.RespondToPartner(_, TerminationResponse.Unknown _) ->
          List.of(T5_UNKNOWN);
      case SequencerEffect.Terminated it -> List.of(it.isCommit() ? T6_COMMIT : T6_ABORT);
      case SequencerEffect.Report _,
          SequencerEffect.WriteTerminationNote _,
          SequencerEffect.IssueCommand _,
          SequencerEffect.Claim _,
          SequencerEffect.ReturnPayload _,
          SequencerEffect.WriteNote _,
          SequencerEffect.FellBack _,
          SequencerEffect.JournalChange _,
          SequencerEffect.CutDown _,
          SequencerEffect.HeadMoved _ ->
          List.of();
    };
  }

  private static List<SequencerRow> of(ProtocolMessage message) {
    return switch (message) {
      case BlockRequest _ -> List.of(Q1_FETCH_BLOCK);

      case PreCommitResponse.Ack _ -> List.of(T3_ACK);
      case PreCommitResponse.PreAbort _ -> List.of(PRE_ABORT);
      case VoteWithdrawn _ -> List.of(Q7_WITHDRAW);
      case Vote vote ->
          switch (vote.ballot()) {
            case Ballot.Abort(var refusal, _) -> of(refusal.cause());
            case Ballot.Commit _ ->
                vote.number().value() > 1 ? List.of(Q3_VOTE, Q6_VOTE_AGAIN) : List.of(Q3_VOTE);
          };
      default -> List.of();
    };
  }

  private static List<SequencerRow> of(Cause cause) {
    return switch (cause) {
      case EXECUTION_FAILED -> List.of(Q4_EXECUTION_FAILED);
      case INVALID_TRANSACTION -> List.of(Q4_INVALID_TRANSACTION);
      case WRITE_TO_NON_PARTICIPANT -> List.of(Q4_WRITE_TO_NON_PARTICIPANT);
      case LABEL_NOT_UTF8 -> List.of(Q4_LABEL_NOT_UTF8);
      case RECOVERING -> List.of(Q4_RECOVERING);
      case NODE_UNAVAILABLE -> List.of(Q4_NODE_UNAVAILABLE);
      case STALE_PLAN -> List.of(Q4_STALE_PLAN);
      case TOO_SLOW -> List.of(Q4_TOO_SLOW);
      case MESSAGE_MISSING -> List.of(Q4_MESSAGE_MISSING);
      case BLOCK_FULL, NONCE_TOO_HIGH -> List.of();
      case OVER_BUDGET, OPERATOR_POLICY -> List.of();
      case BAD_BINDING, DEADLINE_PASSED -> List.of();
      case TIPS_TOO_LOW, MAILBOX_FAILED -> List.of();
    };
  }
}
