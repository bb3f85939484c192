package network.superblock.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.TreeSet;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.simulator.Plan;
import network.superblock.simulator.ethereum.ExecutionTime;
import network.superblock.simulator.ethereum.Op;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * More swaps wait than the rollups can take, on a pool that changes in every block. See
 * docs/policy/budgets.md, "The size of a bundle". The parameter is the number of OP rollups.
 */
class LateBundlesTest {

  private static final Duration BLOCK_TIME = Duration.ofSeconds(2);

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aLateVoteCostsOneBlock(int opRollups) {
    var load = rush(opRollups);
    var world = load.world();
    var clock = world.stage().clock();
    var missed = new ArrayList<Instant>();
    var withXts = new TreeSet<Instant>();
    world.onCommit(_ -> withXts.add(nextBlockAfter(clock.now())));
    world
        .stage()
        .topics()
        .slot()
        .watch(entry -> {
          if (entry.record() instanceof SlotRecord.StartSc
              && missed.isEmpty()
              && clock.now().isAfter(world.endOfFaults().minusSeconds(10))) {
            missed.add(nextBlockAfter(clock.now()));
            world.store().pauseFor(Duration.between(clock.now(), missed.getFirst()).toMillis());
          }
        });

    load.run();

    assertThat(withXts).doesNotContainAnyElementsOf(missed);
    assertThat(withXts.higher(missed.getFirst())).isEqualTo(missed.getFirst().plus(BLOCK_TIME));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void fullBundlesCommitInTime(int opRollups) {
    var load = rush(opRollups);

    assertThat(load.run()).isGreaterThan(7);
    assertThat(load.decisions()).allMatch(it -> it.decision().isCommit());
  }

  private static Load rush(int opRollups) {
    var load =
        new Load(
                Plan.quiet(1, 2).withOpRollups(opRollups),
                Settings.SHIPPED.withSlowBlocks(1),
                new ExecutionTime(60, 12),
                new ExecutionTime(150, 30),
                20)
            .offering(XtKind.HOT, 14);
    var world = load.world();
    world.onAdoption(block ->
        world.rollups().stream()
            .filter(rollup -> rollup.chain().equals(block.chain()) && !world.isCalm())
            .forEach(rollup -> world.users().sendLocal(rollup, new Op.Count())));
    return load;
  }

  private static Instant nextBlockAfter(Instant time) {
    var seconds = BLOCK_TIME.toSeconds();
    return Instant.ofEpochSecond((time.getEpochSecond() / seconds + 1) * seconds);
  }
}
