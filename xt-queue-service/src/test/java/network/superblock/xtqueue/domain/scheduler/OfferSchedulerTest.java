package network.superblock.xtqueue.domain.scheduler;

import static network.superblock.protocol.message.vote.VoteRefusal.Cause.BLOCK_FULL;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.DEADLINE_PASSED;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.EXECUTION_FAILED;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.RECOVERING;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.STALE_PLAN;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.B;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.C;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.GOOD;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.NEWCOMER;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyRollups.Kind.ASKING;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyRollups.Kind.COUNTING;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyRollups.Kind.FAILING;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyRollups.Kind.LARGE;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyRollups.Kind.NEEDING_TO_BE_FIRST;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.mailbox.CoordinatorCost;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.XtCancellation;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.LegPolicy;
import network.superblock.protocol.queue.XtTraffic;
import network.superblock.xtqueue.domain.scheduler.planning.BundlePlanner;
import network.superblock.xtqueue.domain.scheduler.planning.ToyRollups;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of docs/spec/queue.md, "Plans", and docs/policy/order.md, "Bundles". */
class OfferSchedulerTest {

  private final SchedulerScene scene = new SchedulerScene();

  @Test
  void offersNothingUntilTheHaltSwitchIsReadAndOpen() {
    var xt = scene.submit(GOOD, ASKING);
    for (var traffic : List.of(XtTraffic.NOT_READ_YET, XtTraffic.HALTED)) {
      scene.traffic = traffic;
      assertThat(scene.settle()).isEmpty();
    }
    scene.traffic = XtTraffic.OPEN;

    assertThat(scene.offer().bundle().ids()).containsExactly(xt);
    assertThat(scene.settle()).isEmpty();
  }

  @Test
  void aHaltCancelsAnOfferOnceAndSoDoesANewLeader() {
    var xt = scene.submit(GOOD, ASKING);
    var offer = scene.offer();
    var cancellation = new XtCancellation(offer.slot(), xt);
    scene.traffic = XtTraffic.HALTED;

    scene.settle();
    scene.settle();
    assertThat(scene.written).containsExactly(offer, cancellation);

    scene.takeOver();
    scene.settle();
    assertThat(scene.written).containsExactly(offer, cancellation, cancellation);
  }

  @Test
  void theOthersOfACancelledOfferArePlannedAgainAtOnce() {
    var gone = scene.submit(GOOD, ASKING);
    var other = scene.submit(GOOD, ASKING);
    var first = scene.offer();

    scene.cancelled.add(gone);

    assertThat(scene.offer().bundle().ids()).containsExactly(other);
    assertThat(scene.written.get(1)).isEqualTo(new XtCancellation(first.slot(), gone));
  }

  @Test
  void offersAgainAfterAFailedWriteATakeoverASealAndATimeout() {
    scene.submit(GOOD, ASKING);
    var offer = scene.offer();

    scene.scheduler.writeFailed();
    assertThat(scene.offer()).isEqualTo(offer);
    scene.takeOver();
    assertThat(scene.offer()).isEqualTo(offer);
    scene.nextSlot();
    assertThat(scene.offer().slot()).isEqualTo(offer.slot().next());
    scene.pass(800);
    scene.settle();
    assertThat(scene.scheduler.wakeAt()).contains(scene.now.plusMillis(2_200));
    scene.pass(2_200);
    assertThat(scene.offer().bundle().ids()).isEqualTo(offer.bundle().ids());
  }

  @Test
  void aPlanningNodeWithoutAResponseAbortsNothingAndOffersNothing() {
    scene.submit(NEWCOMER, FAILING);
    var good = scene.submit(GOOD, ASKING);
    scene.withoutNode.add(B);

    assertThat(scene.settle()).isEmpty();
    assertThat(scene.aborted).isEmpty();

    scene.withoutNode.clear();
    scene.nextBlock();
    assertThat(scene.offer().bundle().ids()).containsExactly(good);
  }

