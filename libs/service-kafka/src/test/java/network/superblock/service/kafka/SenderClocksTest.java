package network.superblock.service.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.Sender;
import network.superblock.service.clock.ManualClock;
import org.junit.jupiter.api.Test;

class SenderClocksTest {

  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final Sender SENDER = new Sender.Sequencer(new ChainId(5));

  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private final SenderClocks clocks = new SenderClocks(new ManualClock(NOW), meters);

  @Test
  void measuresHowFarASenderIsAhead() {
    clocks.read(SENDER, NOW.plusSeconds(2));
    var ahead = meters.get("superblock.clock.ahead").tag("sender", "sequencer/5").timer();
    assertThat(ahead.max(TimeUnit.MILLISECONDS)).isEqualTo(2_000);
  }

  @Test
  void thinksNothingOfOldRecordsAndSmallDifferences() {
    clocks.read(SENDER, NOW.minusSeconds(3_600));
    clocks.read(SENDER, NOW.plusMillis(250));
    assertThat(meters.getMeters()).isEmpty();
  }
}
