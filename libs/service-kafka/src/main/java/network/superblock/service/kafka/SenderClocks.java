package network.superblock.service.kafka;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.messages.Sender;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects clock skew. An old record may just be delayed, but a record from the future shows that
 * its sender's clock is ahead of ours. Safe for many threads.
 */
final class SenderClocks {

  private static final Logger log = LoggerFactory.getLogger(SenderClocks.class);

  /** How far a sender's clock may be ahead of ours before we log a warning. */
  private static final Duration TOLERATED = Duration.ofMillis(250);

  private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(10);

  private final InstantSource clock;
  private final MeterRegistry meters;
  private final Map<Sender, Instant> warned = new ConcurrentHashMap<>();

  SenderClocks(InstantSource clock, MeterRegistry meters) {
    this.clock = clock;
    this.meters = meters;
  }

  /** Reports clock skew if a Kafka record's timestamp is too far ahead of the local clock. */
  void read(Sender sender, Instant written) {
    var now = clock.instant();
    var ahead = Duration.between(now, written);
    if (ahead.compareTo(TOLERATED) <= 0) {
      return;
    }
    meters.timer("superblock.clock.ahead", "sender", sender.id()).record(ahead);
    warned.compute(
        sender,
        (_, last) -> {
          if (last != null && now.isBefore(last.plus(BETWEEN_WARNINGS))) {
            return last;
          }
          log.warn(
              "the clock of {} is {} ms ahead of this machine's: synchronise both",
              sender,
              ahead.toMillis());
          return now;
        });
  }
}
