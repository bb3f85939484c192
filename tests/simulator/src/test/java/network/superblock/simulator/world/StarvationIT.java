package network.superblock.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Neither a rush nor an attack stops the network. See docs/policy. Every run also checks all
 * invariants.
 */
@Tag("acceptance")
class StarvationIT {

  @ParameterizedTest
  @EnumSource
  void anAttackLeavesHonestUsersTheirRate(Attack attack) {
    assertWithstands(attack, Machine.SLOW_CLIENTS, 1);
  }

  /** With this seed, the griefers stand ahead of one new wallet after the other. */
  @Test
  void quietGriefersFallBehindTheirVictims() {
    assertWithstands(Attack.QUIET_GRIEFERS, Machine.SLOW_KAFKA, 4);
  }

  @Test
  void aRushKeepsTheRateAndLetsNoAcceptedXtExpire() {
    assertWithstandsARush(Machine.SLOW_CLIENTS, 1);
  }

  /** With this seed, a gas rate that grows too fast makes every second or third attempt late. */
  @Test
  void aRushKeepsTheRateOfLongBlocks() {
    assertWithstandsARush(Machine.LONG_BLOCKS, 5);
  }

  @Tag("nightly")
  @ParameterizedTest
  @EnumSource
  void bothHoldOnEveryMachineWithManySeeds(Machine machine) {
    for (var seed = 1; seed <= Integer.getInteger("scenes", 5); seed++) {
      assertWithstandsARush(machine, seed);
      for (var attack : Attack.values()) {
        assertWithstands(attack, machine, seed);
      }
    }
  }

  private static void assertWithstands(Attack attack, Machine machine, long seed) {
    var scene = attack.on(new Arrivals(machine, seed, machine.capacity() / 2));

    var result = scene.run();

    assertThat(result.rate())
        .as("%s, seed %d: %s", attack, seed, result)
        .isGreaterThan(0.7 * result.arrivals());
  }

  private static void assertWithstandsARush(Machine machine, long seed) {
    var best = new Arrivals(machine, seed, machine.capacity()).run().rate();

    var rush = new Arrivals(machine, seed, 3 * machine.capacity()).run();

    assertThat(rush.rate()).as("seed %d: %s", seed, rush).isGreaterThan(0.85 * best);
    assertThat(rush.expired()).as("seed %d: %s", seed, rush).isZero();
  }
}
