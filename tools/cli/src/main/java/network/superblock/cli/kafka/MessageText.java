package network.superblock.cli.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.util.Collection;
import java.util.List;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.BlockRequest;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.FinalityReport;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.PreCommitResponse;
import network.superblock.protocol.message.PreconfirmationRecord;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.RewindReport;
import network.superblock.protocol.message.SequencerClaim;
import network.superblock.protocol.message.SettlementEvent;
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
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.XtCancellation;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.BrokenXt;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.ReasonText;

/** Formats each protocol message as one human-readable line. */
final class MessageText {

  private static final int SHORT = 10;
  private static final int LISTED = 8;

  private MessageText() {}

  static String of(ProtocolMessage message) {
    return switch (message) {
      case LeaderClaim m -> "%s leads, term %s".formatted(m.leader(), m.term());
      case Opens m -> "slot %s starts: %s".formatted(m.slot(), blocks(m));
      case StartSc m ->
          "slot %s   %s %s on %s%s"
              .formatted(
                  m.slot(),
                  xts(m.bundle().ids()),
                  m.bundle().size() == 1 ? "starts" : "start",
                  list(m.bundle().chains()),
                  plan(m.bundle()));
      case VoteReleased m ->
          "slot %s   %s may vote again on instance %s".formatted(m.slot(), m.chain(), m.instance());
      case XtsOverdue m ->
          "chain %s has overdue xTs, so its partners settle without it".formatted(m.chain());
      case SlotRecord.PreCommit m ->
          "slot %s   %s will commit on the first ack".formatted(m.slot(), xts(m.xts()));
      case PreCommitResponse.Ack m -> "chain %s acks instance %s".formatted(m.from(), m.instance());
      case PreCommitResponse.PreAbort m ->
          "chain %s pre-aborts instance %s".formatted(m.from(), m.instance());
      case Decided m -> "slot %s   %s %s".formatted(m.slot(), xts(m.xts()), decision(m));
      case RequestSeal m -> "slot %s seals %s".formatted(m.slot(), xts(m.includedXts()));
      case SlotClosed m -> "slot %s closes: %s".formatted(m.slot(), outcome(m));
      case Vote m -> vote(m);
      case VoteWithdrawn m ->
          "slot %s   %s withdraws its vote on instance %s"
              .formatted(m.instance().slot(), m.from(), m.instance());
      case SequencerClaim m ->
          "%s is the sequencer of %s, term %s".formatted(m.process(), m.chain(), m.term());
      case BlockVerdict m -> verdict(m);
      case SuperblockStatus m -> superblock(m);
      case SettlementEvent m -> rollBack(m);
      case L2Block m ->
          "slot %s   block %s #%s %s sent, %s"
              .formatted(m.slot(), m.chain(), m.number(), brief(m.hash()), xts(m.includedXts()));
      case CandidateBlock m ->
          "slot %s   candidate block %s #%s %s for instance %s"
              .formatted(
                  m.instance().slot(),
                  m.block().chain(),
                  m.block().number(),
                  brief(m.block().hash()),
                  m.instance());
      case BlockRequest m ->
          "a sequencer requests block %s #%s".formatted(m.chain(), m.block().number());
      case RewindReport m ->
          "%s reports a rewind to block #%s".formatted(m.chain(), m.common().number());
      case FinalityReport m ->
          "%s reports block #%s as finalized".formatted(m.chain(), m.block().number());
      case XtOffer m ->
          "slot %s   %s offered on %s"
              .formatted(m.slot(), xts(m.bundle().ids()), list(m.bundle().chains()));
      case XtCancellation m -> "slot %s   xT %s cancelled".formatted(m.slot(), brief(m.xt()));
      case XtRequest m -> "xT %s requested on %s".formatted(brief(m.id()), list(m.chains()));
      case PreconfirmationRecord.Commitment m -> "commitment of " + m.chain();
      case PreconfirmationRecord.TxList m ->
          "transaction list %s of %s".formatted(brief(m.hash()), m.chain());
    };
  }

  private static String blocks(Opens opens) {
    var heads =
        opens.opening().heads().entrySet().stream()
            .map(head -> head.getKey() + " #" + head.getValue().number())
            .collect(joining(", "));
    return heads.isEmpty() ? "no rollup takes part" : "rollups at " + heads;
  }

  private static String decision(Decided end) {
    return switch (end.decision()) {
      case Decision.Commit _ -> "commits";
      case Decision.Abort abort ->
          (end.defersXts() ? "will run again: " : "aborts: ") + ReasonText.of(abort.reason());
    };
  }

