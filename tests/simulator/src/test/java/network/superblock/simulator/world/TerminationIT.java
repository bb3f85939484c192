package network.superblock.simulator.world;

import static network.superblock.simulator.world.Scene.A;
import static network.superblock.simulator.world.Scene.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.PreCommitResponse;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.PreCommit;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.partner.TerminationResponse;
import network.superblock.protocol.message.termination.PartnerStatement;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerEffect;
import network.superblock.simulator.Parts;
import network.superblock.simulator.sequencer.SequencerBrain;
import network.superblock.simulator.world.OpRestarts.Fault;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The two sequencers of an xT finish its instance without the publisher. A is an OP rollup, and B
 * is of either kind.
 */
@Tag("acceptance")
class TerminationIT {

  /** Several slots, after which nothing more happens without the publisher. */
  private static final int OUTAGE = 9_000;

  /** The timeout of a withdrawal, a call, and the simulated op-node's own delays. */
  private static final Duration HOLD = Duration.ofMillis(600);

  /** The messages of an instance, in their order. */
  enum Step {
    START(StartSc.class::isInstance),
    VOTE_OF_A(it -> it instanceof Vote vote && vote.from().equals(A)),
    VOTE_OF_B(it -> it instanceof Vote vote && vote.from().equals(B)),
    VERDICT(BlockVerdict.CandidateAccepted.class::isInstance),
    PRE_COMMIT(PreCommit.class::isInstance),
    ACK(PreCommitResponse.Ack.class::isInstance),
    DECISION(Decided.class::isInstance);

    @SuppressWarnings("ImmutableEnumChecker") // These lambdas have no state.
    private final Predicate<Object> message;

    Step(Predicate<Object> message) {
      this.message = message;
    }
  }

  @ParameterizedTest
  @EnumSource
  void blocksGoOnWhenThePublisherOrKafkaStopsAt(Step step) {
    assertBlocksGoOn(s -> s.upon(step.message, () -> s.world().stage().kafka().goAwayFor(OUTAGE)));
    assertBlocksGoOn(
        s -> s.upon(step.message, () -> s.world().replicas().forEach(it -> it.crashFor(OUTAGE))));
  }

  /** Each rollup has read another part of the log. */
  @ParameterizedTest
  @EnumSource
  void blocksGoOnWhenARollupLosesKafkaAt(Step step) {
    for (var pair : List.of(List.of(A, B), List.of(B, A))) {
      assertBlocksGoOn(s -> loseKafka(s, pair.getFirst(), step));
      for (var later : EnumSet.range(step, Step.DECISION)) {
        assertBlocksGoOn(s -> {
          loseKafka(s, pair.getFirst(), step);
          loseKafka(s, pair.getLast(), later);
        });
      }
    }
  }

  @Test
  void aRollupThatHasNotReadTheCommitGetsItFromItsPartner() {
    Scene.playGreedily(Parts.SOUND, OUTAGE, s -> loseKafka(s, A, Step.PRE_COMMIT));
  }

  @Test
  void aPreCommitThatNobodyHasReadAbortsAndTheXtRunsAgain() {
    Scene.playOnOpStack(
        OUTAGE,
        s -> s.upon(Step.PRE_COMMIT.message, () -> s.world().stage().kafka().goAwayFor(OUTAGE)),
        s -> {
          var first = s.said(PreCommit.class).getFirst().instance();
          assertThat(decisionOn(s, first).isCommit()).isFalse();
          assertThat(s.status()).matches(FinalChecks::isSettled);
        });
  }

  /** An event that occurs while both rollups are cut off and their pre-commit outlasts its slot. */
  enum Meanwhile {
    NOTHING,
    LEADER_CHANGES,
    PUBLISHER_RESTARTS,
    STORE_RESTARTS,
    SETTLEMENT_ROLLS_BACK,
    ROLLUP_REWINDS,
    SEQUENCERS_RESTART,
    LEAD_MOVES
  }

  @ParameterizedTest
  @EnumSource
  void aPreCommitOutlastsItsSlot(Meanwhile meanwhile) {
    Scene.playOnOpStack(
        OUTAGE,
        s -> {
          s.world().addStandby(s.rollup(A));
          var earlier = s.world().users().request(XtKind.PING_PONG, List.of(A, Scene.C));
          s.after(3_000, () -> s.world().users().submit(earlier, Duration.ofMinutes(5)));
          s.upon(
              it -> it instanceof PreCommit record && record.xts().contains(s.xt()),
              () -> {
                s.world().partners().goAwayFor(OUTAGE + 1_000);
                List.of(A, B).forEach(chain -> s.rollup(chain).sequencer().cutOffFor(OUTAGE));
                s.after(OUTAGE / 2, () -> inject(s, meanwhile));
              });
        },
        s -> {
          assertThat(s.said(SlotRecord.Opens.class))
              .anyMatch(it -> !it.opening().ledger().undecided().isEmpty());
          assertThat(s.status()).matches(FinalChecks::isSettled);
        });
  }

