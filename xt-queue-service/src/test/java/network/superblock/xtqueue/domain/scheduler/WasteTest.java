package network.superblock.xtqueue.domain.scheduler;

import static network.superblock.protocol.message.vote.VoteRefusal.Cause.EXECUTION_FAILED;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.RECOVERING;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.STALE_PLAN;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.A;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.B;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.C;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.D;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.GOOD;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.NEWCOMER;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyRollups.Kind.ASKING;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtOffer;
import org.junit.jupiter.api.Test;

/** The rules of docs/policy/order.md, "Attempts", and docs/policy/reputation.md, "Waste". */
class WasteTest {

  private final SchedulerScene scene = new SchedulerScene();

  @Test
  void overlappingGroupsAlternate() {
    var partners = new ArrayList<ChainId>();
    scene.submit(GOOD, ASKING, 100_000, B);
    scene.submit(GOOD, ASKING, 100_000, C);
    for (var i = 0; i < 4; i++) {
      var offer = scene.offer();
      partners.add(offer.bundle().chains().last());
      scene.pass(10);
      scene.commit(offer);
      scene.submit(GOOD, ASKING, 100_000, partners.getLast());
    }

    assertThat(partners).containsExactly(B, C, B, C);
  }

  @Test
  void aRollupThatWithholdsItsVotesGetsAtMostAFifthOfItsPartnersTime() {
    scene.submit(GOOD, ASKING, 100_000, C);
    scene.submit(GOOD, ASKING, 100_000, B);

    var timeouts = timeoutsInFourMinutes(offer -> offer.bundle().concerns(C), () -> {});

    assertThat(timeouts).isBetween(10, 16);
  }

  @Test
  void lowGasXtsThatMakeTheirBundlesLateGetAFifthOfTheTime() {
    scene.caller = Optional.of("192.0.2.1");
    var slow = new HashSet<XtId>();
    scene.submit(GOOD, ASKING);

    var timeouts =
        timeoutsInFourMinutes(
            offer -> !Collections.disjoint(slow, offer.bundle().ids()),
            () -> slow.add(scene.submit(NEWCOMER, ASKING, 200_000, B)));

    assertThat(timeouts).isBetween(10, 16);
  }

  @Test
  void anAttackerThatWaitsForACommitBeforeEachLateBundleGetsNoMore() {
    scene.caller = Optional.of("192.0.2.1");
    var slow = new HashSet<XtId>();
    var followsCommit = new AtomicBoolean();
    scene.submit(GOOD, ASKING);

    var timeouts =
        timeoutsInFourMinutes(
            offer -> {
              followsCommit.set(Collections.disjoint(slow, offer.bundle().ids()));
              return !followsCommit.get();
            },
            () -> {
              scene.cancelled.addAll(slow);
              if (followsCommit.get()) {
                slow.add(scene.submit(NEWCOMER, ASKING, 200_000, B));
                scene.prepared.addAll(slow);
              }
            });

    assertThat(timeouts).isBetween(10, 16);
  }

  @Test
  void anXtThatMakesEachBundleLateLetsTheNewcomersBehindItPass() {
    var slow = scene.submit(NEWCOMER, ASKING, 8_000_000, B);
    var next = scene.submit(NEWCOMER, ASKING);
    var late = scene.offer();
    assertThat(late.bundle().ids()).containsExactly(slow);

    scene.pass(1_100);
    scene.refuse(late, STALE_PLAN, slow);

    assertThat(scene.offer().bundle().ids()).containsExactly(next);
    assertThat(scene.aborted).isEmpty();
  }

  @Test
  void aPauseCountsOnlyWhileSomebodyElseWantsTheRollups() {
    scene.submit(NEWCOMER, ASKING);

    for (var i = 0; i < 6; i++) {
      scene.nextBlock();
      scene.timeOut(scene.offer());
    }
  }

  @Test
  void anXtThatIsTooSlowForThePlanningNodeHoldsNeitherCoveredXtsNorNewcomers() {
    for (var covered : List.of(GOOD, NEWCOMER)) {
      var slow = scene.submit(covered, ASKING, 8_000_000, B);
      scene.prepared.add(slow);
      scene.tooSlowInPlans.add(slow);
    }
    var end = scene.now.plusSeconds(600);
    var commits = 0;
    while (scene.now.isBefore(end)) {
      scene.submit(NEWCOMER, ASKING);
      for (var offer : scene.settle()) {
        scene.commit(offer);
        commits++;
      }
      scene.nextBlock();
    }

    assertThat(commits).as("blocks with a commit, of 600").isGreaterThan(420);
    assertThat(scene.aborted).as("a missing response aborts nothing").isEmpty();
  }

