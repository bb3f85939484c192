package network.superblock.xtqueue.domain.scheduler;

import static network.superblock.protocol.message.vote.VoteRefusal.Cause.RECOVERING;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.B;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.C;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.D;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.GOOD;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.NEWCOMER;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyRollups.Kind.APPROVING;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyRollups.Kind.ASKING;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyRollups.Kind.FAILING;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyRollups.Kind.NEEDING_TO_BE_FIRST;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.protocol.Slot;
import org.junit.jupiter.api.Test;

/** The rules of docs/spec/queue.md, "Solo simulation". */
class SoloSimulationsTest {

  private final SchedulerScene scene = new SchedulerScene();

  @Test
  void aNewcomerRunsInTheLowPriorityLane() {
    var newcomer = scene.submit(NEWCOMER, ASKING);
    var first = scene.offer();
    var trusted = scene.submit(GOOD, ASKING);
    scene.refuse(first, RECOVERING);
    scene.nextBlock();

    assertThat(scene.offer().bundle().ids()).containsExactly(trusted, newcomer);
  }

  @Test
  void newcomersShareOnePlanAndOnlyTheFailuresAreSimulatedSolo() {
    var before = Stream.generate(() -> scene.submit(NEWCOMER, ASKING)).limit(10).toList();
    var failing = scene.submit(NEWCOMER, FAILING);
    var after = scene.submit(NEWCOMER, ASKING);

    assertThat(scene.offer().bundle().ids()).hasSize(11).containsAll(before).endsWith(after);
    assertThat(scene.plans).hasSize(1);
    assertThat(scene.simulatedSolo).containsExactly(failing);
    assertThat(scene.aborted).containsExactly(failing);
  }

  @Test
  void anXtWithSeveralTransactionsInALegIsSimulatedSoloBeforeItsPlan() {
    var xt = scene.submit(GOOD, APPROVING);

    assertThat(scene.offer().bundle().ids()).containsExactly(xt);
    assertThat(scene.simulatedSolo).containsExactly(xt);
    assertThat(scene.plans).hasSize(1);
  }

  @Test
  void anXtThatFailsInABatchIsAbortedOnlyByItsSoloSimulation() {
    var good = scene.submit(GOOD, ASKING);
    var failing = scene.submit(GOOD, FAILING);
    var victim = scene.submit(GOOD, NEEDING_TO_BE_FIRST);

    var offer = scene.offer();
    assertThat(offer.bundle().ids()).containsExactly(good);
    assertThat(scene.aborted).containsExactly(failing);

    scene.commit(offer);
    assertThat(scene.settle()).isEmpty();
    assertThat(scene.simulatedSolo).as("it waits, and is not screened without end").hasSize(3);
    scene.nextBlock();
    assertThat(scene.offer().bundle().ids()).containsExactly(victim);
  }

  @Test
  void aSoloSimulationAbortsNothingBehindADraft() {
    scene.submit(GOOD, ASKING);
    scene.commit(scene.offer());
    var failing = scene.submit(NEWCOMER, FAILING);

    scene.settle();
    assertThat(scene.aborted).isEmpty();

    scene.nextBlock();
    scene.settle();
    assertThat(scene.aborted).containsExactly(failing);
  }

  @Test
  void anXtThatAnEarlierLeaderMayHaveOfferedIsNotAbortedWhileThatOfferCanStart() {
    var failing = scene.submit(NEWCOMER, FAILING);
    scene.mark(List.of(failing), new Slot(1));

    scene.settle();
    assertThat(scene.aborted).isEmpty();

    scene.nextBlock();
    scene.nextSlot();
    scene.settle();
    assertThat(scene.aborted).containsExactly(failing);
  }

  @Test
  void aPreparedXtIsNotSimulatedSoloAgain() {
    var xt = scene.submit(NEWCOMER, APPROVING);
    scene.prepared.add(xt);

    assertThat(scene.offer().bundle().ids()).containsExactly(xt);
    assertThat(scene.simulatedSolo).isEmpty();
  }

  @Test
  void aFirstSoloSimulationGoesBeforeARepetition() {
    scene.withoutNode.add(B);
    var repeated = Stream.generate(() -> scene.submit(NEWCOMER, APPROVING)).limit(3).toList();
    scene.settle();
    scene.pass(100);
    scene.withoutNode.clear();
    var fresh = scene.submit(NEWCOMER, APPROVING);

    scene.settle();

    assertThat(scene.simulatedSolo).startsWith(fresh).containsAll(repeated);
  }

  @Test
  void fourCallersWithEndlessSoloSimulationsLeaveCapacityForAnother() {
    for (var caller : List.of("1", "2", "3", "4")) {
      scene.caller = Optional.of(caller);
      IntStream.range(0, 9).forEach(_ -> scene.submit(NEWCOMER, APPROVING));
      scene.nextTasks().stream()
          .filter(PlanningTask.Announce.class::isInstance)
          .forEach(scene::run);
      scene.nextTasks();
    }
    scene.caller = Optional.empty();

    var honest = scene.submit(NEWCOMER, APPROVING);

    assertThat(scene.offer().bundle().ids()).containsExactly(honest);
  }

  @Test
  void aGroupGetsSixSoloSimulationsAtATimeAndARollupEight() {
    for (var partner : List.of(B, C, D)) {
      IntStream.range(0, 7).forEach(_ -> scene.submit(NEWCOMER, APPROVING, 100_000, partner));
    }
    scene.nextTasks().forEach(scene::run);

    assertThat(scene.nextTasks())
        .map(task -> ((PlanningTask.SoloSimulation) task).blocks().lastKey())
        .containsExactly(B, B, B, B, B, B, C, C);
    assertThat(scene.nextTasks()).isEmpty();
  }

  @Test
  void anXtThatNeverGetsAResponseIsSimulatedSoloEverMoreRarely() {
    scene.withoutNode.add(B);
    scene.submit(NEWCOMER, APPROVING);
    var soloSimulations = 0;
    for (var second = 0; second < 1_800; second++) {
      scene.nextTasks().forEach(scene::run);
      var tasks = scene.nextTasks();
      soloSimulations += tasks.size();
      tasks.forEach(scene::run);
      scene.nextBlock();
    }

    assertThat(soloSimulations).isBetween(10, 16);
  }

  @Test
  void anXtIsSimulatedSoloOnlyAfterItsSignersEarlierOne() {
    var first = scene.submit(NEWCOMER, APPROVING, 100_000, B, 7);
    scene.submit(NEWCOMER, APPROVING, 100_000, B, 7);

    scene.settle();

    assertThat(scene.simulatedSolo).containsExactly(first);
  }
}
