package network.superblock.bench.rollups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Optional;
import network.superblock.bench.report.Measurement;
import org.junit.jupiter.api.Test;

class ComparisonTest {

  @Test
  void comparesTheMeansOfAllRounds() {
    var ratios =
        ratios(
            figure("other.orders.best", 4),
            figure("other.keys.1.p50", 400),
            figure("this.orders.best", 10),
            figure("this.keys.1.p50", 500),
            figure("this.keys.1.refusal.p50", 20),
            figure("other.orders.best", 6),
            figure("this.orders.best", 20));

    assertThat(ratios)
        .extracting(Measurement::id, Measurement::value, Measurement::isMet)
        .containsExactly(
            tuple("baseline.orders.best", 3.0, Optional.of(true)),
            tuple("baseline.keys.1.p50", 1.25, Optional.of(false)));
  }

  @Test
  void aSharedQuoteIsComparedWithTheOtherBuildsBestWay() {
    var shared = figure("this.shared-quote.best", 24);

    assertThat(ratios(shared, figure("other.shared-quote.best", 6), figure("other.keys.best", 8)))
        .extracting(Measurement::value)
        .containsExactly(3.0);
    assertThat(ratios(shared, figure("other.shared-quote.best", 12), figure("other.keys.best", 8)))
        .extracting(Measurement::value)
        .containsExactly(2.0);
  }

  @Test
  void aFigureThatTheOtherBuildLacksMeetsNoTarget() {
    assertThat(ratios(figure("this.view", 50)))
        .extracting(Measurement::isMet)
        .containsExactly(Optional.empty());
  }

  private static List<Measurement> ratios(Measurement... figures) {
    return new Comparison("baseline", List.of(figures)).ratios();
  }

  private static Measurement figure(String id, double value) {
    return Measurement.of("baseline." + id, "", value, "");
  }
}
