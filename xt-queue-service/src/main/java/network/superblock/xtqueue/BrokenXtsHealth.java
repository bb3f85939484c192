package network.superblock.xtqueue;

import java.time.Duration;
import network.superblock.xtqueue.postgres.ReportRepository;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.ReactiveHealthIndicator;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Reports the number of broken xTs (committed, but not executed on every rollup). Stays UP, since
 * an xT remains broken after its rollup pair is resumed; slot-service's {@code pairs} check is DOWN
 * until then.
 */
@Component("brokenXtsHealthIndicator")
final class BrokenXtsHealth implements ReactiveHealthIndicator {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final Mono<Health> health;

  BrokenXtsHealth(ReportRepository reports) {
    // Cache the count of broken xTs, since anyone may call the health endpoint.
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
