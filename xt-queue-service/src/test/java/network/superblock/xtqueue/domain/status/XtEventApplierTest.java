package network.superblock.xtqueue.domain.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.BrokenXt;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.LostBundle;
import network.superblock.protocol.message.block.PairChanges;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.message.vote.Decision;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The slot topic and the verdicts are read beside each other: any order comes to the same. */
class XtEventApplierTest {

  private static final ChainId A = new ChainId(1);
  private static final ChainId B = new ChainId(2);
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final Slot SLOT = new Slot(3);
  private static final InstanceId INSTANCE = new InstanceId(SLOT, new SequenceNumber(0));
  private static final XtRequest XT =
      new XtRequest(
          Stream.of(A, B)
              .map(chain -> new TransactionRequest(chain, List.of(Bytes.fromHex("aa"))))
              .toList());
  private static final BlockRef BLOCK = new BlockRef(new BlockNumber(7), AbiWord.of(12));
  private static final SuperblockNumber SUPERBLOCK = new SuperblockNumber(1);
  private static final XtLifecycle LIFECYCLE = new XtLifecycle();

  private final Map<XtId, XtEntry> entries = new HashMap<>();
  private final Map<Hash32, SuperblockEntry> superblocks = new HashMap<>();
  private final List<Inclusion> inclusions = new ArrayList<>();
  private final Map<ChainId, RollupFinality> finality = new HashMap<>();
  private final List<String> transitions = new ArrayList<>();

  @BeforeEach
  void queue() {
    var constraints = new XtLifecycle.XtConstraints(XT.chains(), NOW.plusSeconds(600));
    entries.put(
        XT.id(),
        new XtEntry(1, XT.id(), constraints, new XtStatus.Queued(0), Optional.of(SLOT), false));
  }

  static Stream<List<ProtocolMessage>> interleavings() {
    return interleaved(List.of(started(), decided(), closed()), List.of(accepted(A), accepted(B)));
  }

  @ParameterizedTest
  @MethodSource("interleavings")
  void whateverIsReadFirstAnXtIsSettledInTheEndAndEachStepIsToldOnce(
      List<ProtocolMessage> interleaving) {
    interleaving.forEach(record -> apply(List.of(record)));
    assertThat(status()).isEqualTo(new XtStatus.Settled(blocks(), SUPERBLOCK));
    assertThat(transitions).startsWith("STARTED").endsWith("SETTLED").doesNotHaveDuplicates();

    queue();
    superblocks.clear();
    inclusions.clear();
    apply(interleaving);
    assertThat(status()).as("in one batch").isEqualTo(new XtStatus.Settled(blocks(), SUPERBLOCK));
  }

  @Test
  void aRollBackTakesTheSuperblockAloneAndOnlyOneThatIsVoid() {
    apply(List.of(started(), decided(), closed(), accepted(A), accepted(B)));
    apply(List.of(rollBackTo(SUPERBLOCK)));
    assertThat(status()).isEqualTo(new XtStatus.Settled(blocks(), SUPERBLOCK));
    apply(List.of(rollBackTo(new SuperblockNumber(0))));
    assertThat(status()).isEqualTo(new XtStatus.Included(blocks()));
    assertThat(transitions).last().isEqualTo("ROLLED_BACK");
  }

  @Test
  void aCancelledXtEndsIfItsBundleAbortsInALaterSlot() {
    var cancelled = new XtLifecycle.XtConstraints(XT.chains(), NOW.plusSeconds(600), true);
    entries.put(
        XT.id(),
        new XtEntry(1, XT.id(), cancelled, new XtStatus.Cancelling(0), Optional.of(SLOT), false));
    var bundle = List.of(XT.id(), new XtId(AbiWord.of(1)));
    var abort = Decision.abort(new Decision.AbortReason.LeaderChanged());

    apply(List.of(started(), rollBackTo(SUPERBLOCK)));
    apply(List.of(new SlotRecord.Decided(INSTANCE, bundle, abort)));

    assertThat(status()).isEqualTo(new XtStatus.Cancelled());
  }

  static Stream<List<ProtocolMessage>> ordersWithARewind() {
    var onL1 =
        new SuperblockStatus.Finalized(
            SUPERBLOCK, AbiWord.of(13), SLOT, AbiWord.of(14), new L1BlockRef(1, AbiWord.of(15)));
    return interleaved(
            List.of(started(), decided(), closed()),
            List.of(finalized(0), accepted(B), accepted(A), rewound(), finalized(7)))
        .map(interleaving -> Stream.concat(interleaving.stream(), Stream.of(onL1)).toList());
  }

  @ParameterizedTest
  @MethodSource("ordersWithARewind")
  void anXtIsFinalOnlyOnceItsOpRollupHasFinalizedTheBlockThatRestoredIt(
      List<ProtocolMessage> interleaving) {
    interleaving.forEach(record -> apply(List.of(record)));
    apply(List.of(accepted(A), finalized(7)));
    assertThat(status())
        .as("after a late copy of the dropped block's verdict")
        .isInstanceOf(XtStatus.Published.class);

    var head = new ChainHead(new BlockNumber(8), AbiWord.of(8), NOW, MailboxRoots.EMPTY);
    apply(
        List.of(
            new BlockVerdict.Accepted(
                A, head, AbiWord.of(7), List.of(INSTANCE), CheckedBy.EVIDENCE, 1, PairChanges.NONE),
            rewound()));
    assertThat(status()).isInstanceOf(XtStatus.Published.class);

    apply(List.of(finalized(8)));
    assertThat(status()).isInstanceOf(XtStatus.Finalized.class);
    assertThat(((XtStatus.Final) status()).blocks().byChain()).containsEntry(A, head.ref());
  }

