package network.superblock.blockstore;

import static network.superblock.blockstore.TestStore.A;
import static network.superblock.blockstore.TestStore.B;
import static network.superblock.blockstore.TestStore.PARTNER;
import static network.superblock.blockstore.TestStore.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import network.superblock.contracts.MailboxContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.messages.envelope.EnvelopeSigner;
import network.superblock.messages.envelope.SignedRecord;
import network.superblock.protocol.Slot;
import network.superblock.protocol.block.BlockLimits;
import network.superblock.protocol.block.SyntheticBlock;
import network.superblock.protocol.message.BlockRequest;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.BlockVerdict.CandidateAccepted;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.LegResult;
import network.superblock.service.kafka.Impostor;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The whole service between real topics, a real Postgres and a real L1. */
@Timeout(300)
@Tag("acceptance")
class BlockStoreIT {

  private final TestStore store = TestStore.shared();
  private final TestRollup a = store.rollup(A);
  private final TestRollup b = store.rollup(B);
  private final TestRollup partner = store.rollup(PARTNER);
  private final TestPublisher publisher = store.publisher;
  private final VerdictReader verdicts = store.verdicts;

  @BeforeEach
  void open() {
    publisher.open();
  }

  @Test
  void acceptsAValidBlockOnceAndSaysSoWheneverItIsSentAgain() {
    var block = a.moveOn("first");
    var child = a.moveOn("second");
    store.submit(block);
    store.submit(child);
    assertThat(verdicts.on(child))
        .asInstanceOf(type(Accepted.class))
        .returns(child.number(), accepted -> accepted.head().number())
        .returns(CheckedBy.EVIDENCE, Accepted::checkedBy);
    store.submit(block);
    assertThat(verdicts.on(block, 2))
        .containsOnly(verdicts.on(block))
        .hasOnlyElementsOfType(Accepted.class);
  }

  @Test
  void rejectsWhatIsInvalidAndNamesTheFault() {
    var before = rejections("wrong_slot");
    var lie = withSlot(a.next().local("lie").seal(), publisher.slot().next());
    store.submit(lie);
    assertThat(verdicts.on(lie)).returns("wrong_slot", BlockStoreIT::reason);
    assertThat(rejections("wrong_slot")).isEqualTo(before + 1);
    var honest = a.moveOn("honest");
    store.submit(honest);
    assertThat(verdicts.on(honest)).isInstanceOf(Accepted.class);
    var second = new SyntheticBlock(a.chain(), a.anchor()).local("second of its height").seal();
    store.submit(second);
    assertThat(verdicts.on(second)).returns("height_taken", BlockStoreIT::reason);
  }

  /** The vote's block is validated at once, the next block when the vote has a response. */
  @Test
  void validatesCandidateBlocksBeforeTheDecisionAndTheBlockAfterIt() {
    var xt = TestRollup.xt("decided " + publisher.slot(), a, partner);
    var hash = Keccak256.hash(xt.transactionsOn(A).getFirst());
    var result = new LegResult.TransactionResult(hash, 0, List.of(), false);
    var instance = publisher.start(xt);
    var candidate = a.next().holding(xt).ended().seal();
    store.vote(instance, 1, candidate);
    assertThat(verdicts.on(candidate))
        .asInstanceOf(type(CandidateAccepted.class))
        .returns(instance, CandidateAccepted::instance)
        .returns(
            List.of(new LegResult(instance, xt.id(), List.of(result))), CandidateAccepted::results);
    var block = a.adopt(a.next().holding(xt).ended().local("pool"));
    store.submit(block);
    publisher.commit(instance, xt);
    assertThat(verdicts.on(block))
        .asInstanceOf(type(Accepted.class))
        .returns(List.of(instance), Accepted::xts);
  }

  @Test
  void refusesABlockWithoutTheXtThatItsSequencerVotedFor() {
    var xt = TestRollup.xt("left out " + publisher.slot(), b, partner);
    var instance = publisher.start(xt);
    var candidate = b.next().holding(xt).ended().seal();
    store.vote(instance, 1, candidate);
    assertThat(verdicts.on(candidate)).isInstanceOf(CandidateAccepted.class);
    var lie = b.next().local("without").seal();
    store.submit(lie);
    publisher.commit(instance, xt);
    assertThat(verdicts.on(lie)).returns("missing_xt", BlockStoreIT::reason);
    var honest = b.adopt(b.next().holding(xt).ended());
    store.submit(honest);
    assertThat(verdicts.on(honest, 2).getLast()).isInstanceOf(Accepted.class);
  }

