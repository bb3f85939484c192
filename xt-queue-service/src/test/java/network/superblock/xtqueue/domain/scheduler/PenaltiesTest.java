package network.superblock.xtqueue.domain.scheduler;

import static network.superblock.protocol.message.vote.VoteRefusal.Cause.EXECUTION_FAILED;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.STALE_PLAN;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.A;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.B;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.C;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.GOOD;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.NEWCOMER;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyRollups.Kind.ASKING;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyRollups.Kind.FAILING;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyRollups.Kind.INVALID;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyRollups.Kind.NEEDING_TO_BE_FIRST;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.protocol.XtId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of docs/policy/reputation.md, "Penalties" and "Waste". */
class PenaltiesTest {

  private static final Optional<String> ATTACKER = Optional.of("192.0.2.1");
  private static final Optional<String> APP = Optional.of("key app");

  private final SchedulerScene scene = new SchedulerScene();

  @ParameterizedTest(name = "covered {0}, from one address {1}")
  @CsvSource({"true, true", "false, true", "true, false", "false, false"})
  void allWhoWasteShareAnEighthOfTheTime(boolean covered, boolean hasOneAddress) {
    var caller = hasOneAddress ? ATTACKER : Optional.<String>empty();
    blamedIn(40, covered, caller);

    assertThat(blamedIn(160, covered, caller)).isBetween(19, 21);
  }

  @Test
  void whoeverHasWastedNothingDoesNotWait() {
    blamedIn(20, NEWCOMER, ATTACKER);
    var newcomer = prepared(NEWCOMER, Optional.empty());
    var withReputation = prepared(GOOD, ATTACKER);
    var alike = prepared(NEWCOMER, ATTACKER);

    assertThat(scene.offer().bundle().ids())
        .contains(withReputation, newcomer)
        .doesNotContain(alike);
  }

  @Test
  void manyAddressesCrowdOutOnlyTheNewcomersWithoutAKey() {
    blamedIn(20, NEWCOMER, Optional.empty());
    var stranger = prepared(NEWCOMER, Optional.empty());
    var ofAnApp = prepared(NEWCOMER, APP);

    assertThat(scene.offer().bundle().ids()).contains(ofAnApp).doesNotContain(stranger);
  }

  /**
   * Each hostile xT fails in plans until it is penalized. It then runs alone, slowly, and commits.
   */
  @Test
  void penalizedXtsThatCommitAloneShareAnEighthOfTheTimeToo() {
    scene.caller = ATTACKER;
    var hostile =
        Stream.generate(() -> scene.submit(NEWCOMER, NEEDING_TO_BE_FIRST)).limit(30).toList();
    scene.prepared.addAll(hostile);
    var blocksAlone = 0;

    for (var block = 0; block < 40; block++) {
      prepared(GOOD, Optional.empty());
      var offer = scene.offer();
      scene.pass(500);
      scene.commit(offer);
      blocksAlone += hostile.containsAll(offer.bundle().ids()) ? 1 : 0;
      scene.nextBlock();
    }

    assertThat(blocksAlone).isBetween(1, 40 / 8 + 4);
  }

  @Test
  void aCoveredXtThatMakesTheNodeRefuseARoundThrottlesItsCaller() {
    scene.caller = ATTACKER;
    scene.reputationOfCovered = 0;
    IntStream.range(0, 48).forEach(_ -> scene.submit(GOOD, INVALID));
    var honest = Stream.generate(() -> prepared(GOOD, Optional.empty())).limit(4).toList();

    assertThat(scene.offer().bundle().ids()).isEqualTo(honest);
    assertThat(scene.plans).hasSizeLessThanOrEqualTo(3);
  }

  @Test
  void anXtThatWorksAloneGetsNoPenaltyForARoundThatIsTooLarge() {
    var xts = Stream.generate(() -> prepared(GOOD, APP)).limit(4).toList();
    scene.rollups.maxLegs = 2;
    scene.commit(scene.offer());
    scene.nextBlock();

    assertThat(scene.offer().bundle().ids()).isEqualTo(xts.subList(2, 4));
  }

  @Test
  void theXtsOfAnApiKeyStandFirstEvenWhileTheyAreThrottled() {
    var victim = prepared(GOOD, APP);
    scene.refuse(scene.offer(), EXECUTION_FAILED, victim);
    scene.nextBlock();
    scene.commit(scene.offer());
    scene.nextBlock();

    var griefer = prepared(GOOD, ATTACKER);
    var next = prepared(NEWCOMER, APP);

    assertThat(scene.offer().bundle().ids()).containsExactly(next, griefer);
  }

  @Test
  void aCommitDoesNotTakeAPenaltyBackButFiveMinutesDo() {
    var offender = scene.submit(GOOD, ASKING, 100_000, B, 7);
    scene.refuse(scene.offer(), EXECUTION_FAILED, offender);
    scene.nextBlock();
    scene.commit(scene.offer());
    scene.caller = Optional.of("192.0.2.2");

    for (var positionOfItsNextXt : List.of(1, 0)) {
      scene.pass(200_000);
      var next = scene.submit(GOOD, ASKING, 100_000, B, 7);
      scene.submit(GOOD, ASKING);
      var offer = scene.offer();
      assertThat(offer.bundle().ids().indexOf(next)).isEqualTo(positionOfItsNextXt);
      scene.commit(offer);
    }
  }

