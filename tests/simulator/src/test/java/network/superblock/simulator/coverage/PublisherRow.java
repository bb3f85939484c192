package network.superblock.simulator.coverage;

import java.util.List;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.slot.domain.PublisherEffect;

/**
 * The rows of docs/spec/publisher.md, "The publisher", told apart by the records that they write.
 */
public enum PublisherRow {
  P0_LEADER_CHANGED,
  P1_START_SLOT,
  P2_START_XT,

  P3_COMMIT,
  P3_VOTED_DOWN,

  P3_MISMATCH,
  P3_CANDIDATE_REJECTED,
  T1_PRE_COMMIT,
  P4_RELEASE,
  P5_TIMEOUT,
  P7_CUT_OFF,
  P7_SEAL,
  P8_CLOSE,
  P9_CLOSE_WITHOUT_SOME,
  P10_ROLL_BACK,
  SUPERBLOCK,
  NOTHING_TO_SETTLE,
  XTS_OVERDUE;

  static List<PublisherRow> of(PublisherEffect effect) {
    return effect instanceof PublisherEffect.Append(var _, var records)
        ? records.stream().flatMap(record -> of(record).stream()).toList()
        : List.of();
  }

  private static List<PublisherRow> of(SlotRecord record) {
    return switch (record) {
      case SlotRecord.LeaderClaim _ -> List.of();
      case SlotRecord.StartSlot _ -> List.of(P1_START_SLOT);
      case SlotRecord.RollBackAndStartSlot _ -> List.of(P10_ROLL_BACK);

      case SlotRecord.StartSc _ -> List.of(P2_START_XT);
      case SlotRecord.Decided decided -> List.of(of(decided.decision()));
      case SlotRecord.PreCommit _ -> List.of(T1_PRE_COMMIT);
      case SlotRecord.VoteReleased _ -> List.of(P4_RELEASE);
      case SlotRecord.RequestSeal _ -> List.of(P7_SEAL);
      case SlotRecord.XtsOverdue _ -> List.of(XTS_OVERDUE);
      case SlotRecord.SlotClosed closed ->
          List.of(
              closed.leftOut().isEmpty() ? P8_CLOSE : P9_CLOSE_WITHOUT_SOME,
              closed.outcome() instanceof Outcome.Built ? SUPERBLOCK : NOTHING_TO_SETTLE);
    };
  }

  private static PublisherRow of(Decision decision) {
    return switch (decision) {
      case Decision.Commit _ -> P3_COMMIT;
      case Decision.Abort(var reason, _) ->
          switch (reason) {
            case AbortReason.VotedDown _ -> P3_VOTED_DOWN;
            case AbortReason.MailboxMismatch _, AbortReason.RootsDiffer _ -> P3_MISMATCH;
            case AbortReason.CandidateRejected _ -> P3_CANDIDATE_REJECTED;
            case AbortReason.TimedOut _ -> P5_TIMEOUT;
            case AbortReason.CutOff _ -> P7_CUT_OFF;
            case AbortReason.LeaderChanged _ -> P0_LEADER_CHANGED;
          };
    };
  }
}
