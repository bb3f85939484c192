package network.superblock.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Continues {@link SimulationTest} with more seeds. {@code -Dseeds} changes how many. */
class ManySeedsIT {

  /** Without OP rollups, {@code RowCoverageIT} runs the first thousand seeds. */
  @Test
  @Tag("acceptance")
  void moreSeedsWithOpRollups() {
    assertThat(SimulationTest.brokenOnOpStack(SimulationTest.OP_SEEDS + 1, 150)).isEmpty();
  }

  @Test
  @Tag("nightly")
  void manySeedsWithOpRollups() {
    assertThat(SimulationTest.brokenOnOpStack(1, Integer.getInteger("seeds", 20_000))).isEmpty();
  }

  @Test
  @Tag("nightly")
  void manySeeds() throws InterruptedException {
    var tally =
        new Seeds(1, Integer.getInteger("seeds", 100_000))
            .run(
                Parts.SOUND,
                Runtime.getRuntime().availableProcessors(),
                soFar -> {
                  if (soFar.seeds() % 5_000 == 0) {
                    System.out.println(soFar);
                  }
                });
    assertThat(tally.broken()).isEmpty();
  }
}