  private static String outcome(SlotClosed closed) {
    var outcome =
        switch (closed.outcome()) {
          case Outcome.Built b ->
              "superblock %s %s of %s, %s"
                  .formatted(
                      b.number(),
                      brief(b.hash()),
                      list(b.heads().keySet()),
                      xts(CommittedBundle.idsOf(b.xts())));
          case Outcome.NothingToSettle _ -> "nothing to settle";
        };
    return closed.leftOut().isEmpty() ? outcome : outcome + ", left out " + list(closed.leftOut());
  }

  private static String vote(Vote vote) {
    var ballot =
        switch (vote.ballot()) {
          case Ballot.Commit _ -> "for";
          case Ballot.Abort abort -> "against: " + ReasonText.of(abort.refusal());
        };
    return "slot %s   xT %s %s votes %s"
        .formatted(vote.instance().slot(), brief(vote.xt()), vote.from(), ballot.strip());
  }

  private static String plan(Bundle bundle) {
    var messages = bundle.messages().stream().flatMap(List::stream).toList();
    if (messages.size() > LISTED) {
      return ", with " + messages.size() + " messages";
    }
    return messages.stream()
        .map(MailboxMessage::header)
        .map(header ->
            ", message %s from %s to %s"
                .formatted(label(header.label().toArray()), header.source(), header.destination()))
        .collect(joining());
  }

  private static String label(byte... label) {
    return "\"" + new String(label, UTF_8) + "\"";
  }

  private static String verdict(BlockVerdict verdict) {
    return switch (verdict) {
      case BlockVerdict.Accepted a ->
          "block %s #%s %s accepted, %s"
              .formatted(a.chain(), a.head().number(), brief(a.hash()), instances(a.xts()));
      case BlockVerdict.CandidateAccepted a ->
          "slot %s   candidate block %s %s accepted"
              .formatted(a.instance().slot(), a.chain(), brief(a.hash()));
      case BlockVerdict.Rewound r ->
          "chain %s REWOUND to block #%s, %s lost"
              .formatted(
                  r.chain(),
                  r.head().number(),
                  r.lost().isEmpty() ? "no xT" : "instance " + list(r.lost().keySet()));
      case BlockVerdict.Broken b ->
          "instance %s is BROKEN on %s: %s"
              .formatted(b.instance(), b.chain(), xts(b.xts().stream().map(BrokenXt::xt).toList()));
      case BlockVerdict.Finalized f ->
          "block %s #%s %s finalized by its rollup"
              .formatted(f.chain(), f.block().number(), brief(f.hash()));
      case BlockVerdict.Rejected r ->
          "block %s #%s %s REJECTED: %s %s"
              .formatted(r.chain(), r.block().number(), brief(r.hash()), r.reason(), r.detail());
    };
  }

  private static String instances(Collection<InstanceId> xts) {
    return xts.isEmpty() ? "no xT" : "with instance " + list(xts);
  }

  private static String rollBack(SettlementEvent event) {
    return switch (event) {
      case SettlementEvent.RollBackSeen e ->
          "settlement rollback %s is on L1 and not final yet".formatted(e.ordinal());
      case SettlementEvent.RollBackReorgedOut e ->
          "settlement rollback %s lost its L1 block".formatted(e.ordinal());
      case SettlementEvent.RollBackFinalized e ->
          "settlement rollback %s is final: superblocks after %s are void"
              .formatted(e.ordinal(), e.lastValid().number());
      case SettlementEvent.RebuildRequested e ->
          "the superblock of slot %s is refused: rebuild from superblock %s"
              .formatted(e.refused(), e.lastValid().number());
      case SettlementEvent.VoidXts e ->
          "%d xTs of void superblocks are to settle again"
              .formatted(CommittedBundle.idsOf(e.xts()).size());
    };
  }

  private static String superblock(SuperblockStatus status) {
    return switch (status) {
      case SuperblockStatus.Sent s ->
          "superblock %s sent to L1 in %s".formatted(s.number(), brief(s.l1Transaction()));
      case SuperblockStatus.Included s ->
          "superblock %s in L1 block %s".formatted(s.number(), s.l1Block().number());
      case SuperblockStatus.Finalized s ->
          "superblock %s FINAL on L1 (block %s)".formatted(s.number(), s.l1Block().number());
      case SuperblockStatus.Reorged s ->
          "superblock %s lost its L1 block and will be sent again".formatted(s.number());
    };
  }

  private static String xts(Collection<XtId> xts) {
    if (xts.size() > LISTED) {
      return xts.size() + " xTs";
    }
    return xts.isEmpty()
        ? "no xT"
        : "xT " + xts.stream().map(MessageText::brief).collect(joining(", "));
  }

  private static String list(Collection<?> values) {
    return values.stream().map(Object::toString).collect(joining(", "));
  }

  private static String brief(XtId xt) {
    return brief(xt.hash());
  }

  private static String brief(Hash32 hash) {
    return hash.toString().substring(0, SHORT);
  }
}
