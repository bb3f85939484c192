package network.superblock.simulator.world;

import static network.superblock.simulator.sequencer.SequencerBrain.changed;
import static network.superblock.simulator.world.Scene.A;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.Vote;
import network.superblock.sequencer.domain.api.ClientsBlock;
import network.superblock.sequencer.domain.api.PayloadResponse;
import network.superblock.sequencer.domain.api.RestartNote;
import network.superblock.sequencer.domain.api.SequencerEffect;
import network.superblock.sequencer.domain.api.SequencerEffect.IssueCommand;
import network.superblock.sequencer.domain.api.SequencerEffect.ReturnPayload;
import network.superblock.sequencer.domain.api.SequencerInput;
import network.superblock.sequencer.domain.api.SequencerInput.HeadChosen;
import network.superblock.sequencer.domain.api.SequencerInput.PayloadRequested;
import network.superblock.sequencer.domain.client.ClientCommand.Build;
import network.superblock.sequencer.domain.client.ClientCommand.Pool;
import network.superblock.simulator.Parts;
import network.superblock.simulator.invariant.Violation;
import network.superblock.simulator.world.OpRestarts.Fault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Greedy users meet the rules of docs/spec/op-stack.md, "Restarts" and "op-node always gets a
 * block". Most scenes run a second time with a planted fault, which an invariant must notice.
 */
class GreedyUsersTest {

  private static final String BREAKS = "only a listed event takes the block of its vote from an xT";
  private static final String LATE = "no block is more than 250 ms late";
  private static final int OUTAGE = 12_000;

  /** The longer downtime exceeds op-node's timeout and the publisher's timeout. */
  @ParameterizedTest
  @EnumSource
  void noRestartBreaksAnXt(Fault fault) {
    for (var downtime : List.of(60, 20_000)) {
      Scene.playGreedily(
          Parts.SOUND,
          downtime,
          s -> {
            s.world().addStandby(s.rollup(A));
            onCommit(s, () -> inject(s, fault, downtime));
          });
    }
  }

  /** A rollup that is cut off waits alone: its partner gets a response, and goes on. */
  @ParameterizedTest
  @ValueSource(classes = {Vote.class, SlotRecord.Decided.class})
  void noCutLinkBreaksAnXtOrHoldsThePartnersBlock(Class<?> last) {
    for (var downtime : List.of(1_000, 7_000, 40_000)) {
      Scene.playGreedily(
          Parts.SOUND,
          downtime,
          s -> {
            s.upon(last::isInstance, () -> s.rollup(A).sequencer().cutOffFor(downtime));
            s.world()
                .onAdoption(block -> {
                  if (!block.chain().equals(A)) {
                    assertThat(s.world().stage().clock().now())
                        .isBefore(block.timestamp().plusMillis(250));
                  }
                });
          });
    }
  }

  @Test
  void noOutageOfKafkaBreaksAnXt() {
    Scene.playGreedily(
        Parts.SOUND, OUTAGE, s -> onCommit(s, () -> s.world().stage().kafka().goAwayFor(OUTAGE)));
  }

  @Test
  void anOpenNoteWaitsForKafka() {
    needs(
        BREAKS,
        doing(effect ->
            effect instanceof SequencerEffect.WriteNote
                ? new SequencerEffect.WriteNote(false)
                : effect),
        s -> onCommit(s, () -> injectWithoutKafka(s, Fault.KILL)));
  }

  @ParameterizedTest
  @EnumSource(names = {"LOST_NOTE", "LEAD_MOVES"})
  void aProcessWithoutANoteOfItsOwnWaitsForKafka(Fault fault) {
    needs(
        BREAKS,
        readingNote(choice -> new RestartNote(false, List.of(choice.head().hash()))),
        s -> {
          s.world().addStandby(s.rollup(A));
          onCommit(s, () -> injectWithoutKafka(s, fault));
        });
  }

  /** The first member has not read the second one's claim, nor its vote. */
  @Test
  void aMemberThatLeadsAgainWaitsForKafka() {
    needs(
        BREAKS,
        readingNote(
            choice -> new RestartNote(choice.note().isOpen(), List.of(choice.head().hash()))),
        s -> leadAwayAndBack(s, 3_100, Fault.LEAD_MOVES));
  }

  /** Both members hand out the same block, and the xT comes while that block is the head. */
  @Test
  void twoMembersWithTheSameBlockBreakNoXt() {
    Scene.playGreedily(
        Parts.SOUND, OUTAGE, s -> leadAwayAndBack(s, 4_500, Fault.LEAD_MOVES_WITH_PAYLOAD));
  }

  private static void leadAwayAndBack(Scene s, int at, Fault away) {
    s.world().addStandby(s.rollup(A));
    s.after(
        at,
        () -> {
          s.rollup(A).sequencer().cutOffFor(OUTAGE);
          inject(s, away, 0);
        });
    onCommit(s, () -> inject(s, Fault.LEAD_MOVES, 0));
  }

