package network.superblock.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import network.superblock.simulator.world.Report;
import org.junit.jupiter.api.Test;

/**
 * Runs the whole network against everything that can go wrong. One seed, one history; {@code
 * -Dseed=} replays one and prints its events.
 */
class SimulationTest {

  static final int OP_SEEDS = 50;

  private static final int FIRST_TIER_SEEDS = 100;
  private static final int SEEDS = 1_000;
  private static final Map<Long, Report> REPORTS = new HashMap<>();

  @Test
  void everyHistoryIsSafeAndComesRightInTheEnd() {
    var seed = Long.getLong("seed");
    if (seed != null) {
      Simulation.run(seed, Parts.SOUND, System.out::println);
    } else {
      LongStream.rangeClosed(1, FIRST_TIER_SEEDS).forEach(SimulationTest::runOnce);
    }
  }

  @Test
  void soDoesEveryHistoryWithOpRollups() {
    var seed = Long.getLong("seed");
    if (seed != null) {
      Simulation.runOnOpStack(seed, Parts.SOUND, Optional.of(System.out::println));
    } else {
      assertThat(brokenOnOpStack(1, OP_SEEDS)).isEmpty();
    }
  }

  /** Two tests look at the same histories. One that fails leaves no report, and so fails again. */
  private static Report runOnce(long seed) {
    return REPORTS.computeIfAbsent(seed, _ -> Simulation.run(seed, Parts.SOUND));
  }

  /** Runs a range of seeds with OP rollups, and returns the failures. */
  static List<String> brokenOnOpStack(int first, int last) {
    return LongStream.rangeClosed(first, last)
        .parallel()
        .mapToObj(SimulationTest::failureOnOpStack)
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<String> failureOnOpStack(long seed) {
    try {
      Simulation.runOnOpStack(seed, Parts.SOUND, Optional.empty());
      return Optional.empty();
    } catch (SimulationFailedException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  @Test
  void bundlesOfSixteenOrMoreCommit() {
    assertThat(
            LongStream.rangeClosed(1, SEEDS).anyMatch(seed -> runOnce(seed).largestBundle() >= 16))
        .isTrue();
  }

  @Test
  void oneSeedIsOneHistory() {
    var once = Simulation.run(42, Parts.SOUND);
    var again = Simulation.run(42, Parts.SOUND);
    assertThat(again.events()).isEqualTo(once.events());
    assertThat(again.xts()).isEqualTo(once.xts());
  }
}
