package network.superblock.xtqueue.domain.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import network.superblock.protocol.Slot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of docs/policy/budgets.md, "The size of a bundle". */
class BundleSizerTest {

  private static final Slot SLOT = new Slot(1);
  private static final long SWAP = 800_000;
  private static final Duration VOTING_TIME = Duration.ofMillis(1_200);
  private static final long MILLIS_TO_WITHDRAWAL = 1_400;

  private Duration blockTime = Duration.ofSeconds(2);
  private final BundleSizer sizer = new BundleSizer(() -> blockTime);
  private final Random random = new Random(1);

  /** An attempt takes these milliseconds, times a factor with this standard deviation. */
  private record Machine(double fixed, double perSwap, double noise) {

    /** Returns the swaps of the largest bundle that is in time without noise. */
    double capacity() {
      return (MILLIS_TO_WITHDRAWAL - fixed) / perSwap;
    }
  }

  @ParameterizedTest
  @CsvSource({"60, 6", "250, 30", "700, 80"})
  void aSteadyMachineGetsNearlyFullBundlesThatAreNeverLate(int fixed, int perSwap) {
    var machine = new Machine(fixed, perSwap, 0.01);
    rush(machine, 40);

    assertThat(rush(machine, 100)).allMatch(swaps -> swaps > 0.75 * machine.capacity());
  }

  @Test
  void aFastMachineGetsTwoThirdsOfItsCapacityInTheFifthBlock() {
    var machine = new Machine(60, 6, 0);

    assertThat(rush(machine, 5).getLast()).isGreaterThan((long) (machine.capacity() * 2 / 3));
  }

  @Test
  void aSlowMachineLosesAtMostThreeBlocksAtTheStart() {
    assertThat(rush(new Machine(700, 80, 0), 40)).filteredOn(it -> it == 0).hasSizeLessThan(4);
  }

  @Test
  void oneSwapOnASlowMachineKeepsTheFirstBundleOfARushInTime() {
    var machine = new Machine(700, 80, 0);
    sizer.committed(SWAP, timeOf(machine, 1));

    assertThat(rush(machine, 10)).doesNotContain(0L);
  }

  @ParameterizedTest
  @CsvSource({"0.1, 7, 0.7", "0.2, 12, 0.55", "0.3, 17, 0.45"})
  void noiseWidensTheMargin(double noise, int percentLate, double share) {
    var machine = new Machine(250, 30, noise);

    var blocks = rush(machine, 1_000);

    assertThat(blocks).filteredOn(swaps -> swaps == 0).hasSizeLessThan(percentLate * 10);
    assertThat(blocks.stream().mapToLong(it -> it).average().orElseThrow())
        .isGreaterThan(share * machine.capacity());
  }

  @Test
  void singleSwapsOnACalmNetworkDoNotMakeTheFirstBundleOfARushTinyOrLate() {
    var machine = new Machine(250, 30, 0.05);
    for (var i = 0; i < 1_000; i++) {
      sizer.committed(SWAP, timeOf(machine, 1));
    }

    assertThat(rush(machine, 10)).allMatch(swaps -> swaps > machine.capacity() / 3);
  }

  @Test
  void aProcessPauseCostsLessThanHalfOfTheNextBundle() {
    rush(new Machine(250, 30, 0), 40);
    var before = sizer.bundleGas();

    sizer.committed(before, Duration.ofMinutes(1));

    assertThat(sizer.bundleGas()).isBetween(before / 2, before);
  }

  @Test
  void aMachineThatIsTooSlowForAnyBundleGetsSmallOnesAfterEachCommit() {
    rush(new Machine(2_000, 80, 0), 20);
    assertThat(sizer.budgetOfWholeBlock(VOTING_TIME, SLOT)).isLessThan(SWAP);

    sizer.committed(SWAP, Duration.ofSeconds(3));

    assertThat(sizer.budgetOfWholeBlock(VOTING_TIME, SLOT)).isEqualTo(3_000_000);
  }

  @ParameterizedTest
  @CsvSource({"40, 1, 3000000", "100, 1, 4500000", "240, 1, 9000000", "120, 2, 3000000"})
  void commitsRaiseTheLeastBudgetInProportionToTheRoundTrip(
      int roundTrip, int seconds, long budget) {
    blockTime = Duration.ofSeconds(seconds);
    for (var i = 0; i < 10; i++) {
      sizer.started(SLOT, Duration.ofMillis(roundTrip));
    }
    rush(new Machine(2_000, 80, 0), 20);

    for (var i = 0; i < 6; i++) {
      sizer.committedInLaterBlock(SWAP, VOTING_TIME);
    }

    assertThat(sizer.budgetOfWholeBlock(VOTING_TIME, SLOT)).isEqualTo(budget);
    assertThat(sizer.isSmall(budget)).isTrue();
    assertThat(sizer.isSmall(budget + 1)).isFalse();
  }

  @Test
  void aCommitInALaterBlockCountsAsLateOnlyIfTheBundleWasExpectedInTime() {
    var atFirst = sizer.budget(VOTING_TIME);

    sizer.committedInLaterBlock(atFirst + SWAP, VOTING_TIME);
    assertThat(sizer.budget(VOTING_TIME)).isEqualTo(atFirst);

    sizer.committedInLaterBlock(atFirst, VOTING_TIME);
    assertThat(sizer.budget(VOTING_TIME)).isLessThan(atFirst - SWAP);
  }

  @Test
  void aLongRoundTripToTheLeaderLeavesMoreTimeButOneSlowStartDoesNot() {
    var atFirst = sizer.budget(VOTING_TIME);
    for (var i = 0; i < 10; i++) {
      sizer.started(SLOT, Duration.ofMillis(110));
    }
    var withRoundTrip = sizer.budget(VOTING_TIME);
    sizer.started(SLOT, Duration.ofSeconds(1));

    assertThat(withRoundTrip - atFirst).isBetween(2 * SWAP, 3 * SWAP);
    assertThat(sizer.budget(VOTING_TIME) - withRoundTrip).isLessThan(SWAP);
  }

  @Test
  void theWaitForASealShrinksOnlyTheFirstBundleOfTheNextSlot() {
    assertThat(sizer.started(SLOT, Duration.ofMillis(520))).hasMillis(500);
    assertThat(sizer.started(SLOT, Duration.ofMillis(20))).isZero();

    assertThat(sizer.budgetOfWholeBlock(VOTING_TIME, SLOT)).isEqualTo(sizer.budget(VOTING_TIME));
    assertThat(sizer.budgetOfWholeBlock(VOTING_TIME, SLOT.next()))
        .isEqualTo(sizer.budget(VOTING_TIME.minusMillis(500)));
  }

  /** Fills one bundle for each block, and returns the swaps that each block gets. */
  private List<Long> rush(Machine machine, int blocks) {
    return Stream.generate(() -> attempt(machine)).limit(blocks).toList();
  }

  private long attempt(Machine machine) {
    var swaps = Math.max(1, sizer.budgetOfWholeBlock(VOTING_TIME, SLOT) / SWAP);
    var took = timeOf(machine, swaps);
    if (took.toMillis() > MILLIS_TO_WITHDRAWAL) {
      sizer.late(swaps * SWAP);
      return 0;
    }
    sizer.committed(swaps * SWAP, took);
    return swaps;
  }

  private Duration timeOf(Machine machine, long swaps) {
    var usual = machine.fixed() + machine.perSwap() * swaps;
    return Duration.ofMillis((long) (usual * Math.exp(random.nextGaussian() * machine.noise())));
  }
}