  @Test
  void aStopClosesTheNoteAndTheNextProcessForwardsAtOnce() {
    needs(
        LATE,
        readingNote(choice -> choice.note().withOpen(true)),
        s ->
            onCommit(
                s,
                () -> {
                  inject(s, Fault.STOP, 3_000);
                  s.after(
                      2_900,
                      () -> {
                        assertThat(s.rollup(A).node().orElseThrow().leader().note().isOpen())
                            .isFalse();
                        s.world().stage().kafka().goAwayFor(OUTAGE);
                      });
                }));
  }

  @Test
  void aStandaloneSequencerDeliversBeforeItStops() {
    Scene.playFor(
        4_000,
        s ->
            onCommit(
                s,
                () -> {
                  s.world().excuse(s.rollup(A), 7_000);
                  s.rollup(A).sequencer().stopFor(s::downtime);
                  s.after(
                      3_000,
                      () ->
                          assertThat(s.said(L2Block.class))
                              .anyMatch(block ->
                                  block.chain().equals(A) && block.includedXts().contains(s.xt())));
                }),
        s -> assertThat(s.status()).matches(FinalChecks::isSettled));
  }

  @Test
  void opNodeGetsAFallbackInsteadOfAnError() {
    needs(
        LATE,
        doing(effect ->
            effect instanceof ReturnPayload(var request, PayloadResponse.Block _)
                ? new ReturnPayload(request, new PayloadResponse.UnknownPayload())
                : effect),
        GreedyUsersTest::slowDown);
  }

  @Test
  void theBlockAfterAFallbackBelongsToTheUsers() {
    needs(
        "no user keeps others out of two blocks in a row",
        doing(effect ->
            effect instanceof IssueCommand(var number, Build(var job, var top, Pool.Mempool pool))
                    && pool.isLowGas()
                ? new IssueCommand(number, new Build(job, top, new Pool.Listed(List.of())))
                : effect),
        s -> {
          // An earlier fault of the rollup's own excuses no later block.
          s.world().excuse(s.rollup(A), 0);
          slowDownAndLeak(s);
        });
  }

  @Test
  void theClientsBlockIsNoFallbackIfItHoldsACallOfTheCoordinator() {
    needs(
        "no leg or call of the coordinator comes from the mempool",
        reading(input ->
            input instanceof PayloadRequested call
                ? new PayloadRequested(call.request(), call.job(), Optional.of(ClientsBlock.PLAIN))
                : input),
        GreedyUsersTest::slowDownAndLeak);
  }

  private static void slowDownAndLeak(Scene s) {
    slowDown(s);
    new GreedyUsers(s.world()).leakCoordinatorCalls(s.rollup(A));
  }

  /** A single error would make a block late by a whole block time. */
  private static void slowDown(Scene s) {
    s.fault(() -> new GreedyUsers(s.world()).slowDown(s.rollup(A)));
    s.world()
        .onAdoption(block ->
            assertThat(s.world().stage().clock().now())
                .isBefore(block.timestamp().plusMillis(900)));
  }

  private static void needs(String invariant, Parts planted, Consumer<Scene> scene) {
    Scene.playGreedily(Parts.SOUND, OUTAGE, scene);
    assertThatExceptionOfType(Violation.class)
        .isThrownBy(() -> Scene.playGreedily(planted, OUTAGE, scene))
        .returns(invariant, Violation::invariant);
  }

  private static void onCommit(Scene s, Runnable fault) {
    s.upon(said -> said instanceof SlotRecord.Decided end && end.decision().isCommit(), fault);
  }

  private static void inject(Scene s, Fault fault, int millis) {
    OpRestarts.inject(s.world(), s.rollup(A), fault, millis);
  }

  private static void injectWithoutKafka(Scene s, Fault fault) {
    s.after(
        50,
        () -> {
          s.world().stage().kafka().goAwayFor(OUTAGE);
          inject(s, fault, 60);
        });
  }

  private static Parts readingNote(Function<HeadChosen, RestartNote> note) {
    return reading(input ->
        input instanceof HeadChosen it
            ? new HeadChosen(
                it.head(),
                it.parentHash(),
                it.timestamp(),
                it.safeTimestamp(),
                it.finalized(),
                note.apply(it))
            : input);
  }

  private static Parts reading(UnaryOperator<SequencerInput> change) {
    return Parts.SOUND.withSequencer(it -> changed(it, change, (_, effect) -> Optional.of(effect)));
  }

  private static Parts doing(UnaryOperator<SequencerEffect> change) {
    return Parts.SOUND.withSequencer(
        it -> changed(it, input -> input, (_, effect) -> Optional.of(change.apply(effect))));
  }
}
