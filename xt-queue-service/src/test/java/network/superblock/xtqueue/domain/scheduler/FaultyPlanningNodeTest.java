package network.superblock.xtqueue.domain.scheduler;

import static network.superblock.protocol.message.vote.VoteRefusal.Cause.EXECUTION_FAILED;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.C;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.GOOD;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyRollups.Kind.ASKING;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtOffer;
import network.superblock.xtqueue.domain.scheduler.planning.ToyRollups;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The planning node of C has a fault, while xTs for A and C compete with those for A and B. */
class FaultyPlanningNodeTest {

  private static final int SECONDS = 120;

  enum Fault {
    /** It never has the parent of the announced block. */
    BEHIND,
    /** It gets each parent just before the queue gives up. */
    NEARLY_BEHIND,
    /** It has the parent, and responds to no round. */
    HANGS,
    /** It finishes each plan just before the queue gives up. */
    SLOW,
    /** It responds at once, and C votes against each plan at the last moment. */
    CONTRADICTED
  }

  private record Delayed(Instant until, Runnable step) {}

  private final SchedulerScene scene = new SchedulerScene();
  private final List<Delayed> delayed = new ArrayList<>();
  private final Set<XtId> withC = new HashSet<>();
  private final Set<Long> blocksWithB = new HashSet<>();

  @ParameterizedTest
  @EnumSource
  void theOtherXtsKeepSeventyPercentOfTheBlocksAndNothingIsAborted(Fault fault) {
    withC.add(scene.submit(GOOD, ASKING, 100_000, C));
    scene.submit(GOOD, ASKING);

    for (var step = 0; step < SECONDS * 20; step++) {
      var due = delayed.stream().filter(it -> !it.until().isAfter(scene.now)).toList();
      delayed.removeAll(due);
      due.forEach(it -> it.step().run());
      scene.scheduler.refill(scene.traffic, scene.now);
      scene.scheduler.advance(scene.now).forEach(offer -> decide((XtOffer) offer, fault));
      scene.scheduler.takeTasks().forEach(task -> run(task, fault));
      scene.pass(50);
    }

    assertThat(blocksWithB.size()).isGreaterThanOrEqualTo(SECONDS * 7 / 10);
    assertThat(scene.aborted).isEmpty();
  }

  private void decide(XtOffer offer, Fault fault) {
    if (!offer.bundle().concerns(C)) {
      scene.commit(offer);
      blocksWithB.add(scene.now.getEpochSecond());
      after(500, () -> scene.submit(GOOD, ASKING));
    } else if (fault == Fault.CONTRADICTED) {
      after(2_900, () -> scene.refuse(offer, EXECUTION_FAILED, offer.bundle().firstId()));
    } else {
      scene.commit(offer);
      withC.add(scene.submit(GOOD, ASKING, 100_000, C));
    }
  }

  private void run(PlanningTask task, Fault fault) {
    var asksC =
        switch (task) {
          case PlanningTask.Announce(var chain) -> chain.equals(C);
          case PlanningTask.Plan(var it) -> !Collections.disjoint(withC, it.seeds().keySet());
          case PlanningTask.SoloSimulation it -> withC.contains(it.xt().id());
        };
    var isRound = !(task instanceof PlanningTask.Announce);
    var askedAt = scene.now;
    if (asksC && fault == (isRound ? Fault.HANGS : Fault.BEHIND)) {
      after(3_000, () -> scene.scheduler.failed(task, Optional.of(C), scene.now));
    } else if (asksC && isRound && fault == Fault.SLOW) {
      after(4_900, () -> scene.run(task));
    } else if (asksC && !isRound && fault == Fault.NEARLY_BEHIND) {
      var block = ToyRollups.blockAt(askedAt);
      after(2_900, () -> scene.scheduler.announced(C, block, askedAt, scene.now));
    } else {
      scene.run(task);
    }
  }

  private void after(long millis, Runnable step) {
    delayed.add(new Delayed(scene.now.plusMillis(millis), step));
  }
}
