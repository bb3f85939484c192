package network.superblock.xtqueue;

import java.time.Duration;
import network.superblock.xtqueue.postgres.ReportRepository;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.ReactiveHealthIndicator;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Shows how many broken xTs the queue still keeps. It stays up, because an xT stays broken after
 * its pair is resumed. slot-service's check {@code pairs} is down until then.
 */
@Component("brokenXtsHealthIndicator")
final class BrokenXtsHealth implements ReactiveHealthIndicator {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final Mono<Health> health;

  BrokenXtsHealth(ReportRepository reports) {
    // Anybody may ask, so the answer is kept. The check "postgres" reports an outage.
    this.health =
        reports
            .countBroken()
            .map(count -> Health.up().withDetail("count", count).build())
            .timeout(SECOND)
            .onErrorReturn(Health.unknown().build())
            .cache(SECOND);
  }

  @Override
  public Mono<Health> health() {
    return health;
  }
}