  static Stream<List<ProtocolMessage>> ordersWithABreak() {
    var broken =
        new BlockVerdict.Broken(
            A,
            INSTANCE,
            XT.chains(),
            BLOCK.hash(),
            List.of(new BrokenXt(XT.id(), "it reverts")),
            true);
    return interleaved(
        List.of(started(), decided(), closed()), List.of(accepted(A), rewound(), broken, broken));
  }

  @ParameterizedTest
  @MethodSource("ordersWithABreak")
  void aBrokenXtStaysBrokenWhateverIsReadFirst(List<ProtocolMessage> interleaving) {
    interleaving.forEach(record -> apply(List.of(record)));

    assertThat(status()).isEqualTo(new XtStatus.Broken(XtStatus.XtBlocks.none(INSTANCE)));
    assertThat(transitions).containsOnlyOnce("BROKEN").endsWith("BROKEN");
  }

  private static ProtocolMessage finalized(long number) {
    return new BlockVerdict.Finalized(A, new BlockRef(new BlockNumber(number), AbiWord.of(number)));
  }

  private static ProtocolMessage rewound() {
    var head = new ChainHead(new BlockNumber(6), AbiWord.of(11), NOW, MailboxRoots.EMPTY);
    return new BlockVerdict.Rewound(
        A,
        head,
        1,
        new TreeMap<>(Map.of(INSTANCE, new LostBundle(BLOCK, List.of(XT.id())))),
        new TreeSet<>());
  }

  private void apply(List<ProtocolMessage> records) {
    var batch = new RecordBatch();
    records.forEach(record -> batch.add(record, NOW));
    var result =
        new XtEventApplier(LIFECYCLE, entries.values(), superblocks.values(), inclusions)
            .with(finality.values())
            .on(batch);
    result.changedFinality().forEach(each -> finality.put(each.chain(), each));
    result
        .rewoundTo()
        .keySet()
        .forEach(chain -> inclusions.removeIf(each -> each.chain().equals(chain)));
    entries.put(XT.id(), result.entry(XT.id()));
    result.superblocks().forEach(superblock -> superblocks.put(superblock.hash(), superblock));
    inclusions.addAll(result.newInclusions());
    result.transitions().forEach(each -> transitions.add(each.name()));
  }

  private XtStatus status() {
    return Objects.requireNonNull(entries.get(XT.id())).status();
  }

  private static XtStatus.XtBlocks blocks() {
    return new XtStatus.XtBlocks(INSTANCE, new TreeMap<>(Map.of(A, BLOCK, B, BLOCK)));
  }

  /** Lists all interleavings of two topics. */
  private static Stream<List<ProtocolMessage>> interleaved(
      List<ProtocolMessage> one, List<ProtocolMessage> other) {
    if (one.isEmpty() || other.isEmpty()) {
      return Stream.of(Stream.concat(one.stream(), other.stream()).toList());
    }
    return Stream.concat(
        interleaved(one.subList(1, one.size()), other).map(rest -> after(one.getFirst(), rest)),
        interleaved(one, other.subList(1, other.size()))
            .map(rest -> after(other.getFirst(), rest)));
  }

  private static List<ProtocolMessage> after(ProtocolMessage first, List<ProtocolMessage> rest) {
    return Stream.concat(Stream.of(first), rest.stream()).toList();
  }

  private static SlotRecord started() {
    return new SlotRecord.StartSc(INSTANCE, Bundle.of(XT));
  }

  private static SlotRecord decided() {
    return new SlotRecord.Decided(INSTANCE, List.of(XT.id()), new Decision.Commit(new TreeMap<>()));
  }

  private static ProtocolMessage accepted(ChainId chain) {
    var head = new ChainHead(BLOCK.number(), BLOCK.hash(), NOW, MailboxRoots.EMPTY);
    return new BlockVerdict.Accepted(
        chain, head, AbiWord.of(11), List.of(INSTANCE), CheckedBy.EVIDENCE);
  }

  private static SlotRecord closed() {
    var heads = new TreeMap<ChainId, ChainHead>();
    heads.put(A, new ChainHead(BLOCK.number(), BLOCK.hash(), NOW, MailboxRoots.EMPTY));
    var xts = new TreeMap<InstanceId, CommittedBundle>();
    xts.put(INSTANCE, new CommittedBundle(List.of(XT.id()), XT.chains()));
    var built = new Outcome.Built(SUPERBLOCK, AbiWord.of(13), AbiWord.of(9), heads, xts);
    return new SlotRecord.SlotClosed(SLOT, built, new TreeSet<>());
  }

  private static SlotRecord rollBackTo(SuperblockNumber lastValid) {
    var genesis = Ledger.genesis(AbiWord.of(9));
    var ledger =
        new Ledger(
            lastValid,
            genesis.hash(),
            genesis.built(),
            SLOT,
            SLOT,
            genesis.rollups(),
            genesis.unsettled());
    var opening =
        new SlotOpening(
            SLOT.next(),
            SlotOpening.VERSION,
            new TreeMap<>(),
            new L1BlockRef(0, AbiWord.of(1)),
            InputOffsets.NONE,
            ledger);
    return new SlotRecord.RollBackAndStartSlot(opening, SUPERBLOCK);
  }
}
