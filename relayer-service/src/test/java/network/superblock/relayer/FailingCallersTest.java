package network.superblock.relayer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class FailingCallersTest {

  private static final Instant NOW = Instant.EPOCH;

  private final FailingCallers callers = new FailingCallers();

  @Test
  void sixFailuresInARowMarkOnlyTheirCaller() {
    fail(5);
    assertThat(callers.contains("eve", NOW)).isFalse();
    fail(2);
    assertThat(callers.contains("eve", NOW)).isTrue();
    assertThat(callers.contains("bob", NOW)).isFalse();
  }

  @Test
  void aPauseOrAGoodOrderEndsIt() {
    fail(6);
    assertThat(callers.contains("eve", NOW.plusSeconds(31))).isFalse();
    callers.passed("eve");
    assertThat(callers.contains("eve", NOW)).isFalse();
  }

  private void fail(int times) {
    for (var i = 0; i < times; i++) {
      callers.failed("eve", NOW);
    }
  }
}
