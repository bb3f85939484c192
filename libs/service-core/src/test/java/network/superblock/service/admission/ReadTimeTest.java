package network.superblock.service.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import network.superblock.protocol.queue.CallerName;
import org.junit.jupiter.api.Test;

class ReadTimeTest {

  private static final CallerName BUSY = new CallerName.IpAddress("192.0.2.1");
  private static final Duration READ = Duration.ofMillis(10);
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final ReadTime time = new ReadTime();
  private long now = Long.MAX_VALUE - MINUTE.toNanos();

  @Test
  void anAddressThatNeverRestsGetsATenthOfTheTime() {
    readFor(BUSY, MINUTE);

    assertThat(readFor(BUSY, MINUTE)).isEqualTo(MINUTE.dividedBy(10));
  }

  @Test
  void aBurstNeedsNoPauseAlsoAfterAnEarlierOverdraft() {
    var burst = Duration.ofSeconds(5);
    readFor(BUSY, MINUTE);
    now += MINUTE.toNanos();

    assertThat(readFor(BUSY, burst)).isEqualTo(burst);
  }

  @Test
  void otherAddressesAndApiKeysNeedNoPause() {
    readFor(BUSY, MINUTE);

    assertThat(time.charge(new CallerName.IpAddress("192.0.2.2"), READ, now)).isZero();
    assertThat(readFor(new CallerName.ApiKey("shop"), MINUTE)).isEqualTo(MINUTE);
  }

  /** Reads as often as the bucket allows, and returns the time that the reads took. */
  private Duration readFor(CallerName caller, Duration period) {
    var reading = Duration.ZERO;
    for (var start = now; now - start < period.toNanos(); reading = reading.plus(READ)) {
      now += READ.toNanos();
      now += time.charge(caller, READ, now).toNanos();
    }
    return reading;
  }
}
