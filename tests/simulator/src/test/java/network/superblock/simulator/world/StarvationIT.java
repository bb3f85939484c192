package network.superblock.simulator.world;

import static network.superblock.simulator.world.Scene.A;
import static network.superblock.simulator.world.Scene.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import network.superblock.simulator.world.Arrivals.User;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Neither a rush nor an attack stops the network. See docs/policy/fairness.md. Every run also
 * checks all invariants.
 */
@Tag("acceptance")
class StarvationIT {

  @Test
  void drawnAttacksBreakNoGuarantee() throws IOException {
    assertThat(violationsOfScenes(8, /* hasGuarantee= */ true)).isEmpty();
  }

  /** The table promises nothing in these scenes, so only a broken invariant fails them. */
  @Test
  void attacksWithoutAGuaranteeBreakNoInvariant() throws IOException {
    assertThat(violationsOfScenes(2, /* hasGuarantee= */ false)).isEmpty();
  }

  /** {@code -Dscenes} changes how many scenes are drawn. */
  @Tag("nightly")
  @Test
  void aThousandDrawnAttacksBreakNoGuarantee() throws IOException {
    var scenes = Integer.getInteger("scenes", 1_000);
    assertThat(violationsOfScenes(scenes, /* hasGuarantee= */ true)).isEmpty();
    assertThat(violationsOfScenes(scenes / 10, /* hasGuarantee= */ false)).isEmpty();
  }

  /** The attacker sends one xT a second from four IP addresses. Each runs slowly in a block. */
  @Tag("nightly")
  @Test
  void theWorstAttackOnNewWalletsBreaksNoGuaranteeWithOtherSeeds() throws IOException {
    var table = new FairnessTable();
    var worst = AttackScene.draw(632);
    var violations =
        LongStream.range(worst.seed(), worst.seed() + 120)
            .mapToObj(worst::withSeed)
            .flatMap(scene -> table.violationsIn(scene).stream());

    assertThat(violations).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aKnownAttackLeavesHonestUsersTheirRate(KnownAttack attack) {
    assertWithstands(attack.on(Machine.SLOW_CLIENTS, 1));
  }

  /** With this seed, the griefers stand ahead of one new wallet after the other. */
  @Test
  void quietGriefersFallBehindTheirVictims() {
    assertWithstands(KnownAttack.QUIET_GRIEFERS.on(Machine.SLOW_KAFKA, 4));
  }

  @Test
  void aRushKeepsTheRateAndLetsNoAcceptedXtExpire() {
    assertWithstandsARush(Machine.SLOW_CLIENTS, 1);
  }

  /** With this seed, a budget that grows too fast makes every second or third attempt late. */
  @Test
  void aRushKeepsTheRateOfLongBlocks() {
    assertWithstandsARush(Machine.LONG_BLOCKS, 5);
  }

  /** With this seed, bundles that are merely too large lose more time than a tier may waste. */
  @Test
  void theLateBundlesOfARushThrottleNobody() {
    assertWithstandsARush(Machine.LONG_BLOCKS, 3);
  }

  @Tag("nightly")
  @ParameterizedTest
  @EnumSource
  void everyMachineWithstandsARushAndTheKnownAttacks(Machine machine) {
    // A slow machine commits so few xTs in a minute that jitter changes one run's rate by a fifth.
    var shares = LongStream.rangeClosed(1, 10).mapToDouble(seed -> shareInARush(machine, seed));
    assertThat(shares.average().orElseThrow()).isGreaterThan(0.9);

    for (var seed = 1; seed <= 5; seed++) {
      for (var attack : KnownAttack.values()) {
        assertWithstands(attack.on(machine, seed));
      }
    }
  }

  private static List<String> violationsOfScenes(int count, boolean hasGuarantee)
      throws IOException {
    var table = new FairnessTable();
    var scenes =
        LongStream.iterate(1, seed -> seed + 1)
            .mapToObj(AttackScene::draw)
            .filter(scene -> table.hasGuaranteeFor(scene) == hasGuarantee)
            .limit(count)
            .toList();
    return scenes.parallelStream().flatMap(scene -> table.violationsIn(scene).stream()).toList();
  }

  private static void assertWithstands(AttackScene scene) {
    var result = scene.arrange().run();

    assertThat(result.rate()).as("%s", scene).isGreaterThan(0.7 * result.arrivals());
  }

  private static void assertWithstandsARush(Machine machine, long seed) {
    assertThat(shareInARush(machine, seed)).isGreaterThan(0.85);
  }

  /**
   * Returns the commit rate at three times the capacity, as a share of the rate at the capacity.
   * Fails if an accepted xT expires.
   */
  private static double shareInARush(Machine machine, long seed) {
    var best = arrive(machine, seed, machine.capacity());

    var rush = arrive(machine, seed, 3 * machine.capacity());

    assertThat(best.countExpired() + rush.countExpired()).as("seed %d", seed).isZero();
    return rush.rate() / best.rate();
  }

  private static Arrivals arrive(Machine machine, long seed, double perSecond) {
    var users = List.of(User.REGULAR, User.NEW_WALLET);
    return new Arrivals(
            machine, seed, perSecond, users, List.of(List.of(A, B)), /* prepares= */ false)
        .run();
  }
}
