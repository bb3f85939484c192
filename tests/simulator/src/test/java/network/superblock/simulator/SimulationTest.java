package network.superblock.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the whole network against everything that can go wrong. One seed, one history; {@code
 * -Dseed=} replays one and tells it, {@code -Dseeds=} changes how many the nightly test runs.
 */
class SimulationTest {

  private static final int FIRST_TIER_SEEDS = 300;
  private static final int SEEDS = 1_000;

  @Test
  void everyHistoryIsSafeAndComesRightInTheEnd() {
    var seed = Long.getLong("seed");
    if (seed != null) {
      Simulation.run(seed, Parts.SOUND, System.out::println);
    } else {
      LongStream.rangeClosed(1, FIRST_TIER_SEEDS).forEach(s -> Simulation.run(s, Parts.SOUND));
    }
  }

  @Test
  void bundlesOfSixteenCommit() {
    assertThat(
            LongStream.rangeClosed(1, SEEDS)
                .anyMatch(seed -> Simulation.run(seed, Parts.SOUND).largestBundle() == 16))
        .isTrue();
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

  @Test
  void oneSeedIsOneHistory() {
    var once = Simulation.run(42, Parts.SOUND);
    var again = Simulation.run(42, Parts.SOUND);
    assertThat(again.events()).isEqualTo(once.events());
    assertThat(again.xts()).isEqualTo(once.xts());
  }
}
