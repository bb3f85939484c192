package network.superblock.sequencer.l1;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.l1.SettledHeadReader.Heads;
import network.superblock.sequencer.status.SequencerMonitor;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.OutageLog;
import network.superblock.service.lifecycle.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * Polls L1 on its own thread for the rollup's settled blocks, and checks that the local chain has
 * them. L1 is not a required dependency: nothing else in the sequencer may wait for it.
 */
final class SettlementFollower implements HealthIndicator, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(SettlementFollower.class);

  /** How long the local chain may lack a block settled on L1 before an alert is raised. */
  private static final Duration GRACE = Duration.ofSeconds(30);

  /** Caps the settled heads that are queued for comparison with the execution client's chain. */
  private static final int MOST_UNCONFIRMED = 1_024;

  private final SettledHeadReader reader;
  private final ExecutionClient client;
  private final SequencerMonitor monitor;
  private final InstantSource clock;
  private final OutageLog outage = new OutageLog(log, "settlement on L1 is followed again");
  private final Thread thread;

  /** Blocks settled on L1 but not yet found in the execution client, with the time first seen. */
  private final Map<BlockRef, Instant> unconfirmed = new LinkedHashMap<>();

  private volatile Heads heads = Heads.NONE;
  private volatile Optional<String> fault = Optional.of("the sequencer has not read L1 yet");

  SettlementFollower(
      SettledHeadReader reader,
      ExecutionClient client,
      SequencerMonitor monitor,
      InstantSource clock,
      Duration poll) {
    this.reader = reader;
    this.client = client;
    this.monitor = monitor;
    this.clock = clock;
    this.thread = Thread.ofPlatform().daemon().name("settlement").start(() -> run(poll));
  }

  /** Returns the rollup's settled heads as last read from L1. The local chain may lack them. */
  Heads heads() {
    return heads;
  }

  static boolean holds(ExecutionClient client, BlockRef head) {
    return client.block(head.number()).filter(own -> own.ref().equals(head)).isPresent();
  }

  private void run(Duration poll) {
    try {
      while (true) {
        follow();
        Thread.sleep(poll);
      }
    } catch (InterruptedException _) {
      // The service is shutting down, so stop polling L1.
    }
  }

  private void follow() {
    try {
      var reading = reader.read();
      heads = reading.heads();
      compare(reading.added());
      outage.worked();
    } catch (RuntimeException e) {
      var reason = "settlement on L1 cannot be followed: " + Failures.describe(e);
      fault = Optional.of(reason);
      if (!Thread.currentThread().isInterrupted()) {
        outage.failed(reason);
      }
    }
  }

  /**
   * Alerts if the execution client keeps lacking a rollup block that is settled on L1. The safe and
   * finalized blocks are checked on every poll, so the alert repeats while either is missing.
   */
  private void compare(List<BlockRef> added) {
    var now = clock.instant();
    for (var head : Stream.concat(heads.both().stream(), added.stream()).toList()) {
      if (unconfirmed.size() < MOST_UNCONFIRMED) {
        unconfirmed.putIfAbsent(head, now);
      }
    }
    unconfirmed.keySet().removeIf(head -> holds(client, head));
    var foreign = unconfirmed.keySet().stream().findFirst().map(SequencerAlert.ForeignHead::new);
    fault = foreign.map(SequencerAlert::text);
    var overdue = now.minus(GRACE);
    if (unconfirmed.values().removeIf(since -> !since.isAfter(overdue))) {
      log.error("alarm: {}", foreign.orElseThrow().text());
      monitor.alarmed(foreign.orElseThrow(), now);
    }
  }

  @Override
  public Health health() {
    return fault
        .map(reason -> Health.down().withDetail("reason", reason))
        .orElseGet(Health::up)
        .build();
  }

  @Override
  public void close() {
    Threads.stop(thread);
  }
}