  @Test
  void aPreparedXtThatANewPolicyKeepsOutWaitsAndHoldsNobodyUp() {
    var heavy = scene.submit(GOOD, ASKING, 2_000_000, B);
    scene.prepared.add(heavy);
    var lowGas = scene.submit(GOOD, ASKING);
    scene.policy = new LegPolicy(true, Wei.ZERO, 3, LegPolicy.Throttle.NONE, false);

    var first = scene.offer();
    assertThat(first.bundle().ids()).containsExactly(lowGas);
    scene.commit(first);

    scene.policy = LegPolicy.DEFAULT;
    scene.nextBlock();
    assertThat(scene.offer().bundle().ids()).containsExactly(heavy);
    assertThat(scene.aborted).isEmpty();
  }

  @Test
  void anUnderpricedXtWaitsWithoutAnAttemptOrAPenaltyUntilTheBaseFeeFalls() {
    var cheap = scene.submit(GOOD, ToyRollups.Kind.CHEAP);
    scene.prepared.add(cheap);
    scene.rollups.baseFee = Wei.of(15);
    for (var block = 0; block < 10; block++) {
      scene.settle();
      scene.nextBlock();
    }
    assertThat(scene.plans).isEmpty();
    assertThat(scene.aborted).isEmpty();

    scene.rollups.baseFee = Wei.ZERO;
    scene.pass(10_000);
    scene.nextTasks().forEach(scene::run);
    scene.nextTasks().forEach(scene::run);
    var other = scene.submit(GOOD, ASKING);
    assertThat(scene.offer().bundle().ids()).containsExactly(cheap, other);
  }

  @Test
  void anXtThatOnlyARunShowsToBeUnderpricedGetsOnePlan() {
    scene.submit(GOOD, ToyRollups.Kind.CHEAP);
    scene.rollups.baseFee = Wei.of(1);
    for (var block = 0; block < 10; block++) {
      assertThat(scene.settle()).isEmpty();
      scene.nextBlock();
    }

    assertThat(scene.plans).hasSize(1);
    assertThat(scene.aborted).isEmpty();
  }

  @Test
  void underpricedXtsCannotFillTheirCallersCapacity() {
    scene.caller = Optional.of("miser");
    scene.rollups.baseFee = Wei.of(15);
    for (var i = 0; i < 140; i++) {
      scene.submit(NEWCOMER, ToyRollups.Kind.CHEAP);
    }
    var good = scene.submit(NEWCOMER, ASKING);
    scene.settle();
    scene.nextBlock();

    assertThat(scene.offer().bundle().ids()).containsExactly(good);
    assertThat(scene.aborted).hasSizeBetween(13, 139);
  }

  @Test
  void anXtThatIsUnderpricedOnlyInABlockGetsAPenalty() {
    var cheat = scene.submit(GOOD, ToyRollups.Kind.CHEAP);
    var honest = scene.submit(GOOD, ASKING);

    scene.refuse(scene.offer(), VoteRefusal.Cause.TIPS_TOO_LOW, cheat);

    assertThat(scene.offer().bundle().ids()).containsExactly(honest);
  }

  @Test
  void aThrottleLimitsABundleTogetherWithTheDraft() {
    scene.policy = LegPolicy.DEFAULT.with(new LegPolicy.Throttle(20_000, 30_000));
    var one = scene.submit(GOOD, ToyRollups.Kind.LARGE);
    var other = scene.submit(GOOD, ToyRollups.Kind.LARGE);

    var first = scene.offer();
    assertThat(first.bundle().ids()).containsExactly(one);
    scene.commit(first);
    assertThat(scene.settle()).isEmpty();

    scene.nextBlock();
    assertThat(scene.offer().bundle().ids()).containsExactly(other);
  }

  @Test
  void aVoteForAChangedPolicyMakesNoXtRunAlone() {
    var both = List.of(scene.submit(GOOD, ASKING, 2_000_000, B), scene.submit(GOOD, ASKING));

    scene.refuse(scene.offer(), VoteRefusal.Cause.OPERATOR_POLICY);

    scene.nextBlock();
    assertThat(scene.offer().bundle().ids()).isEqualTo(both);
  }

