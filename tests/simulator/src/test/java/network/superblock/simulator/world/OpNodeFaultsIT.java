package network.superblock.simulator.world;

import static network.superblock.simulator.world.Scene.A;
import static network.superblock.simulator.world.Scene.B;
import static network.superblock.simulator.world.Scene.C;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.RewindReport;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.settlement.ChainPair;
import network.superblock.sequencer.domain.api.SequencerEffect;
import network.superblock.sequencer.domain.api.SequencerInput;
import network.superblock.simulator.Parts;
import network.superblock.simulator.invariant.Violation;
import network.superblock.simulator.opstack.OpNode;
import network.superblock.simulator.sequencer.SequencerBrain;
import network.superblock.simulator.world.OpRestarts.Fault;
import network.superblock.xtqueue.domain.status.XtStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each fault of an OP rollup by itself. A is an OP rollup, and B is of either kind. */
@Tag("acceptance")
class OpNodeFaultsIT {

  @Test
  void anXtIsFinalOnceTheRollupsHaveFinalizedItsBlocks() {
    Scene.playOnOpStack(
        0,
        s -> s.upon(Decided.class::isInstance, () -> {}),
        s -> assertThat(s.status()).isInstanceOf(XtStatus.Finalized.class));
  }

  @ParameterizedTest
  @ValueSource(ints = {60, 1_200, 4_000})
  void aNewProcessKnowsWhatIsOwed(int downtime) {
    Scene.playOnOpStack(
        downtime,
        s ->
            s.upon(
                Decided.class::isInstance,
                () -> {
                  s.excuse(A);
                  s.rollup(A).sequencer().crashFor(downtime);
                }),
        s -> {
          assertWhole(s);
          assertThat(isInBlockOfVote(s)).isTrue();
        });
  }

  @Test
  void aSequencerThatIsPausedWhileItStopsComesBack() {
    Scene.playOnOpStack(
        10_000,
        s ->
            s.upon(
                Decided.class::isInstance,
                () -> {
                  OpRestarts.inject(s.world(), s.rollup(A), Fault.STOP, s.downtime());
                  OpRestarts.inject(s.world(), s.rollup(A), Fault.PAUSE, s.downtime());
                }),
        s -> {
          assertWhole(s);
          assertThat(isInBlockOfVote(s)).isTrue();
        });
  }

  @Test
  void aBlockWithoutTheSequencerOnlyPutsTheXtOff() {
    Scene.playOnOpStack(
        0,
        s -> s.upon(Decided.class::isInstance, () -> node(s).bypassFor(2_500)),
        s -> {
          assertWhole(s);
          assertThat(isInBlockOfVote(s)).isFalse();
        });
  }

  /** The later rewind takes an xT that has settled. */
  @ParameterizedTest
  @ValueSource(ints = {0, 5_000})
  void aRewindLosesNoXt(int later) {
    List<BiConsumer<OpNode, Integer>> rewinds = List.of(OpNode::reorg, OpNode::endWindow);
    for (var rewind : rewinds) {
      Scene.playOnOpStack(
          0,
          s ->
              onceIncluded(
                  s, () -> s.after(later, () -> rewind.accept(node(s), OpNode.FINAL_DEPTH))),
          s -> {
            assertWhole(s);
            assertThat(s.said(BlockVerdict.Rewound.class)).anyMatch(it -> !it.lost().isEmpty());
          });
    }
  }

  @Test
  void anXtWaitsUntilTheL1OriginIsDeepEnough() {
    Scene.playOnOpStack(
        0,
        s -> {
          node(s).keepL1Depth(Duration.ofSeconds(12));
          s.upon(Decided.class::isInstance, () -> node(s).keepL1Depth(Duration.ofMinutes(1)));
        },
        s -> {
          assertThat(s.said(Decided.class).getFirst().decision()).asString().contains("l1-confs");
          assertWhole(s);
        });
  }

