package network.superblock.xtqueue;

import java.time.Duration;
import network.superblock.xtqueue.postgres.ReportRepository;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.ReactiveHealthIndicator;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * A health check that reports the number of broken xTs (committed, but not executed on every
 * rollup). It is always UP, because an xT stays broken even after operators have handled the
 * incident. Use slot-service's {@code pairs} check to detect an open incident.
 */
@Component("brokenXtsHealthIndicator")
final class BrokenXtsHealth implements ReactiveHealthIndicator {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final Mono<Health> health;

  BrokenXtsHealth(ReportRepository reports) {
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