  @Test
  void refusesACandidateWithAnXtThatIsCutOrLateOrBoundElsewhere() {
    var timestamp = a.head().timestamp().plusSeconds(1);
    var whole = TestRollup.xt("whole", a, partner).transactions();
    var other = TestRollup.xt("other", a, partner).transactions();
    var elsewhere = new TestRollup(a.chain(), a.anchor(), Address.ZERO);
    var tooFar = store.network.clock().instant().plus(Duration.ofHours(2));

    assertCandidateRefused(new XtRequest(List.of(whole.getFirst(), other.getLast())), "unbound_xt");
    assertCandidateRefused(
        TestRollup.builder("x", elsewhere, partner, timestamp).sign(), "unbound_xt");
    assertCandidateRefused(TestRollup.builder("x", a, partner, tooFar).sign(), "unbound_xt");
    assertCandidateRefused(
        TestRollup.builder("x", a, partner, timestamp.minusSeconds(1)).sign(), "deadline_passed");
  }

  @Test
  void refusesACandidateWhoseMailboxNamesAnotherOwner() {
    var xt = TestRollup.xt("forged mailbox " + publisher.slot(), a, partner);
    var instance = publisher.start(xt);
    var forged = a.next().withCode(MailboxContract.codeHash(Address.ZERO));
    var candidate = forged.holding(xt).ended().seal();
    store.vote(instance, 1, candidate);
    assertThat(verdicts.on(candidate)).returns("wrong_mailbox_code", BlockStoreIT::reason);
    publisher.abort(instance, xt);
  }

  private void assertCandidateRefused(XtRequest xt, String reason) {
    var instance = publisher.start(xt);
    var candidate = a.next().holding(xt).ended().seal();
    store.vote(instance, 1, candidate);
    assertThat(verdicts.on(candidate)).returns(reason, BlockStoreIT::reason);
    publisher.abort(instance, xt);
  }

  @Test
  void refusesABlockThatPutsACommittedXtAfterItsDeadline() {
    var deadline = a.head().timestamp().plusSeconds(1);
    var xt = TestRollup.builder("tight", a, partner, deadline).sign();
    var instance = publisher.start(xt);
    var candidate = a.next().holding(xt).ended().seal();
    store.vote(instance, 1, candidate);
    assertThat(verdicts.on(candidate)).isInstanceOf(CandidateAccepted.class);
    publisher.commit(instance, xt);

    var late = a.next().at(deadline.plusSeconds(1)).holding(xt).ended().seal();
    store.submit(late);
    assertThat(verdicts.on(late)).returns("deadline_passed", BlockStoreIT::reason);
    var honest = a.adopt(a.next().holding(xt).ended().local("pool"));
    store.submit(honest);
    assertThat(verdicts.on(honest)).isInstanceOf(Accepted.class);
  }

  @Test
  void breaksTheOverdueXtsOfARollupThatHasLeft() {
    var xt = TestRollup.xt("away " + publisher.slot(), b, partner);
    var instance = publisher.start(xt);
    var candidate = b.next().holding(xt).ended().seal();
    store.vote(instance, 1, candidate);
    assertThat(verdicts.on(candidate)).isInstanceOf(CandidateAccepted.class);
    publisher.commit(instance, xt);
    publisher.giveUp(instance, b);
    // The store looks now and then whether it has read the block topic to its end.
    eventually(() -> {
      store.network.clock().advance(Duration.ofMillis(100));
      assertThat(verdicts.soFar(candidate)).last().isInstanceOf(BlockVerdict.Broken.class);
    });
  }

  @Test
  void givesBackEvenTheLargestBlockToASequencerThatLacksIt() {
    // It is as large as a block can be, and cannot be compressed.
    var noise = new byte[(int) BlockLimits.MAX_BYTES - 2_000];
    new Random(1).nextBytes(noise);
    var block = a.adopt(a.next().local(Bytes.of(noise)));
    store.submit(block);
    assertThat(verdicts.on(block)).isInstanceOf(Accepted.class);
    var ref = new BlockRef(block.number(), block.hash());
    store.send(A, new BlockRequest(A, ref));
    assertThat(verdicts.recovered(block, 1)).containsExactly(TestNetwork.signed(block));
  }

