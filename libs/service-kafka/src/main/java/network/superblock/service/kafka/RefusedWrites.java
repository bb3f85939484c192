package network.superblock.service.kafka;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.messages.MessageType;
import network.superblock.messages.Topic;
import network.superblock.service.lifecycle.Failures;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * Tracks the writes that a retry cannot help, such as a record above the topic's size limit or a
 * missing ACL. The broker responds to health probes meanwhile, so only this shows the fault. A
 * refusal ends when a record of the same type reaches the same topic, or when nobody has tried to
 * write one for five minutes. Thread-safe.
 */
public final class RefusedWrites implements HealthIndicator, MeterBinder {

  private static final Logger log = LoggerFactory.getLogger(RefusedWrites.class);
  private static final Duration LIFETIME = Duration.ofMinutes(5);

  private record Kind(Topic topic, MessageType type) {}

  private record Refusal(String reason, Instant at) {}

  private final Map<Kind, Refusal> reasons = new ConcurrentHashMap<>();
  private final InstantSource clock;

  RefusedWrites(InstantSource clock) {
    this.clock = clock;
  }

  /** Returns which writes are refused, and why; empty if none is. */
  public Optional<String> reason() {
    var oldest = clock.instant().minus(LIFETIME);
    reasons.values().removeIf(refusal -> refusal.at().isBefore(oldest));
    return reasons.values().stream()
        .map(Refusal::reason)
        .sorted()
        .reduce((one, other) -> one + "; " + other);
  }

  /** Notes the outcome of a write. Ignores an outage, which the dependency's monitor reports. */
  void note(OutgoingMessage message, @Nullable Throwable failure) {
    var kind = new Kind(message.topic(), MessageType.of(message.message()));
    if (failure == null) {
      reasons.remove(kind);
    } else if (isPermanent(failure)) {
      var reason =
          "cannot write %s to %s: %s"
              .formatted(
                  kind.type().wireName(), kind.topic().topicName(), Failures.describe(failure));
      if (reasons.put(kind, new Refusal(reason, clock.instant())) == null) {
        log.error("{}", reason);
      }
    }
  }

  @Override
  public Health health() {
    return reason()
        .map(reason -> Health.down().withDetail("reason", reason))
        .orElseGet(Health::up)
        .build();
  }

  @Override
  public void bindTo(MeterRegistry meters) {
    Gauge.builder("superblock.dependency.available", () -> reason().isEmpty() ? 1 : 0)
        .description("1 while the service can use this dependency")
        .tag("dependency", "kafka-writes")
        .register(meters);
  }

  private static boolean isPermanent(Throwable failure) {
    return failure instanceof ApiException
        ? !(failure instanceof RetriableException)
        : failure instanceof IllegalArgumentException
            || (failure.getCause() != null && isPermanent(failure.getCause()));
  }
}
