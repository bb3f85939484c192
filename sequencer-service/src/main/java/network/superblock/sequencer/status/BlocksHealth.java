package network.superblock.sequencer.status;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import network.superblock.api.sequencer.SequencerReport;
import network.superblock.sequencer.building.BlockBuilder;
import network.superblock.service.kafka.Registration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/**
 * Reports whether the rollup makes blocks and the network accepts them. Liveness and readiness do
 * not depend on it: a restart would mend nothing, and wallets must still be served.
 */
@Component("blocksHealthIndicator")
final class BlocksHealth implements HealthIndicator {

  /** A block may be this late, or wait this long for its verdict. */
  private static final Duration TOLERATED = Duration.ofSeconds(10);

  private final SequencerMonitor monitor;
  private final BlockBuilder builder;
  private final Registration registration;
  private final InstantSource clock;

  BlocksHealth(
      SequencerMonitor monitor,
      BlockBuilder builder,
      Registration registration,
      InstantSource clock) {
    this.monitor = monitor;
    this.builder = builder;
    this.registration = registration;
    this.clock = clock;
  }

  @Override
  public Health health() {
    if (monitor.isResting()) {
      return Health.up().build();
    }
    return trouble(monitor.report())
        .or(builder::objection)
        .or(registration::fault)
        .map(reason -> Health.down().withDetail("reason", reason))
        .orElseGet(Health::up)
        .build();
  }

  private Optional<String> trouble(SequencerReport report) {
    if (report.headAt().isEmpty()) {
      return Optional.of("the rollup makes no blocks yet: " + report.outOfStep().orElse(""));
    }
    var blockTime = Duration.ofSeconds(report.blockTime());
    var age = Duration.between(report.headAt().get(), clock.instant());
    if (age.compareTo(blockTime.plus(TOLERATED)) > 0) {
      return Optional.of(
          "the rollup's last block is %d s old: look at its execution client and at the alarms"
              .formatted(age.toSeconds()));
    }
    if (report.rejection().isPresent()) {
      return Optional.of(
          "the block store rejects %s; see docs/operators/alerts.md, \"A rejected block\""
              .formatted(report.rejection().get()));
    }
    var waiting = report.blocksKeptBack() + report.blocksWithoutVerdict();
    if (blockTime.multipliedBy(waiting - 1).compareTo(TOLERATED) > 0) {
      return Optional.of(
          "the rollup's last %d blocks are not accepted: %s"
              .formatted(
                  waiting,
                  report
                      .outOfStep()
                      .orElse("look at Kafka, block-store-service and the verifying client")));
    }
    return Optional.empty();
  }
}