  @Test
  @Tag("nightly")
  void respondsToOnlySoManyRequestsOfARollupAndGoesOnWithTheOthers() {
    var large = b.adopt(b.next().local(Bytes.of(new byte[7 << 20])));
    var small = a.moveOn("asked for by another rollup");
    store.submit(large);
    store.submit(small);
    assertThat(verdicts.on(large)).isInstanceOf(Accepted.class);

    // Ten such blocks are more than the 64 MiB that a rollup gets at once.
    for (var responded = 1; responded <= 10; responded++) {
      store.send(B, new BlockRequest(B, large.ref()));
      verdicts.recovered(large, responded);
    }
    store.send(B, new BlockRequest(B, large.ref()));
    eventually(() -> assertThat(ignored(B, "requests")).isEqualTo(1));
    store.send(A, new BlockRequest(A, small.ref()));
    verdicts.recovered(small, 1);

    store.network.clock().advance(Duration.ofSeconds(20));
    store.send(B, new BlockRequest(B, large.ref()));
    assertThat(verdicts.recovered(large, 11)).hasSize(11);
  }

  @Test
  void ignoresARollupForAWhileAfterAFloodOfInvalidBlocks() {
    var lie = withSlot(b.next().local(Bytes.of(new byte[8 << 20])).seal(), publisher.slot().next());
    store.network.clock().advance(Duration.ofMinutes(1));
    // Sixteen such blocks are more than the 128 MiB that a rollup may waste at once.
    for (var rejected = 1; rejected <= 16; rejected++) {
      store.submit(lie);
      verdicts.on(lie, rejected);
    }
    store.submit(lie);
    eventually(() -> assertThat(ignored(B, "waste")).isEqualTo(1));
    var other = a.moveOn("during the flood");
    store.submit(other);
    assertThat(verdicts.on(other)).isInstanceOf(Accepted.class);

    store.network.clock().advance(Duration.ofMinutes(1));
    var honest = b.moveOn("after the flood");
    store.submit(honest);
    assertThat(verdicts.on(honest)).isInstanceOf(Accepted.class);
  }

  private double ignored(ChainId chain, String limit) {
    return meters()
        .counter("superblock.blocks.ignored", "chain", chain.toString(), "limit", limit)
        .count();
  }

  /** What its chain has not signed does not get as far as a verdict. */
  @Test
  void deadLettersWhatIsSignedByAnother() {
    var forged = b.next().local("in another's name").seal();
    var sequencer = new Sender.Sequencer(A);
    var key = TestNetwork.keyOf(sequencer);
    var withAnotherKey = new EnvelopeSigner(TestNetwork.ID, new Sender.Sequencer(B), key);
    deadLetters("unknown_key", withAnotherKey.sign(Topic.BLOCK, forged));
    var honest =
        new EnvelopeSigner(TestNetwork.ID, sequencer, key).sign(Topic.BLOCK, a.next().seal());
    deadLetters(
        "bad_signature",
        new SignedRecord(
            Topic.BLOCK, honest.key(), honest.headers(), MessageCodec.encode(sequencer, forged)));
    var impostor = new Impostor(TestNetwork.ID.value(), sequencer, key);
    deadLetters(
        "impersonation", () -> store.network.raw().write(impostor.sign(Topic.BLOCK, forged)));
    deadLetters("bad_head_signature", () -> store.send(B, forged));
    var own = b.moveOn("its own");
    store.submit(own);
    assertThat(verdicts.on(own)).isInstanceOf(Accepted.class);
    assertThat(verdicts.soFar(forged)).isEmpty();
  }

  private void deadLetters(String reason, SignedRecord lie) {
    deadLetters(reason, () -> store.network.raw().write(lie, store.network.clock().instant()));
  }

  private void deadLetters(String reason, Runnable lie) {
    var before = refused(reason);
    lie.run();
    eventually(() -> assertThat(refused(reason)).isGreaterThan(before));
  }

  private double refused(String reason) {
    return meters()
        .find("superblock.dead.letters")
        .tag("topic", Topic.BLOCK.topicName())
        .tag("reason", reason)
        .counters()
        .stream()
        .mapToDouble(Counter::count)
        .sum();
  }

  private static String reason(BlockVerdict verdict) {
    return ((Rejected) verdict).reason();
  }

  private double rejections(String reason) {
    return meters()
        .counter("superblock.blocks.verdicts", "verdict", "rejected", "reason", reason)
        .count();
  }

  private MeterRegistry meters() {
    return store.bean(MeterRegistry.class);
  }

  private static L2Block withSlot(L2Block block, Slot slot) {
    return new L2Block(
        slot,
        block.chain(),
        block.number(),
        block.hash(),
        block.parentHash(),
        block.includedXts(),
        block.block(),
        block.requests(),
        block.evidence());
  }
}