  @Test
  void aBlockThatOpNodeDerivesAgainIsNotRestoredTwice() {
    Scene.playOnOpStack(
        0, s -> onceIncluded(s, () -> node(s).deriveAgain(3)), OpNodeFaultsIT::assertWhole);
  }

  @Test
  void aNewProcessFindsTheRewindThatNobodyReported() {
    Scene.playOnOpStack(
        1_200,
        s ->
            onceIncluded(
                s,
                () -> {
                  s.excuse(A);
                  s.rollup(A).sequencer().crashFor(s.downtime());
                  node(s).reorg(3);
                }),
        OpNodeFaultsIT::assertWhole);
  }

  @Test
  void aReportThatIsLostIsSentAgain() {
    Scene.playOnOpStack(
        withoutReports(1),
        0,
        s -> onceIncluded(s, () -> node(s).reorg(3)),
        OpNodeFaultsIT::assertWhole);
  }

  @Test
  void theInvariantsNoticeARewindThatIsNeverReported() {
    assertThatExceptionOfType(Violation.class)
        .isThrownBy(() ->
            Scene.playOnOpStack(
                withoutReports(Integer.MAX_VALUE),
                0,
                s -> onceIncluded(s, () -> node(s).reorg(3)),
                _ -> {}))
        .withMessageContaining("which is not accepted");
  }

  /** Each sequencer's first reports of a rewind get lost. */
  private static Parts withoutReports(int count) {
    return Parts.SOUND.withSequencer(sequencer ->
        new SequencerBrain() {
          private int reports;

          @Override
          public List<SequencerEffect> on(SequencerInput input, Instant now) {
            var effects = new ArrayList<>(sequencer.on(input, now));
            effects.removeIf(effect ->
                effect instanceof SequencerEffect.Send(_, RewindReport _) && ++reports <= count);
            return effects;
          }

          @Override
          public Optional<Instant> wakeAt() {
            return sequencer.wakeAt();
          }
        });
  }

  /** Without the sequencer the client mines the lost leg alone, which uses up its nonce. */
  @Test
  void aBrokenXtSuspendsOnlyItsPair() {
    var others = new ArrayList<XtId>();
    Scene.playOnOpStack(
        0,
        s ->
            onceIncluded(
                s,
                () -> {
                  node(s).bypassFor(500);
                  node(s).reorg(3);
                  var other = s.world().users().request(XtKind.PING_PONG, List.of(A, C));
                  others.add(other.id());
                  s.after(3_000, () -> s.world().users().submit(other, Duration.ofMinutes(5)));
                }),
        s -> {
          assertThat(s.status()).isInstanceOf(XtStatus.Broken.class);
          assertThat(s.said(SlotRecord.Opens.class).getLast().opening().ledger().suspended())
              .containsOnlyKeys(ChainPair.of(A, B));
          assertThat(s.world().xts().statuses().get(others.getLast()))
              .matches(FinalChecks::isSettled);
        });
  }

  private static void onceIncluded(Scene s, Runnable fault) {
    s.upon(
        said ->
            said instanceof BlockVerdict.Accepted block
                && block.chain().equals(A)
                && !block.xts().isEmpty(),
        fault);
  }

  private static OpNode node(Scene s) {
    return s.rollup(A).node().orElseThrow();
  }

  private static void assertWhole(Scene s) {
    assertThat(s.said(BlockVerdict.Broken.class)).isEmpty();
    assertThat(s.status()).matches(FinalChecks::isSettled);
  }

  private static boolean isInBlockOfVote(Scene s) {
    var parent =
        s.said(CandidateBlock.class).stream()
            .map(CandidateBlock::block)
            .filter(block -> block.chain().equals(A) && block.includedXts().contains(s.xt()))
            .toList()
            .getLast()
            .parentHash();
    return s.said(L2Block.class).stream()
        .anyMatch(
            block -> block.parentHash().equals(parent) && block.includedXts().contains(s.xt()));
  }
}