  @Test
  void aRollupThatIsDownHoldsNoPartner() {
    scene.submit(GOOD, ASKING);
    scene.down.add(B);
    scene.settle();
    scene.pass(2_000);
    var other = scene.submit(GOOD, ASKING, 100_000, C);

    assertThat(scene.offer().bundle().ids()).containsExactly(other);
  }

  @Test
  void aPlanRunsBehindTheDraftButNotBehindThatOfASealedSlot() {
    scene.submit(GOOD, COUNTING);
    var first = scene.offer();
    scene.commit(first);
    scene.submit(GOOD, COUNTING);

    var second = scene.offer();
    assertThat(second.bundle().inboxOf(0, B).getFirst().data()).isEqualTo(AbiWord.of(2).bytes());
    assertThat(second.bundle().bases()).isNotEqualTo(first.bundle().bases());
    assertThat(second.earliest().sequence()).isEqualTo(first.earliest().sequence().next());

    scene.commit(second);
    scene.nextSlot();
    scene.submit(GOOD, COUNTING);
    assertThat(scene.settle()).isEmpty();
    scene.nextBlock();
    assertThat(scene.settle()).hasSize(1);
  }

  @Test
  void aGroupThatComesTooLateWaitsForOneBlockAtMost() {
    scene.pass(750);
    scene.submit(GOOD, ASKING);

    assertThat(scene.settle()).isEmpty();
    assertThat(scene.scheduler.wakeAt()).contains(scene.now.plusMillis(250));

    scene.pass(950);
    assertThat(scene.settle()).hasSize(1);
  }

  @Test
  void anXtWaitsForItsSignersEarlierOneInAnotherGroup() {
    var first = scene.submit(NEWCOMER, ASKING, 100_000, C, 7);
    var second = scene.submit(GOOD, ASKING, 100_000, B, 7);
    var third = scene.submit(GOOD, ASKING, 100_000, B, 7);

    var offer = scene.offer();
    assertThat(offer.bundle().ids()).containsExactly(first);
    scene.commit(offer);
    assertThat(scene.offer().bundle().ids()).containsExactly(second, third);
  }

  @Test
  void anXtThatLeavesAFreshPlanRunsAloneAndFirstInABlock() {
    var throttled = scene.submit(GOOD, ASKING);
    var other = scene.submit(GOOD, ASKING);
    var first = scene.offer();
    scene.refuse(first, EXECUTION_FAILED, throttled);
    scene.nextBlock();

    var alone = scene.offer();
    assertThat(alone.bundle().ids()).containsExactly(throttled);

    scene.refuse(alone, RECOVERING);
    scene.nextBlock();
    scene.cancelled.add(throttled);
    assertThat(scene.offer().bundle().ids()).containsExactly(other);
  }

  @Test
  void aThrottledXtDoesNotRunBehindADraft() {
    scene.submit(GOOD, ASKING);
    scene.commit(scene.offer());
    var throttled = scene.submit(NEWCOMER, ASKING);
    scene.refuse(scene.offer(), EXECUTION_FAILED, throttled);
    assertThat(scene.settle()).isEmpty();
    var other = scene.submit(GOOD, ASKING);

    var rest = scene.offer();
    assertThat(rest.bundle().ids()).containsExactly(other);
    scene.commit(rest);
    assertThat(scene.settle()).isEmpty();

    scene.nextBlock();
    scene.nextSlot();
    scene.submit(GOOD, ASKING);
    assertThat(scene.offer().bundle().ids()).containsExactly(throttled);
  }

  @ParameterizedTest
  @CsvSource({"1, 2000000, false", "3, 500000, false", "4, 500000, true"})
  void onlyASmallBundleMayRunInALaterBlock(int xts, int gas, boolean abortsIfLate) {
    IntStream.range(0, xts).forEach(_ -> scene.submit(GOOD, ASKING, gas, B));

    var bundle = scene.offer().bundle();

    assertThat(bundle.size()).isEqualTo(xts);
    assertThat(bundle.abortsIfLate()).isEqualTo(abortsIfLate);
  }

