package network.superblock.slot.status;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.superblock.api.slot.InstanceReport;
import network.superblock.api.slot.SlotStreamEvent;
import network.superblock.messages.log.SlotEntry;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SlotRecord.Opens;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.protocol.message.SlotRecord.XtsOverdue;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.ReasonText;

/** Converts records of Kafka's slot topic into the REST API's server-sent events. */
final class SlotStreamEvents {

  private SlotStreamEvents() {}

  static SlotStreamEvent of(Slot slot, String state, SlotEntry entry) {
    var at = entry.timestamp();
    return switch (entry.record()) {
      case LeaderClaim claim -> event(slot, state, at, List.of(), claim.leader() + " leads");
      case Opens opens ->
          event(slot, state, at, List.of(), opens.opening().heads().size() + " rollups take part");
      case StartSc start ->
          new SlotStreamEvent(
              slot,
              state,
              at,
              start.bundle().ids(),
              List.copyOf(start.bundle().chains()),
              Optional.empty(),
              Optional.empty(),
              "chains " + start.bundle().chains());
      case VoteReleased released ->
          event(slot, state, at, List.of(), "chain " + released.chain() + " may vote again");
      case SlotRecord.PreCommit record -> event(slot, state, at, record.xts(), "awaits an ack");
      case Decided decided ->
          new SlotStreamEvent(
              slot,
              state,
              at,
              decided.xts(),
              List.of(),
              Optional.of(InstanceReport.decisionOf(decided)),
              Optional.empty(),
              describe(decided.decision()));
      case XtsOverdue overdue ->
          event(
              slot,
              state,
              at,
              List.of(),
              "chain " + overdue.chain() + " has overdue xTs, so its partners settle without it");
      case RequestSeal seal ->
          event(slot, state, at, seal.includedXts(), seal.includedXts().size() + " xTs committed");
      case SlotClosed closed -> closed(slot, state, at, closed);
    };
  }

  private static SlotStreamEvent closed(Slot slot, String state, Instant at, SlotClosed closed) {
    return switch (closed.outcome()) {
      case Outcome.Built b ->
          new SlotStreamEvent(
              slot,
              state,
              at,
              CommittedBundle.idsOf(b.xts()),
              List.of(),
              Optional.empty(),
              Optional.of(b.number()),
              "superblock " + b.number() + " of " + b.heads().size() + " rollups");
      case Outcome.NothingToSettle _ -> event(slot, state, at, List.of(), "nothing to settle");
    };
  }

  private static SlotStreamEvent event(
      Slot slot, String state, Instant at, List<XtId> xts, String detail) {
    return new SlotStreamEvent(
        slot, state, at, xts, List.of(), Optional.empty(), Optional.empty(), detail);
  }

  private static String describe(Decision decision) {
    return switch (decision) {
      case Decision.Commit _ -> "committed";
      case Decision.Abort(var reason, _) -> "aborted: " + ReasonText.of(reason);
    };
  }
}
