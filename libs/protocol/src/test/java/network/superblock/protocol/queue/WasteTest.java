package network.superblock.protocol.queue;

import static network.superblock.protocol.message.vote.VoteRefusal.Cause.EXECUTION_FAILED;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.RECOVERING;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.STALE_PLAN;
import static network.superblock.protocol.planning.ToyRollups.Kind.ASKING;
import static network.superblock.protocol.planning.ToyRollups.Kind.FAILING;
import static network.superblock.protocol.queue.SchedulerScene.A;
import static network.superblock.protocol.queue.SchedulerScene.B;
import static network.superblock.protocol.queue.SchedulerScene.C;
import static network.superblock.protocol.queue.SchedulerScene.D;
import static network.superblock.protocol.queue.SchedulerScene.GOOD;
import static network.superblock.protocol.queue.SchedulerScene.NEWCOMER;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of docs/policy/order.md, "Turns", and docs/policy/credit.md, "Waste". */
class WasteTest {

  private final SchedulerScene scene = new SchedulerScene();

  @Test
  void overlappingGroupsTakeTurns() {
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
  void aRollupThatWithholdsItsVotesGetsAboutAFifthOfItsPartnersTime() {
    scene.submit(GOOD, ASKING, 100_000, C);
    scene.submit(GOOD, ASKING, 100_000, B);

    var timeouts = timeoutsInFourMinutes(offer -> offer.bundle().concerns(C), () -> {});

    assertThat(timeouts).isBetween(14, 18);
  }

  @Test
  void aTailThatWastesTimeGetsAboutAFifthOfIt() {
    var slow = new HashSet<XtId>();
    scene.submit(GOOD, ASKING);

    var timeouts =
        timeoutsInFourMinutes(
            offer -> !Collections.disjoint(slow, offer.bundle().ids()),
            () -> slow.add(scene.submit(NEWCOMER, ASKING, 200_000, B)));

    assertThat(timeouts).isBetween(14, 18);
  }

  @Test
  void aTailThatFailsTooLateForASecondTurnPaysForTheWholeBlock() {
    scene.submit(GOOD, ASKING);
    var hostile = scene.submit(NEWCOMER, ASKING);
    scene.prepared.add(hostile);
    var spoiled = 0;

    for (var block = 0; block < 100; block++) {
      var offer = scene.offer();
      scene.pass(450);
      if (offer.bundle().ids().contains(hostile)) {
        scene.refuse(offer, EXECUTION_FAILED, hostile);
        scene.withdrawn.add(hostile);
        hostile = scene.submit(NEWCOMER, ASKING);
        scene.prepared.add(hostile);
        spoiled++;
      } else {
        scene.commit(offer);
        scene.submit(GOOD, ASKING);
      }
      scene.nextBlock();
    }

    assertThat(spoiled).isBetween(20, 24);
  }

  @Test
  void aNewcomerThatStoodBeforeTheCulpritGoesFirstWhenThePauseEnds() {
    scene.submit(GOOD, ASKING);
    var tail = Stream.generate(() -> scene.submit(NEWCOMER, ASKING)).limit(3).toList();
    scene.prepared.addAll(tail);
    var spoiled = scene.offer();
    scene.pass(4_000);
    scene.refuse(spoiled, EXECUTION_FAILED, tail.get(1));

    for (var block = 0; block < 5; block++) {
      var covered = scene.offer();
      assertThat(covered.bundle().ids()).doesNotContainAnyElementsOf(tail);
      scene.commit(covered);
      scene.submit(GOOD, ASKING);
      scene.nextBlock();
    }

    assertThat(scene.offer().bundle().ids()).containsExactly(tail.getFirst());
  }

  @Test
  void aTailThatPausesForALateBundleLeavesTheCoveredXtsTheirPace() {
    IntStream.range(0, 30).forEach(_ -> scene.submit(GOOD, ASKING, 500_000, B));
    scene.prepared.add(scene.submit(NEWCOMER, ASKING, 500_000, B));
    var late = scene.offer();

    scene.pass(1_000);
    scene.timeOut(late);

    var covered = scene.offer();
    assertThat(covered.bundle().size()).isEqualTo(late.bundle().size()).isEqualTo(12);
    scene.timeOut(covered);
    assertThat(scene.offer().bundle().size()).as("their own loss counts").isEqualTo(6);
  }

  @Test
  void aLargeTailThatWasLateComesBackSmaller() {
    scene.submit(GOOD, ASKING, 500_000, B);
    IntStream.range(0, 30)
        .forEach(_ -> scene.prepared.add(scene.submit(NEWCOMER, ASKING, 500_000, B)));
    var late = scene.offer();

    scene.pass(1_000);
    scene.timeOut(late);
    scene.pass(5_000);

    assertThat(scene.offer().bundle().size()).isEqualTo(late.bundle().size() / 2);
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
  void aTailThatMakesPlansMissTheirBlockPauses() {
    var hostile = scene.submit(NEWCOMER, ASKING);
    for (var i = 0; i < 3; i++) {
      var late = scene.offer();
      scene.pass(1_500);
      scene.refuse(late, STALE_PLAN, hostile);
      scene.nextBlock();
    }
    var honest = scene.submit(GOOD, ASKING);

    assertThat(scene.offer().bundle().ids()).containsExactly(honest);
  }

  @Test
  void aPauseCountsOnlyWhileSomebodyElseWantsTheRollups() {
    scene.submit(NEWCOMER, ASKING);

    for (var i = 0; i < 10; i++) {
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
    assertThat(scene.aborted).as("no answer is no verdict").isEmpty();
  }

  @Test
  void keysWithLittleCreditSpoilOnlyAFewBundlesOfThoseWithMore() {
    var hostile = new HashSet<XtId>();
    var commits = 0;
    scene.submit(GOOD, ASKING);
    for (var block = 0; block < 120; block++) {
      scene.creditOfCovered = 5_000;
      scene.headStart = Duration.ofMinutes(5);
      IntStream.range(0, 2).forEach(_ -> hostile.add(scene.submit(GOOD, ASKING, 25_000, B)));
      scene.creditOfCovered = 1_000_000;
      scene.headStart = Duration.ZERO;
      for (var offer : scene.settle()) {
        scene.pass(900);
        var culprit = offer.bundle().ids().stream().filter(hostile::contains).findFirst();
        if (culprit.isPresent()) {
          scene.refuse(offer, EXECUTION_FAILED, culprit.get());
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

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aTailThatWithdrawsItsPlannedXtsPauses(boolean afterTheOffer) {
    scene.timeOfAPlan = Duration.ofMillis(700);
    for (var i = 0; i < 8; i++) {
      var leaving = scene.submit(NEWCOMER, ASKING);
      scene.prepared.add(leaving);
      if (afterTheOffer) {
        scene.offer();
        scene.withdrawn.add(leaving);
      } else {
        scene.duringAPlan = () -> scene.withdrawn.add(leaving);
      }
      assertThat(scene.settle()).isEmpty();
      scene.nextBlock();
    }

    assertTheTailPauses();
  }

  @Test
  void keysWithLittleCreditWithdrawOnlyAFewBundlesOfThoseWithMore() {
    scene.submit(GOOD, ASKING);
    var commits = 0;
    for (var block = 0; block < 120; block++) {
      scene.creditOfCovered = 5_000;
      var hostile = scene.submit(GOOD, ASKING, 25_000, B);
      scene.creditOfCovered = 1_000_000;
      for (var offer : scene.settle()) {
        scene.pass(900);
        if (offer.bundle().ids().contains(hostile)) {
          scene.withdrawn.add(hostile);
          scene.nextTasks().forEach(scene::run);
        } else {
          scene.commit(offer);
          scene.submit(GOOD, ASKING);
          commits++;
        }
      }
      scene.withdrawn.add(hostile);
      scene.nextBlock();
    }

    assertThat(commits).as("blocks with a commit, of 120").isGreaterThan(80);
  }

  @Test
  void aTailPausesWhosePlansEndTooLate() {
    scene.submit(NEWCOMER, ASKING);
    scene.timeOfAPlan = Duration.ofMillis(1_900);
    for (var i = 0; i < 8; i++) {
      scene.settle().forEach(offer -> scene.abort(offer, new AbortReason.LeaderChanged()));
      scene.nextBlock();
    }

    assertTheTailPauses();
  }

  @Test
  void aTailPausesWhoseXtsFailInTheirPlans() {
    scene.timeOfAPlan = Duration.ofMillis(700);
    for (var i = 0; i < 8; i++) {
      scene.prepared.add(scene.submit(NEWCOMER, FAILING));
      scene.settle();
      scene.nextBlock();
    }

    assertTheTailPauses();
  }

  @Test
  void suspectsRunOnTheTailsTimeEvenIfTheyCommit() {
    for (var i = 0; i < 40; i++) {
      var suspect = scene.submit(GOOD, ASKING);
      scene.refuse(scene.offer(), EXECUTION_FAILED, suspect);
      var alone = scene.offer();
      scene.pass(990);
      scene.commit(alone);
      scene.nextBlock();
    }

    assertTheTailPauses();
  }

  @Test
  void aPausedTailStillRunsBesideXtsOfOtherRollups() {
    var newcomer = scene.submit(NEWCOMER, ASKING);
    IntStream.range(0, 3).forEach(_ -> scene.timeOut(scene.offer()));
    var other = scene.submit(GOOD, C, D);

    assertThat(scene.settle())
        .map(offer -> offer.bundle().firstId())
        .containsExactlyInAnyOrder(newcomer, other);
  }

  @Test
  void aRollupThatVotesAgainstItsPlansPauses() {
    scene.submit(GOOD, A, C);
    for (var i = 0; i < 3; i++) {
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
  void aGroupReservesItsRollupsWhileTwoOthersTakeThemInTurn() {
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

  private void assertTheTailPauses() {
    scene.timeOfAPlan = Duration.ZERO;
    scene.prepared.add(scene.submit(NEWCOMER, ASKING));
    var covered = scene.submit(GOOD, ASKING);

    assertThat(scene.offer().bundle().ids()).containsExactly(covered);
  }

  /** Without a pause the group of A and C, which has waited longer, would get every other turn. */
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
