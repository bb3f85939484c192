package network.superblock.sequencer.status;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import network.superblock.api.sequencer.SequencerReport;
import network.superblock.service.kafka.Registration;
import network.superblock.service.lifecycle.DependencyMonitor;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/**
 * Reports whether the rollup makes blocks, the network accepts them, and the sequencer takes xTs.
 * Liveness and readiness do not depend on it: a restart would fix nothing, and wallets must still
 * be served.
 */
@Component("blocksHealthIndicator")
final class BlocksHealth implements HealthIndicator {

  /** The health check tolerates a block that is this late, or waits this long for its verdict. */
  private static final Duration TOLERATED = Duration.ofSeconds(10);

  private final SequencerMonitor monitor;

  private final Registration registration;
  private final DependencyMonitor dataDir;
  private final InstantSource clock;

  BlocksHealth(
      SequencerMonitor monitor,
      Registration registration,
      @Qualifier("dataDirHealthIndicator") DependencyMonitor dataDir,
      InstantSource clock) {
    this.monitor = monitor;
    this.dataDir = dataDir;
    this.registration = registration;
    this.clock = clock;
  }

  @Override
  public Health health() {
    var report = monitor.report();
    var age = report.headAt().map(at -> Duration.between(at, clock.instant()));
    var health = Health.up();
    age.ifPresent(it -> health.withDetail("lastBlockAgeSeconds", Math.max(0, it.toSeconds())));
    monitor.forkWarning().ifPresent(it -> health.withDetail("forkWarning", it));
    Optional.of(monitor.versionWarnings())
        .filter(it -> !it.isEmpty())
        .ifPresent(it -> health.withDetail("versionWarnings", it));
    var standstill = standstill(report, age);
    var trouble = standstill;
    if (monitor.isDisabled()) {
      report.outOfSync().ifPresent(why -> health.withDetail("outOfSync", why));
    } else {
      trouble =
          dataDir
              .fault()
              .or(() -> standstill)
              .or(() -> ofLeader(unaccepted(report)))
              .or(monitor::gasLimitObjection)
              .or(registration::fault)
              .or(() ->
                  ofLeader(report.outOfSync().map(why -> "the sequencer takes no xT: " + why)));
    }
    trouble.ifPresent(reason -> health.down().withDetail("reason", reason));
    return health.build();
  }

  /** Suppresses a health problem on an op-conductor follower, which sends no blocks or votes. */
  private Optional<String> ofLeader(Optional<String> trouble) {
    return trouble.filter(_ -> !monitor.isFollowing());
  }

  private Optional<String> standstill(SequencerReport report, Optional<Duration> age) {
    if (age.isEmpty()) {
      return Optional.of("the rollup makes no blocks yet: " + report.outOfSync().orElse(""));
    }
    if (age.get().compareTo(TOLERATED.plusSeconds(report.blockTime())) > 0) {
      var why =
          report
              .outOfSync()
              .filter(_ -> monitor.holdsBlock())
              .orElse("look at its execution client and at the alarms");
      return Optional.of(
          "the rollup's last block is %d s old: %s".formatted(age.get().toSeconds(), why));
    }
    return Optional.empty();
  }

  private static Optional<String> unaccepted(SequencerReport report) {
    var blockTime = Duration.ofSeconds(report.blockTime());
    if (report.rejection().isPresent()) {
      return Optional.of(
          "the block store rejects %s; see docs/operators/alerts.md, \"A rejected block\""
              .formatted(report.rejection().get()));
    }
    var waiting = report.blocksWithheld() + report.blocksWithoutVerdict();
    if (blockTime.multipliedBy(waiting - 1).compareTo(TOLERATED) > 0) {
      return Optional.of(
          "the rollup's last %d blocks are not accepted: %s"
              .formatted(
                  waiting,
                  report
                      .outOfSync()
                      .orElse(
                          "see why in the health of block-store-service, which needs Postgres, Kafka and the verifying client")));
    }
    return Optional.empty();
  }
}
