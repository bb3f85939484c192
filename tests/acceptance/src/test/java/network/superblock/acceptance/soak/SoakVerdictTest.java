package network.superblock.acceptance.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SoakVerdictTest {

  private static final SoakSample AT_REST = new SoakSample(500, 300, 100, 20, 0);

  @Test
  void whatFillsAtFirstAndStaysIsWell() {
    assertThat(verdict(0).isGood(AT_REST)).isTrue();
  }

  @Test
  void whatGrowsIsNot() {
    var verdict = verdict(2);
    assertThat(verdict.isGood(AT_REST)).isFalse();
    assertThat(verdict.lines(AT_REST))
        .anyMatch(line -> line.startsWith("NOT WELL the heap after a collection: +2.00 MiB"));
  }

  @Test
  void norIsAReaderThatFellBehindOrAnXtWithoutAnEnd() {
    assertThat(verdict(0).isGood(new SoakSample(500, 300, 100, 20, 1_000))).isFalse();
    assertThat(new SoakVerdict(verdict(0).samples(), List.of("0xaa")).isGood(AT_REST)).isFalse();
  }

  @Test
  void norIsALagThatGrowsWhileXtsArrive() {
    var samples =
        IntStream.range(0, 30).mapToObj(minute -> new SoakSample(500, 300, 100, 20, 5 * minute));
    var verdict = new SoakVerdict(samples.toList(), List.of());
    assertThat(verdict.lines(AT_REST))
        .contains("NOT WELL lag of all readers meanwhile: +95 records around 98");
  }

  /** A heap that fills for ten minutes and then grows by so much a minute. */
  private static SoakVerdict verdict(double growth) {
    return new SoakVerdict(
        IntStream.range(0, 30)
            .mapToObj(minute ->
                new SoakSample(500, 300, minute < 10 ? 10 * minute : 100 + growth * minute, 20, 3))
            .toList(),
        List.of());
  }
}
