package network.superblock.bench.rollups;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import network.superblock.bench.network.MarketRun;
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
            swap(3, Outcome.COMMITTED),
            swap(8, Outcome.COMMITTED, "overloaded"),
            swap(30, Outcome.COMMITTED),
            swap(2, Outcome.ABANDONED, "overloaded"),
            swap(30, Outcome.FAILED, "EXPIRED"));
    var run =
        new MarketRun(
            trades,
            Instant.EPOCH,
            Instant.ofEpochSecond(10),
            Duration.ofSeconds(3),
            Duration.ofSeconds(20));

    new MarketNumbers("market", run, results).addSwaps();

    assertThat(
            results.measurements().stream()
                .collect(Collectors.toMap(Measurement::id, Measurement::value)))
        .containsEntry("market.commits", 0.2)
        .containsEntry("market.timely", 20.0)
        .containsEntry("market.p50", 8_000.0)
        .containsEntry("market.p99", 30_000.0)
        .containsEntry("market.lost", 2.0)
        .containsEntry("market.expired", 1.0)
        .containsEntry("market.refusal.p50", 500.0);
    assertThat(results.measurements())
        .filteredOn(it -> !it.isMet().orElse(true))
        .extracting(Measurement::id)
        .containsExactly("market.expired", "market.recovery");
  }

  @Test
  void aRatioToABaselineWithoutSwapsMeetsNoTarget() {
    var ratio = Measurement.of("ratio", "", Double.POSITIVE_INFINITY, "x");

    assertThat(ratio.against(Target.atLeast(5)).isMet()).isEmpty();
  }

  private static Trade swap(long endSecond, Outcome outcome, String... met) {
    var setbacks = List.of(met);
    var turnedAwayAt =
        Optional.of(Instant.ofEpochMilli(500)).filter(_ -> setbacks.contains("overloaded"));
    return new Trade(
        TraderRole.SWAPPER,
        false,
        Instant.EPOCH,
        turnedAwayAt,
        Instant.ofEpochSecond(endSecond),
        outcome,
        Optional.empty(),
        1,
        1,
        setbacks);
  }
}
