package network.superblock.bench.rollups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
import network.superblock.market.Trade;
import network.superblock.market.Trade.Outcome;
import network.superblock.market.TraderRole;
import org.junit.jupiter.api.Test;

class MarketNumbersTest {

  @Test
  void aLateSwapCountsForTheTimesButNotForTheRate() {
    var results = new Results(_ -> {});
    var trades =
        List.of(
            swap(5, Outcome.COMMITTED, 1, false),
            swap(12, Outcome.COMMITTED, 1, false),
            swap(14, Outcome.COMMITTED, 2, false),
            swap(15, Outcome.FAILED, 1, true),
            swap(16, Outcome.FAILED, 3, false),
            swap(21, Outcome.ABANDONED, 0, false),
            swap(30, Outcome.COMMITTED, 1, false));

    new MarketNumbers("market", 4, Map.of("swaps.lost", Target.atMost(0)), results)
        .addTrades(trades, Instant.ofEpochSecond(10), Instant.ofEpochSecond(20));

    assertThat(
            results.measurements().stream()
                .collect(Collectors.toMap(Measurement::id, Measurement::value)))
        .containsEntry("market.4.swaps", 0.2)
        .containsEntry("market.4.swaps.p50", 14_000.0)
        .containsEntry("market.4.swaps.slowest", 30_000.0)
        .containsEntry("market.4.swaps.lost", 1.0)
        .containsEntry("market.4.swaps.forfeits", 1.0)
        .containsEntry("market.4.swaps.first", 50.0)
        .containsEntry("market.4.setbacks.requeued.cutover", 3.0)
        .containsEntry("market.4.transfers", 0.0);
    assertThat(results.measurements())
        .filteredOn(it -> it.isMet().isPresent())
        .extracting(Measurement::id, Measurement::isMet)
        .containsExactly(tuple("market.4.swaps.lost", Optional.of(false)));
  }

  @Test
  void aRatioToABaselineWithoutSwapsMeetsNoTarget() {
    var ratio = Measurement.of("ratio", "", Double.POSITIVE_INFINITY, "x");

    assertThat(ratio.against(Target.atLeast(5)).isMet()).isEmpty();
  }

  private static Trade swap(long endSecond, Outcome outcome, int attempts, boolean missesMinimum) {
    var setbacks =
        new ArrayList<>(Collections.nCopies(Math.max(0, attempts - 1), "REQUEUED CUTOVER"));
    if (outcome == Outcome.FAILED) {
      setbacks.add("ABORTED VOTED_DOWN");
    }
    return new Trade(
        TraderRole.SWAPPER,
        missesMinimum,
        Instant.EPOCH,
        Instant.ofEpochSecond(endSecond),
        outcome,
        Optional.empty(),
        attempts,
        1,
        setbacks);
  }
}