  private static void inject(Scene s, Meanwhile meanwhile) {
    var world = s.world();
    switch (meanwhile) {
      case NOTHING -> {}
      case LEADER_CHANGES -> {
        world.replicas().getFirst().crashFor(1_200);
        s.after(1_500, () -> world.replicas().getLast().crashFor(1_200));
      }
      case PUBLISHER_RESTARTS -> world.replicas().forEach(it -> it.crashFor(100));
      case STORE_RESTARTS -> world.store().crashFor(100);
      case SETTLEMENT_ROLLS_BACK -> world.rollBack();
      case ROLLUP_REWINDS -> s.rollup(A).node().orElseThrow().reorg(2);
      case SEQUENCERS_RESTART ->
          List.of(A, B)
              .forEach(chain -> {
                s.excuse(chain);
                s.rollup(chain).sequencer().crashFor(100);
              });
      case LEAD_MOVES -> OpRestarts.inject(world, s.rollup(A), Fault.LEAD_MOVES, 0);
    }
  }

  /** B acks towards the leader, and tells A that it has pre-aborted. */
  @Test
  void aPartnerThatLiesRaisesAnAlarmAndTheXtIsRestored() {
    var alarms = new ArrayList<SequencerAlert>();
    var lying =
        Parts.SOUND.withSequencer(sequencer ->
            SequencerBrain.changed(
                sequencer,
                input -> input,
                (_, effect) -> {
                  if (effect instanceof SequencerEffect.Report(var alarm)) {
                    alarms.add(alarm);
                  }
                  return Optional.of(preAbortInsteadOfCommit(effect));
                }));

    Scene.playOnOpStack(
        lying,
        OUTAGE,
        s ->
            s.upon(
                Step.PRE_COMMIT.message,
                () -> {
                  s.rollup(A).node().orElseThrow().exposeNextBlock();
                  s.rollup(A).sequencer().loseKafkaFor(OUTAGE / 3);
                }),
        s -> {
          assertThat(alarms).hasAtLeastOneElementOfType(SequencerAlert.PartnerContradicted.class);
          assertThat(s.status()).matches(FinalChecks::isSettled);
          alarms.clear();
        });
  }

  private static SequencerEffect preAbortInsteadOfCommit(SequencerEffect effect) {
    if (effect
        instanceof
        SequencerEffect.RespondToPartner(var request, TerminationResponse.Commit(var word, _))) {
      var lie =
          new PartnerStatement(
              PartnerStatement.Kind.PRE_ABORT, word.instance(), word.bundle(), word.from());
      return new SequencerEffect.RespondToPartner(request, new TerminationResponse.Abort(lie));
    }
    return effect;
  }

  private static void loseKafka(Scene s, ChainId chain, Step step) {
    s.upon(step.message, () -> s.rollup(chain).sequencer().loseKafkaFor(OUTAGE));
  }

  /** No block of an OP rollup is later than a hold and one of its partner's blocks. */
  private static void assertBlocksGoOn(Consumer<Scene> fault) {
    var delays = new ArrayList<Duration>();
    Scene.playOnOpStack(
        OUTAGE,
        s -> {
          var clock = s.world().stage().clock();
          s.world()
              .onAdoption(block -> {
                if (s.rollup(block.chain()).node().isPresent() && clock.millis() > 4_000) {
                  delays.add(Duration.between(block.timestamp(), clock.now()));
                }
              });
          fault.accept(s);
        },
        s -> {
          var blockTime =
              Collections.max(
                  Stream.of(A, B).map(it -> s.rollup(it).blockClock().blockTime()).toList());
          assertThat(Collections.max(delays)).isLessThan(HOLD.plus(blockTime));
          assertThat(s.status()).matches(FinalChecks::isSettled);
          delays.clear();
        });
  }

  private static Decision decisionOn(Scene s, InstanceId instance) {
    return s.said(Decided.class).stream()
        .filter(it -> it.instance().equals(instance))
        .findFirst()
        .orElseThrow()
        .decision();
  }
}
