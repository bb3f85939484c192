package network.superblock.blockstore.domain;

import static network.superblock.protocol.block.SyntheticBlock.*;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.superblock.blockstore.domain.ChainEffect.PublishVerdict;
import network.superblock.blockstore.domain.ChainInput.BlockSent;
import network.superblock.blockstore.domain.ChainInput.CandidateSent;
import network.superblock.blockstore.domain.ChainInput.LogRead;
import network.superblock.blockstore.domain.ChainState.Known;
import network.superblock.blockstore.domain.validation.BlockValidation;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.Vectors;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.Term;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.block.SyntheticBlock;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.settlement.RollupLedger;
import network.superblock.protocol.message.settlement.RollupLedger.Membership;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.message.vote.Decision;

/** What the block store hears of one rollup and says of its blocks, which are real ones. */
final class ChainStory {

  static final ChainHead ANCHOR =
      new ChainHead(
          new BlockNumber(40),
          Vectors.hash("anchor"),
          SCHEDULE.genesis().plusSeconds(30),
          MailboxRoots.EMPTY);
  static final Slot SLOT = new Slot(4);

  private static final Duration TOLERANCE = Duration.ofSeconds(1);

  private final ChainValidator validator;
  ChainState state = ChainState.unknown(CHAIN);
  Term term = new Term(1);

  /** What the last input led to. */
  List<ChainEffect> effects = List.of();

  ChainStory(CheckedBy checkedBy) {
    this(checkedBy, RollupKind.STANDALONE);
  }

  ChainStory(CheckedBy checkedBy, RollupKind kind) {
    validator =
        new ChainValidator(
            new ChainRules(new BlockValidation(MAILBOX, SCHEDULE), checkedBy, TOLERANCE, kind));
  }

  /** A rollup that a slot has named, without a verifying client. */
  static ChainStory opened() {
    return new ChainStory(CheckedBy.EVIDENCE).reads(opening(SLOT, ANCHOR));
  }

  static InstanceId instance(int sequence) {
    return new InstanceId(SLOT, new SequenceNumber(sequence));
  }

  static StartSlot opening(Slot slot, ChainHead anchor) {
    return opening(slot, anchor.ref(), anchor, Collections.emptySortedMap());
  }

  static StartSlot opening(
      Slot slot, BlockRef anchor, ChainHead head, SortedMap<InstanceId, Hash32> outstanding) {
    var rollup =
        new RollupLedger(
            anchor, Membership.ACTIVE, head, Collections.emptySortedMap(), outstanding, 0);
    var genesis = Ledger.genesis(Vectors.hash("genesis"));
    var ledger =
        new Ledger(
            genesis.number(),
            genesis.hash(),
            genesis.built(),
            genesis.sealed(),
            genesis.closed(),
            new TreeMap<>(Map.of(CHAIN, rollup)),
            genesis.unsettled());
    return new StartSlot(
        new SlotOpening(
            slot,
            SlotOpening.VERSION,
            new TreeMap<>(Map.of(CHAIN, head.ref())),
            new L1BlockRef(1, Vectors.hash("l1")),
            InputOffsets.NONE,
            ledger));
  }

  ChainStory when(ChainInput input) {
    var step = validator.on(state, input);
    state = step.state();
    effects = step.effects();
    return this;
  }

  ChainStory reads(SlotRecord record) {
    return when(new LogRead(record));
  }

  ChainStory starts(InstanceId instance, XtRequest xt) {
    return reads(new StartSc(instance, Bundle.of(xt)));
  }

  ChainStory decides(InstanceId instance, XtRequest xt, Decision decision) {
    return reads(new Decided(instance, List.of(xt.id()), decision));
  }

  ChainStory commits(InstanceId instance, XtRequest xt) {
    return decides(instance, xt, new Decision.Commit(Collections.emptySortedMap()));
  }

  ChainStory releases(InstanceId instance, int vote) {
    return reads(new VoteReleased(instance, CHAIN, new VoteNumber(vote)));
  }

  ChainStory sends(L2Block block) {
    return when(new BlockSent(term, block, now()));
  }

  ChainStory votes(InstanceId instance, int vote, L2Block candidate) {
    return when(candidate(instance, vote, candidate));
  }

  CandidateSent candidate(InstanceId instance, int vote, L2Block candidate) {
    var message = new CandidateBlock(instance, new VoteNumber(vote), candidate);
    return new CandidateSent(term, message, now());
  }

  ChainStory restarts() {
    var step = validator.resume(state);
    state = step.state();
    effects = step.effects();
    return this;
  }

  /** A block on the last accepted one. */
  SyntheticBlock next() {
    return new SyntheticBlock(known().head());
  }

  Known known() {
    return assertThat(state).asInstanceOf(type(Known.class)).actual();
  }

  /** An hour in which no block lies in the future. */
  private static Instant now() {
    return SCHEDULE.genesis().plus(Duration.ofHours(1));
  }

  ChainStory then(ChainEffect... expected) {
    assertThat(effects).containsExactly(expected);
    return this;
  }

  ChainStory thenNothing() {
    assertThat(effects).isEmpty();
    return this;
  }

  ChainStory thenAccepts(L2Block... blocks) {
    assertThat(verdicts())
        .allSatisfy(verdict -> assertThat(verdict).isInstanceOf(BlockVerdict.Accepted.class))
        .extracting(BlockVerdict::hash)
        .containsExactly(Stream.of(blocks).map(L2Block::hash).toArray(Hash32[]::new));
    return this;
  }

  ChainStory thenAcceptsCandidate(L2Block candidate) {
    assertThat(verdicts())
        .singleElement()
        .isInstanceOf(BlockVerdict.CandidateAccepted.class)
        .returns(candidate.hash(), BlockVerdict::hash);
    return this;
  }

  ChainStory thenRejects(L2Block block, BlockFault fault) {
    assertThat(verdicts())
        .singleElement()
        .asInstanceOf(type(BlockVerdict.Rejected.class))
        .returns(block.hash(), BlockVerdict.Rejected::hash)
        .returns(fault.label(), BlockVerdict.Rejected::reason);
    return this;
  }

  private List<BlockVerdict> verdicts() {
    return effects.stream()
        .map(effect ->
            assertThat(effect).asInstanceOf(type(PublishVerdict.class)).actual().verdict())
        .toList();
  }
}
