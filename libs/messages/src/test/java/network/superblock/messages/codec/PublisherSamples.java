package network.superblock.messages.codec;

import static network.superblock.messages.codec.Samples.A;
import static network.superblock.messages.codec.Samples.B;
import static network.superblock.messages.codec.Samples.COMMIT;
import static network.superblock.messages.codec.Samples.COMMITTED;
import static network.superblock.messages.codec.Samples.HEAD;
import static network.superblock.messages.codec.Samples.L1_BLOCK;
import static network.superblock.messages.codec.Samples.REVERTED;
import static network.superblock.messages.codec.Samples.SLOT;
import static network.superblock.messages.codec.Samples.XT;
import static network.superblock.messages.codec.Samples.chains;
import static network.superblock.messages.codec.Samples.hash;
import static network.superblock.messages.codec.Samples.sorted;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.PreCommitResponse;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SettlementEvent;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.protocol.message.SlotRecord.XtsOverdue;
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.protocol.message.block.LegResult;
import network.superblock.protocol.message.block.PairChanges;
import network.superblock.protocol.message.termination.PartnerStatement;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;

/** What the publisher's services make of votes, blocks and L1. */
final class PublisherSamples {

  private PublisherSamples() {}

  static SortedMap<String, ProtocolMessage> all() {
    var all = new TreeMap<String, ProtocolMessage>();
    addDecisions(all);
    addClosings(all);
    addVerdicts(all);
    addSettlement(all);
    return all;
  }

  private static void addDecisions(SortedMap<String, ProtocolMessage> all) {
    var votes = sorted(Map.of(A, new Decision.CountedVote(new VoteNumber(2), COMMIT)));
    all.put(
        "decided-commit",
        new Decided(Samples.INSTANCE, List.of(XT.id()), new Decision.Commit(votes)));
    var signature = Bytes.of(new byte[64]);
    all.put(
        "request_seal-pre_commit",
        new SlotRecord.PreCommit(
            Samples.INSTANCE, List.of(XT.id()), new Decision.Commit(votes), signature));
    all.put("pre_commit_response-ack", new PreCommitResponse.Ack(Samples.INSTANCE, A));
    var promise =
        new PartnerStatement(
            PartnerStatement.Kind.PROMISE, Samples.INSTANCE, hash(0x0b), B, signature);
    all.put("pre_commit_response-pre_abort", new PreCommitResponse.PreAbort(A, promise));
    all.put("vote_released", new VoteReleased(Samples.INSTANCE, A, new VoteNumber(2)));
    all.put("xts_overdue", new XtsOverdue(Samples.INSTANCE, A, /* hasLeft= */ true));
    abortReasons()
        .forEach((name, reason) ->
            all.put(
                "decided-abort-" + name,
                new Decided(Samples.INSTANCE, List.of(XT.id()), Decision.abort(reason))));
  }

  private static SortedMap<String, AbortReason> abortReasons() {
    return sorted(
        Map.of(
            "voted_down",
            new AbortReason.VotedDown(B, REVERTED),
            "mailbox_mismatch",
            new AbortReason.MailboxMismatch(A, B),
            "roots_differ",
            new AbortReason.RootsDiffer(A, B),
            "timed_out",
            new AbortReason.TimedOut(chains(A, B)),
            "cut_off",
            new AbortReason.CutOff(),
            "leader_changed",
            new AbortReason.LeaderChanged(),
            "candidate_rejected",
            new AbortReason.CandidateRejected(A, hash(0x0d), "FAILED_XT_TRANSACTION")));
  }

  private static void addClosings(SortedMap<String, ProtocolMessage> all) {
    var built =
        new Outcome.Built(
            new SuperblockNumber(42),
            hash(0x42),
            hash(0x41),
            sorted(Map.of(A, HEAD)),
            sorted(Map.of(Samples.INSTANCE, COMMITTED)));
    all.put("slot_closed-built", new SlotClosed(SLOT, built, chains(B)));
    all.put(
        "slot_closed-nothing_to_settle",
        new SlotClosed(SLOT, new Outcome.NothingToSettle(), chains()));
  }

  private static void addVerdicts(SortedMap<String, ProtocolMessage> all) {
    all.put(
        "block_verdict-accepted",
        new BlockVerdict.Accepted(
            A, HEAD, hash(0x0a), List.of(Samples.INSTANCE), CheckedBy.VERIFYING_CLIENT));
    all.put(
        "block_verdict-candidate_accepted",
        new BlockVerdict.CandidateAccepted(
            A,
            Samples.INSTANCE,
            new VoteNumber(2),
            hash(0x0d),
            COMMIT.digests(),
            CheckedBy.EVIDENCE));
    var log = new ContractLog(Address.ZERO, List.of(hash(0x01)), Bytes.fromHex("cafe"));
    var result = new LegResult.TransactionResult(hash(0x02), 21_000, List.of(log), true);
    var results = List.of(new LegResult(Samples.INSTANCE, new XtId(hash(0x03)), List.of(result)));
    all.put(
        "block_verdict-accepted-results",
        new BlockVerdict.Accepted(
            A,
            HEAD,
            hash(0x0a),
            List.of(Samples.INSTANCE),
            CheckedBy.EVIDENCE,
            1,
            PairChanges.NONE,
            results));
    all.put(
        "block_verdict-candidate_accepted-results",
        new BlockVerdict.CandidateAccepted(
            A,
            Samples.INSTANCE,
            new VoteNumber(2),
            hash(0x0d),
            COMMIT.digests(),
            CheckedBy.EVIDENCE,
            results));
    all.put(
        "block_verdict-rejected",
        new BlockVerdict.Rejected(A, HEAD.ref(), "WRONG_PARENT", "parent 0x.. expected"));
  }

  private static void addSettlement(SortedMap<String, ProtocolMessage> all) {
    var number = new SuperblockNumber(42);
    var hash = hash(0x42);
    var l1 = hash(0x51);
    all.put("superblock_status-sent", new SuperblockStatus.Sent(number, hash, SLOT, l1));
    all.put(
        "superblock_status-included",
        new SuperblockStatus.Included(number, hash, SLOT, l1, L1_BLOCK));
    all.put(
        "superblock_status-finalized",
        new SuperblockStatus.Finalized(number, hash, SLOT, l1, L1_BLOCK));
    all.put("superblock_status-reorged", new SuperblockStatus.Reorged(number, hash));
    all.put("settlement_event-seen", new SettlementEvent.RollBackSeen(2));
    all.put("settlement_event-reorged_out", new SettlementEvent.RollBackReorgedOut(2));
    var lastValid =
        new SettlementEvent.SettledState(
            new SuperblockNumber(40), hash(0x40), SLOT, sorted(Map.of(A, HEAD)));
    all.put("settlement_event-finalized", new SettlementEvent.RollBackFinalized(2, lastValid));
    all.put(
        "settlement_event-rebuild", new SettlementEvent.RebuildRequested(SLOT.next(), lastValid));
    all.put(
        "settlement_event-void_xts",
        new SettlementEvent.VoidXts(4, 5, sorted(Map.of(Samples.INSTANCE, COMMITTED))));
  }
}