  @Test
  void aBundleGrowsAfterAnEarlyCommitAndShrinksAfterALoss() {
    IntStream.range(0, 100).forEach(_ -> scene.submit(GOOD, ASKING, 500_000, B));
    var first = scene.offer();
    assertThat(first.bundle().size()).isEqualTo(13);

    scene.pass(400);
    scene.commit(first);
    scene.nextBlock();
    var second = scene.offer();
    assertThat(second.bundle().size()).isBetween(20, 26);

    scene.refuse(second, BLOCK_FULL);
    assertThat(scene.settle()).as("it waits for the next block").isEmpty();
    scene.nextBlock();
    assertThat(scene.offer().bundle().size()).isBetween(12, 17);
  }

  @Test
  void aFastGroupFillsAlmostHalfOfEachBlockAndStillLeavesCapacityForTheLowPriorityLane() {
    scene.submit(GOOD, LARGE);
    var first = scene.offer();
    var gasOfEach = CoordinatorCost.beginGas(1, first.bundle().inboxOf(0, B));
    scene.commit(first);
    scene.nextBlock();
    IntStream.range(0, 20).forEach(_ -> scene.submit(GOOD, LARGE));
    var newcomer = scene.submit(NEWCOMER, LARGE);
    scene.prepared.add(newcomer);

    var bundle = scene.offer().bundle();

    var block = ToyRollups.blockAt(scene.now).gasLimit();
    assertThat(bundle.size() * gasOfEach).isBetween(block / 3, block / 2);
    assertThat(bundle.ids()).endsWith(newcomer);
  }

  @Test
  void lateCommitsShrinkABundleButDoNotMakeXtsRunAlone() {
    IntStream.range(0, 200).forEach(_ -> scene.submit(GOOD, ASKING, 500_000, B));
    var sizes = new ArrayList<Integer>();
    for (var i = 0; i < 8; i++) {
      var offer = scene.offer();
      sizes.add(offer.bundle().size());
      scene.pass(2_500);
      scene.commit(offer);
      scene.nextBlock();
    }

    assertThat(sizes.reversed()).isSorted().startsWith(3).endsWith(13);
  }

  @Test
  void aSlowGroupWaitsForTheNextBlockIfAnAttemptWouldNotFit() {
    for (var block = 0; block < 5; block++) {
      scene.submit(GOOD, ASKING);
      var offer = scene.offer();
      scene.pass(800);
      scene.commit(offer);
      scene.nextBlock();
    }
    scene.pass(500);
    scene.submit(GOOD, ASKING);

    assertThat(scene.settle()).isEmpty();
    scene.nextBlock();
    assertThat(scene.settle()).hasSize(1);
  }

  @Test
  void trustedXtsLeaveAQuarterToTheLowPriorityLane() {
    var lowPriority =
        Stream.generate(() -> scene.submit(NEWCOMER, ASKING, 500_000, B)).limit(8).toList();
    scene.pass(850);
    scene.settle();
    IntStream.range(0, 50).forEach(_ -> scene.submit(GOOD, ASKING, 500_000, B));
    scene.nextBlock();

    assertThat(scene.offer().bundle().ids())
        .hasSize(13)
        .endsWith(lowPriority.get(1), lowPriority.get(2));
  }

  @Test
  void anOfferThatNeverStartsGetsNoMoreTimeFromANewSlot() {
    scene.submit(GOOD, ASKING, 100_000, B);
    scene.offer();
    var other = scene.submit(GOOD, ASKING, 100_000, SchedulerScene.C);
    scene.pass(2_000);
    scene.nextSlot();
    scene.offer();
    scene.pass(1_000);

    assertThat(scene.offer().bundle().ids()).containsExactly(other);
  }

  @Test
  void plansThatMissTheirBlockThrottleNoLightXt() {
    scene.submit(GOOD, ASKING);
    scene.submit(GOOD, ASKING);
    for (var i = 0; i < 5; i++) {
      var late = scene.offer();
      scene.pass(1_100);
      scene.refuse(late, STALE_PLAN, late.bundle().firstId());
      scene.nextBlock();
      scene.submit(GOOD, ASKING);
      var small = scene.offer();
      assertThat(small.bundle().size()).as("no xT runs alone").isGreaterThan(1);
      scene.refuse(small, RECOVERING);
      scene.nextBlock();
    }
  }