  @Test
  void aLateBundlePenalizesItsHeavyXtAndNotTheOneThatTheVoteNames() {
    var lowGas = scene.submit(GOOD, ASKING);
    var heavy = scene.submit(GOOD, ASKING, 3_000_000, B);
    var late = scene.offer();
    scene.pass(1_100);
    scene.refuse(late, STALE_PLAN, lowGas);
    scene.nextBlock();

    assertThat(scene.offer().bundle().ids()).containsExactly(heavy);
  }

  @Test
  void aPlanKeepsItsRollupsForOneBlockAtMost() {
    var slow = scene.submit(GOOD, A, C);
    scene.nextTasks().forEach(scene::run);
    var hanging = scene.nextTasks().getFirst();
    var other = scene.submit(GOOD, A, B);
    scene.pass(999);
    assertThat(scene.settle()).isEmpty();

    scene.pass(1);

    assertThat(scene.offer().bundle().ids()).containsExactly(other);
    assertThat(scene.simulatedSolo).containsExactly(slow);
    scene.run(hanging);
    assertThat(scene.settle()).isEmpty();
    assertThat(scene.aborted).isEmpty();
  }

  @Test
  void anXtThatKeepsFailingBehindOthersGetsAnAttemptAlone() {
    var victim = scene.submit(NEWCOMER, NEEDING_TO_BE_FIRST);
    scene.prepared.add(victim);
    for (var block = 0; block < 3; block++) {
      scene.submit(GOOD, ASKING);
      scene.commit(scene.offer());
      scene.nextBlock();
    }
    scene.submit(GOOD, ASKING);

    assertThat(scene.offer().bundle().ids()).containsExactly(victim);
  }

  @Test
  void aCallersFloodHidesNoNewcomerOfAnother() {
    IntStream.range(0, 1_000).forEach(_ -> prepared(NEWCOMER, ATTACKER));
    var other = prepared(NEWCOMER, Optional.empty());

    assertThat(scene.offer().bundle().ids()).element(1).isEqualTo(other);
    assertThat(scene.marked).hasSize(128 + 1);
  }

  @Test
  void longRowsOfNoncesTakeNeitherTheWindowNorTheBundle() {
    IntStream.range(0, 1_200).forEach(i -> scene.submit(GOOD, ASKING, 500_000, B, 9_000 + i % 4));
    var other = scene.submit(GOOD, ASKING);

    assertThat(scene.offer().bundle().ids()).hasSize(14).element(4).isEqualTo(other);
  }

  @Test
  void aCallerWhoseLowGasXtsMakeAnAttemptLateGetsOnlyTheCapacityThatIsLeft() {
    scene.caller = ATTACKER;
    IntStream.range(0, 30).forEach(_ -> scene.submit(GOOD, ASKING, 300_000, B));
    scene.timeOut(scene.offer());
    scene.caller = Optional.empty();

    var other = scene.submit(GOOD, ASKING, 500_000, B);

    assertThat(scene.offer().bundle().ids()).startsWith(other).hasSizeGreaterThan(1);
  }

  @Test
  void aCallerWhoseSoloSimulationsAreSlowAndFailSoonGetsNoMore() {
    scene.caller = ATTACKER;
    IntStream.range(0, 9).forEach(_ -> scene.submit(NEWCOMER, FAILING));
    scene.nextTasks().forEach(scene::run);
    scene.nextTasks().forEach(scene::run);
    var slow = scene.nextTasks();
    scene.pass(4_000);
    slow.forEach(scene::run);

    prepared(NEWCOMER, Optional.empty());
    scene.offer();

    assertThat(scene.simulatedSolo).hasSameSizeAs(slow);
  }

  private XtId prepared(boolean covered, Optional<String> caller) {
    scene.caller = caller;
    var xt = scene.submit(covered, ASKING);
    scene.prepared.add(xt);
    return xt;
  }

  /** Offers an honest and a hostile xT for each block, and counts the blocks that are lost. */
  private int blamedIn(int blocks, boolean covered, Optional<String> caller) {
    var blamedAttempts = 0;
    for (var block = 0; block < blocks; block++) {
      scene.reputationOfCovered = 0;
      var hostile = prepared(covered, caller);
      scene.reputationOfCovered = 10_000_000;
      prepared(GOOD, Optional.empty());
      var offer = scene.offer();
      scene.pass(450);
      if (offer.bundle().ids().contains(hostile)) {
        scene.refuse(offer, EXECUTION_FAILED, hostile);
        blamedAttempts++;
      } else {
        scene.commit(offer);
      }
      scene.cancelled.add(hostile);
      scene.nextBlock();
    }
    return blamedAttempts;
  }
}
