package network.superblock.superblock.metrics;

import network.superblock.superblock.PublishingStatus;
import network.superblock.superblock.PublishingStatus.Behind;
import network.superblock.superblock.PublishingStatus.Halted;
import network.superblock.superblock.PublishingStatus.Held;
import network.superblock.superblock.PublishingStatus.Starting;
import network.superblock.superblock.PublishingStatus.Stuck;
import network.superblock.superblock.PublishingStatus.Unavailable;
import network.superblock.superblock.PublishingStatus.Working;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/**
 * Reports the health of publishing. Readiness does not depend on it, because the service can serve
 * stored superblocks without L1.
 */
@Component("l1SubmissionHealthIndicator")
public final class PublishingHealth implements HealthIndicator {

  private volatile PublishingStatus status = new Starting();

  public void status(PublishingStatus now) {
    status = now;
  }

  public PublishingStatus status() {
    return status;
  }

  @Override
  public Health health() {
    return switch (status) {
      case Starting _ -> Health.unknown().withDetail("reason", "starting").build();
      case Working(var published, var missing) ->
          Health.up()
              .withDetail("published", published.value())
              .withDetail("missing", missing)
              .build();
      case Held(var rollBack) ->
          Health.up()
              .withDetail("reason", "rollback " + rollBack + " is not final: nothing is published")
              .build();
      case Behind(var unknown) ->
          Health.outOfService()
              .withDetail("reason", "L1 is ahead: superblock " + unknown + " is unknown")
              .build();
      case Stuck(var next, var reason) ->
          Health.down().withDetail("superblock", next.value()).withDetail("reason", reason).build();
      case Halted(var at, var lastValid, var reason) ->
          Health.down()
              .withDetail("superblock", at.value())
              .withDetail("lastValid", lastValid.value())
              .withDetail("reason", reason)
              .build();
      case Unavailable(var reason) -> Health.down().withDetail("reason", reason).build();
    };
  }
}