  @Test
  void aPlanThatEndsTooLateIsGivenUpButNotTwiceInARow() {
    scene.submit(GOOD, ASKING);
    scene.timeOfAPlan = Duration.ofMillis(850);

    assertThat(scene.settle()).isEmpty();
    scene.nextBlock();
    assertThat(scene.settle()).hasSize(1);
  }

  @Test
  void aBlockWithoutVotingTimeGetsNoPlanHoweverLongTheXtHasWaited() {
    scene.submit(GOOD, ASKING);
    scene.pass(900);
    scene.settle();
    scene.nextBlock();

    scene.nextTasks().stream()
        .map(PlanningTask.Announce.class::cast)
        .forEach(task ->
            scene.scheduler.announced(
                task.chain(),
                ToyRollups.blockAt(scene.now).withTimes(Duration.ofSeconds(1), Duration.ZERO),
                scene.now,
                scene.now));

    assertThat(scene.settle()).isEmpty();
    assertThat(scene.plans).isEmpty();
    scene.nextBlock();
    assertThat(scene.settle()).hasSize(1);
  }

  @Test
  void planningNodesThatLagMoreThanABlockStillGetPlans() {
    var xt = scene.submit(NEWCOMER, ASKING);
    var offers = new ArrayList<ProtocolMessage>();
    var asked = new ArrayDeque<Map.Entry<ChainId, Instant>>();
    for (var step = 0; step < 20 && offers.isEmpty(); step++) {
      scene.scheduler.refill(scene.traffic, scene.now);
      offers.addAll(scene.scheduler.advance(scene.now));
      for (var task : scene.scheduler.takeTasks()) {
        if (task instanceof PlanningTask.Announce(var chain)) {
          asked.add(Map.entry(chain, scene.now));
        } else {
          scene.run(task);
        }
      }
      scene.pass(1_100);
      // The two rollups never respond at the same time.
      var first = asked.poll();
      if (first != null) {
        var block = ToyRollups.blockAt(first.getValue());
        scene.scheduler.announced(first.getKey(), block, first.getValue(), scene.now);
      }
    }

    assertThat(offers).map(it -> ((XtOffer) it).bundle().ids()).containsExactly(List.of(xt));
  }

  @Test
  void aCoveredXtDoesNotOvertakeItsSignersNewcomer() {
    var first = scene.submit(NEWCOMER, ASKING, 100_000, B, 7);
    scene.prepared.add(first);
    var second = scene.submit(GOOD, ASKING, 100_000, B, 7);
    var other = scene.submit(GOOD, ASKING);

    assertThat(scene.offer().bundle().ids()).containsExactly(other, first, second);
  }

  @Test
  void anXtLeavesAPlanWithItsSignersEarlierOne() {
    var other = scene.submit(GOOD, ASKING);
    scene.submit(GOOD, NEEDING_TO_BE_FIRST, 100_000, B, 7);
    scene.submit(GOOD, ASKING, 100_000, B, 7);

    assertThat(scene.offer().bundle().ids()).containsExactly(other);
  }

  @Test
  void anXtWhoseDeadlineComesBeforeTheNextBlockIsNotPlanned() {
    var other = scene.submit(GOOD, ASKING);
    scene.lifetime = Duration.ofMillis(900);
    scene.submit(GOOD, ASKING);

    assertThat(scene.offer().bundle().ids()).containsExactly(other);
  }

  @Test
  void anXtThatIsBlamedForItsDeadlineRunsAloneNext() {
    scene.submit(GOOD, ASKING);
    var blamed = scene.submit(GOOD, ASKING);
    scene.refuse(scene.offer(), DEADLINE_PASSED, blamed);
    scene.nextBlock();

    assertThat(scene.offer().bundle().ids()).containsExactly(blamed);
  }

