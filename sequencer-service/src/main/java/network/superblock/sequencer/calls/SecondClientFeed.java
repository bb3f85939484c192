package network.superblock.sequencer.calls;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.OutageLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * Syncs the secondary execution client in the background, and reports its health. It is not a
 * required {@code Dependency}: the sequencer starts and produces blocks without it.
 */
public final class SecondClientFeed implements HealthIndicator, AutoCloseable {

  private final SecondClient client;
  private final OutageLog outage =
      new OutageLog(LoggerFactory.getLogger(SecondClientFeed.class), "the second client is back");
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("second-client").factory());
  private volatile @Nullable String fault = "it is catching up";

  /** Starts copying new blocks to the secondary execution client, polling at {@code interval}. */
  public SecondClientFeed(SecondClient client, Duration interval) {
    this.client = client;
    var _ =
        thread.scheduleWithFixedDelay(this::feed, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void feed() {
    try {
      client.catchUp();
      outage.worked();
      fault = null;
    } catch (RuntimeException e) {
      fault = Failures.describe(e);
      outage.failed("the second client cannot be used: " + Failures.describe(e));
    }
  }

  @Override
  public Health health() {
    var reason = fault;
    return (reason == null ? Health.up() : Health.down().withDetail("reason", reason)).build();
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