  @Test
  void keysWithLittleReputationGriefOnlyAFewBundlesOfThoseWithMore() {
    var hostile = new HashSet<XtId>();
    var commits = 0;
    scene.submit(GOOD, ASKING);
    for (var block = 0; block < 120; block++) {
      scene.reputationOfCovered = 5_000;
      scene.headStart = Duration.ofMinutes(5);
      IntStream.range(0, 2).forEach(_ -> hostile.add(scene.submit(GOOD, ASKING, 25_000, B)));
      scene.reputationOfCovered = 1_000_000;
      scene.headStart = Duration.ZERO;
      for (var offer : scene.settle()) {
        scene.pass(900);
        var offender = offer.bundle().ids().stream().filter(hostile::contains).findFirst();
        if (offender.isPresent()) {
          scene.refuse(offer, EXECUTION_FAILED, offender.get());
        } else {
          scene.commit(offer);
          scene.submit(GOOD, ASKING);
          commits++;
        }
      }
      scene.nextBlock();
    }

    assertThat(commits).as("blocks with a commit, of 120").isGreaterThan(80);
  }

  @Test
  void keysWithLittleReputationCancelOnlyAFewBundlesOfThoseWithMore() {
    scene.submit(GOOD, ASKING);
    var commits = 0;
    for (var block = 0; block < 120; block++) {
      scene.reputationOfCovered = 5_000;
      var hostile = scene.submit(GOOD, ASKING, 25_000, B);
      scene.reputationOfCovered = 1_000_000;
      for (var offer : scene.settle()) {
        scene.pass(900);
        if (offer.bundle().ids().contains(hostile)) {
          scene.cancelled.add(hostile);
          scene.nextTasks().forEach(scene::run);
        } else {
          scene.commit(offer);
          scene.submit(GOOD, ASKING);
          commits++;
        }
      }
      scene.cancelled.add(hostile);
      scene.nextBlock();
    }

    assertThat(commits).as("blocks with a commit, of 120").isGreaterThan(80);
  }

  @Test
  void aRollupThatVotesAgainstItsPlansPauses() {
    scene.submit(GOOD, A, C);
    for (var i = 0; i < 5; i++) {
      var offer = scene.offer();
      scene.pass(2_000);
      scene.refuse(offer, RECOVERING);
    }

    assertOnlyTheRivalRuns();
  }

  @Test
  void aGroupWhoseOffersNeverStartPauses() {
    scene.submit(GOOD, A, C);
    for (var i = 0; i < 3; i++) {
      scene.offer();
      scene.pass(3_000);
    }

    assertOnlyTheRivalRuns();
  }

  @Test
  void aGroupReservesItsRollupsWhileTwoOthersUseThemAlternately() {
    scene.submit(GOOD, A, B);
    scene.submit(GOOD, C, D);
    var open = new ArrayDeque<>(scene.settle());
    var between = scene.submit(GOOD, B, C);
    var began = scene.now;

    while (!open.getFirst().bundle().ids().contains(between)) {
      assertThat(scene.now).isBefore(began.plusSeconds(5));
      scene.nextBlock();
      var chains = open.getFirst().bundle().chains();
      scene.commit(open.removeFirst());
      scene.submit(GOOD, chains.first(), chains.last());
      open.addAll(scene.settle());
    }
  }

  /**
   * Without a pause the group of A and C, which has waited longer, would get every other attempt.
   */
  private void assertOnlyTheRivalRuns() {
    for (var i = 0; i < 3; i++) {
      var rival = scene.submit(GOOD, A, B);
      var offer = scene.offer();
      assertThat(offer.bundle().ids()).containsExactly(rival);
      scene.commit(offer);
      scene.nextBlock();
    }
  }

  /** Keeps a trusted xT for B waiting, and lets the timer run out on each hostile offer. */
  private int timeoutsInFourMinutes(Predicate<XtOffer> isHostile, Runnable eachStep) {
    var end = scene.now.plusSeconds(240);
    var timeouts = 0;
    while (scene.now.isBefore(end)) {
      eachStep.run();
      for (var offer : scene.settle()) {
        if (isHostile.test(offer)) {
          scene.timeOut(offer);
          timeouts++;
        } else {
          scene.commit(offer);
          scene.submit(GOOD, ASKING);
        }
      }
      scene.nextBlock();
    }
    return timeouts;
  }
}
