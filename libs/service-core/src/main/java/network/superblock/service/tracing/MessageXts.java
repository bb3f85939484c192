package network.superblock.service.tracing;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.BlockRequest;
import network.superblock.protocol.message.BlockVerdict;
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

/**
 * Finds the xTs that a message is about. It caches the xT ids of recent blocks and superblocks,
 * because verdicts and status messages refer to those only by hash. Thread-safe.
 */
final class MessageXts {

  // How many blocks and superblocks have their xT ids cached: enough for one slot's blocks of a
  // hundred rollups, plus many pending superblocks.
  private static final int REMEMBERED = 1024;

  // Caches xT ids by block or superblock hash, and evicts the oldest first. Caffeine evicts by
  // frequency of use, so it could drop a new block before the verdict on it arrives.
  private final Map<Hash32, List<XtId>> xtsByHash =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Hash32, List<XtId>> eldest) {
          return size() > REMEMBERED;
        }
      };

  List<XtId> of(ProtocolMessage message) {
    return switch (message) {
      case XtRequest request -> List.of(request.id());
      case XtOffer offer -> offer.bundle().ids();
      case XtCancellation cancellation -> List.of(cancellation.xt());
      case StartSc start -> start.bundle().ids();
      case Vote vote -> List.of(vote.xt());
      case Decided decided -> decided.xts();
      case SlotRecord.PreCommit record -> record.xts();
      case RequestSeal seal -> seal.includedXts();
      case L2Block block -> remembered(block.hash(), block.includedXts());
      case CandidateBlock candidate -> of(candidate.block());
      case BlockVerdict.Broken broken -> broken.xts().stream().map(BrokenXt::xt).toList();
      case BlockVerdict verdict -> recall(verdict.hash());
      case SlotClosed(_, Outcome.Built built, _) ->
          remembered(built.hash(), CommittedBundle.idsOf(built.xts()));
      case SuperblockStatus status -> recall(status.hash());
      // The remaining message types name no xT, so they belong to no xT's trace.
      case VoteWithdrawn _,
          PreCommitResponse _,
          VoteReleased _,
          XtsOverdue _,
          SlotClosed _,
          Opens _,
          LeaderClaim _,
          SequencerClaim _,
          BlockRequest _,
          RewindReport _,
          FinalityReport _,
          SettlementEvent _,
          PreconfirmationRecord _ ->
          List.of();
    };
  }

  private synchronized List<XtId> remembered(Hash32 hash, List<XtId> xts) {
    if (!xts.isEmpty()) {
      xtsByHash.put(hash, xts);
    }
    return xts;
  }

  private synchronized List<XtId> recall(Hash32 hash) {
    return xtsByHash.getOrDefault(hash, List.of());
  }
}
