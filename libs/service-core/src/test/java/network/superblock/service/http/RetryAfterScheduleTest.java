package network.superblock.service.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RetryAfterScheduleTest {
  @Test
  void aCrowdReturnsBitByBitAndIsForgottenOnceItIsDue() {
    var pauses = new RetryAfterSchedule(0);

    assertThat(Stream.generate(() -> pauses.nextSeconds(0)).limit(1_000).toList())
        .isSorted()
        .startsWith(1L, 1L, 1L, 2L)
        .endsWith(20L);
    assertThat(pauses.nextSeconds(Duration.ofSeconds(20).toNanos())).isOne();
  }
}
