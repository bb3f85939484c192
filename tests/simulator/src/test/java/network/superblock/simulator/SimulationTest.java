package network.superblock.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.util.EnumSet;
import java.util.stream.LongStream;
import network.superblock.simulator.coverage.Coverage;
import network.superblock.simulator.coverage.PublisherRow;
import network.superblock.simulator.coverage.SequencerRow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Runs the whole network against everything that can go wrong. One seed, one history; {@code
 * -Dseed=} replays one and tells it, {@code -Dseeds=} runs so many.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SimulationTest {

  private static final int SEEDS = 1_000;

  /** This row is so rare that the first seeds miss it. */
  private static final long SEED_THAT_FETCHES_A_BLOCK = 3296;

  private final Coverage coverage = new Coverage();
  private boolean isDone;

  @Test
  void everyHistoryIsSafeAndComesRightInTheEnd() {
    runAll();
  }

  @Test
  void everyRowOfBothTablesIsTaken() {
    assumeThat(System.getProperty("seed")).isNull();
    runAll();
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
  @EnabledIfSystemProperty(named = "seeds", matches = "\\d+")
  void manySeeds() throws InterruptedException {
    var tally =
        new Seeds(1, Integer.getInteger("seeds"))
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

  private void runAll() {
    if (isDone) {
      return;
    }
    var seed = Long.getLong("seed");
    if (seed != null) {
      Simulation.run(seed, Parts.SOUND, System.out::println);
    } else {
      LongStream.rangeClosed(1, SEEDS).forEach(s -> Simulation.run(s, coverage.of(Parts.SOUND)));
    }
    isDone = true;
  }
}
