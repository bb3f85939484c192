package network.superblock.messages.codec;

import static network.superblock.messages.codec.Samples.A;
import static network.superblock.messages.codec.Samples.B;
import static network.superblock.messages.codec.Samples.HEAD;
import static network.superblock.messages.codec.Samples.HEAD_OF_A;
import static network.superblock.messages.codec.Samples.SLOT;
import static network.superblock.messages.codec.Samples.XT;
import static network.superblock.messages.codec.Samples.chains;
import static network.superblock.messages.codec.Samples.hash;
import static network.superblock.messages.codec.Samples.sorted;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.FinalityReport;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.RewindReport;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.block.BrokenXt;
import network.superblock.protocol.message.block.LostBundle;
import network.superblock.protocol.message.block.PairChanges;
import network.superblock.protocol.message.settlement.ChainPair;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.settlement.Rewinds;
import network.superblock.protocol.message.settlement.RollBacks;
import network.superblock.protocol.message.settlement.RollupLedger;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.message.vote.CommitProof;
import network.superblock.protocol.message.vote.SignedVote;

/** One sample of each message that tells of rewinds, broken xTs or suspended pairs. */
final class RewindSamples {
  private static final SortedMap<InstanceId, LostBundle> LOST =
      sorted(Map.of(Samples.INSTANCE, new LostBundle(HEAD_OF_A, List.of(XT.id()))));
  private static final List<BrokenXt> BROKEN = List.of(new BrokenXt(XT.id(), "it reverts"));

  private RewindSamples() {}

  static Map<String, ProtocolMessage> all() {
    var pairs = new PairChanges(chains(B), chains(new ChainId(5)));
    var built =
        new SlotRecord.Outcome.Built(
            new SuperblockNumber(42),
            hash(0x42),
            hash(0x41),
            sorted(Map.of(A, HEAD)),
            new TreeMap<>(),
            new TreeSet<>(List.of(ChainPair.of(A, B))));
    return Map.of(
        "rewind_report", new RewindReport(A, HEAD_OF_A, hash(0x0c)),
        "finality_report", new FinalityReport(A, HEAD_OF_A),
        "l2_block-giving-up", Samples.block().withBroken(BROKEN),
        "block_verdict-rewound", new BlockVerdict.Rewound(A, HEAD, 2, LOST, chains(B)),
        "block_verdict-broken",
            new BlockVerdict.Broken(A, Samples.INSTANCE, chains(A, B), hash(0x0d), BROKEN, true),
        "block_verdict-finalized", new BlockVerdict.Finalized(A, HEAD_OF_A),
        "block_verdict-reset",
            new BlockVerdict.Accepted(
                A, HEAD, hash(0x0a), List.of(), BlockVerdict.CheckedBy.EVIDENCE, 2, pairs),
        "slot_closed-suspended", new SlotRecord.SlotClosed(SLOT, built, chains()),
        "start_slot-rewound", new SlotRecord.StartSlot(opening()));
  }

  /** One outstanding instance has settled and is lost. The other broke on another rollup. */
  private static SlotOpening opening() {
    var later = new InstanceId(SLOT, new SequenceNumber(4));
    var broken =
        new CommittedBundle(List.of(XT.id()), chains(A, B), new TreeSet<>(List.of(XT.id())));
    var outstanding = sorted(Map.of(Samples.INSTANCE, HEAD_OF_A.hash(), later, hash(0x0d)));
    var rollup =
        new RollupLedger(
            HEAD_OF_A,
            RollupLedger.Membership.ACTIVE,
            HEAD,
            new TreeMap<>(),
            outstanding,
            1,
            new Rewinds(2, SLOT, LOST));
    var ledger =
        new Ledger(
            new SuperblockNumber(41),
            hash(0x41),
            SLOT,
            SLOT,
            SLOT,
            sorted(Map.of(A, rollup)),
            sorted(Map.of(later, broken)),
            new RollBacks(2, SLOT, chains(A), 7),
            sorted(Map.of(ChainPair.of(A, B), chains(B))),
            sorted(Map.of(later, new CommitProof(sorted(Map.of(A, signedVote()))))),
            new TreeMap<>());
    return new SlotOpening(
        SLOT.next(), 3, sorted(Map.of(A, HEAD.ref())), Samples.L1_BLOCK, InputOffsets.NONE, ledger);
  }

  private static SignedVote signedVote() {
    var ballot = Samples.COMMIT;
    return new SignedVote(
        new VoteNumber(2), ballot.candidate(), ballot.roots().exchanges(A), ballot.signature());
  }
}
