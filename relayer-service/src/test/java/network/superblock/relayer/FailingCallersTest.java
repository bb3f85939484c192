package network.superblock.relayer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class FailingCallersTest {

  private Instant now = Instant.EPOCH;

  private final FailingCallers callers = new FailingCallers(() -> now);

  @Test
  void sixFailuresInARowMarkOnlyTheirCaller() {
    fail(5);
    assertThat(callers.contains("eve")).isFalse();
    fail(2);
    assertThat(callers.contains("eve")).isTrue();
    assertThat(callers.contains("bob")).isFalse();
  }

  @Test
  void aPauseOrAGoodOrderEndsIt() {
    fail(6);
    now = now.plusSeconds(20);
    fail(1);
    now = now.plusSeconds(20);
    assertThat(callers.contains("eve")).as("each failure begins the pause anew").isTrue();
    now = now.plusSeconds(11);
    assertThat(callers.contains("eve")).isFalse();

    fail(6);
    callers.passed("eve");
    assertThat(callers.contains("eve")).isFalse();
  }

  private void fail(int times) {
    for (var i = 0; i < times; i++) {
      callers.failed("eve");
    }
  }
}
