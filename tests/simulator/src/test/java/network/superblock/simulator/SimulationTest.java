package network.superblock.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.stream.LongStream;
import network.superblock.simulator.coverage.Coverage;
import network.superblock.simulator.coverage.PublisherRow;
import network.superblock.simulator.coverage.SequencerRow;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the whole network against everything that can go wrong. One seed, one history; {@code
 * -Dseed=} replays one and tells it, {@code -Dseeds=} changes how many the nightly test runs.
 */
class SimulationTest {

  private static final int FIRST_TIER_SEEDS = 300;
  private static final int SEEDS = 1_000;

  /** This row is so rare that the first seeds miss it. */
  private static final long SEED_THAT_FETCHES_A_BLOCK = 3296;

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
  @Tag("acceptance")
  void everyRowOfBothTablesIsTaken() {
    var coverage = new Coverage();
    LongStream.rangeClosed(1, SEEDS).forEach(s -> Simulation.run(s, coverage.of(Parts.SOUND)));
    Simulation.run(SEED_THAT_FETCHES_A_BLOCK, coverage.of(Parts.SOUND));
    // Only a rollup that stays away for longer than a history's faults: see AbsenceTest.
    var rows = EnumSet.complementOf(EnumSet.of(PublisherRow.ADOPT_CANDIDATE));
    assertThat(coverage.publisherRows().keySet()).containsAll(rows);
    assertThat(coverage.sequencerRows()).containsOnlyKeys(SequencerRow.values());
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