  @Test
  void behindADraftEvenTheFirstXtMustFitTheBudget() {
    scene.submit(GOOD, ASKING);
    var first = scene.offer();
    scene.pass(100);
    scene.commit(first);
    var heavy = scene.submit(GOOD, ASKING, 8_000_000, B);
    assertThat(scene.settle()).isEmpty();

    scene.nextBlock();
    assertThat(scene.offer().bundle().ids()).containsExactly(heavy);
  }

  @Test
  void aPlanStartsFromTheMessagesOfTheLastOne() {
    scene.submit(GOOD, ASKING);
    scene.refuse(scene.offer(), RECOVERING);
    scene.nextBlock();
    scene.offer();

    assertThat(scene.plans).map(BundlePlanner::rounds).containsExactly(3, 2);
  }

  @Test
  void aStalePlanMakesTheQueueAskTheRollupsAgain() {
    var blamed = scene.submit(GOOD, ASKING);
    scene.submit(GOOD, ASKING);
    scene.refuse(scene.offer(), STALE_PLAN, blamed);
    scene.submit(NEWCOMER, ToyRollups.Kind.APPROVING);

    assertThat(scene.nextTasks())
        .containsExactly(new PlanningTask.Announce(SchedulerScene.A), new PlanningTask.Announce(B));
    assertThat(scene.nextTasks()).as("one question at a time").isEmpty();
  }

  @Test
  void aBlocksDraftHoldsOnlyTheCommitsForThatBlock() {
    for (var block = 0; block < 2; block++) {
      scene.nextBlock();
      for (var count = 1; count <= 3; count++) {
        scene.submit(GOOD, COUNTING);
        var offer = scene.offer();
        assertThat(offer.bundle().inboxOf(0, B).getFirst().data())
            .isEqualTo(AbiWord.of(count).bytes());
        scene.commit(offer);
      }
    }
  }

  @Test
  void neitherARecoveringRollupNorANewLeaderShrinksABundle() {
    IntStream.range(0, 20).forEach(_ -> scene.submit(GOOD, ASKING, 500_000, B));
    var first = scene.offer();
    scene.abort(first, new AbortReason.LeaderChanged());
    scene.refuse(scene.offer(), RECOVERING);
    scene.nextBlock();

    assertThat(scene.offer().bundle().ids()).isEqualTo(first.bundle().ids());
  }

  @Test
  void aCancellationIsWrittenAgainAfterAFailedWrite() {
    var xt = scene.submit(GOOD, ASKING);
    var offer = scene.offer();
    scene.cancelled.add(xt);
    scene.settle();

    scene.scheduler.writeFailed();
    scene.settle();

    var cancellation = new XtCancellation(offer.slot(), xt);
    assertThat(scene.written).containsExactly(offer, cancellation, cancellation);
  }

  @Test
  void newcomersFillOnlyTheirOwnCapacityInTheWindowAndACancelledOneFreesItsShare() {
    scene.down.add(B);
    var newcomers = Stream.generate(() -> scene.submit(NEWCOMER, ASKING)).limit(300).toList();
    scene.settle();
    var covered = scene.submit(GOOD, ASKING);
    scene.settle();
    assertThat(scene.marked).hasSize(257).contains(covered);

    scene.cancelled.add(newcomers.getFirst());
    scene.settle();
    scene.settle();
    assertThat(scene.marked).hasSize(258);
  }

  @Test
  void xtsForARollupThatIsDownLeaveItsPartnersOtherXtsCapacity() {
    scene.down.add(C);
    scene.caller = Optional.of("key app");
    IntStream.range(0, 600).forEach(i -> scene.submit(i % 2 == 0, ASKING, 100_000, C));
    scene.settle();

    var covered = scene.submit(GOOD, ASKING);
    var newcomer = scene.submit(NEWCOMER, ASKING);
    scene.prepared.add(newcomer);

    assertThat(scene.offer().bundle().ids()).containsExactly(covered, newcomer);
    assertThat(scene.marked).hasSize(2 * 128 + 2);
  }
}
