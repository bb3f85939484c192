package network.superblock.superblock;

import java.util.List;
import network.superblock.service.lifecycle.BackOff;
import network.superblock.service.lifecycle.DependencyMonitor;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.Outage;
import network.superblock.service.lifecycle.OutageLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.health.contributor.Status;

/**
 * Retries a call during an outage. Logs a warning only for outages that no {@link
 * DependencyMonitor} has reported, such as a locked signer. Confined to one thread.
 */
final class OutageRetry {

  private static final Logger log = LoggerFactory.getLogger(OutageRetry.class);

  // Warn of an outage only after this many failed calls (at least ten seconds), so that the failing
  // dependency's health monitor can log it first.
  private static final int FAILURES_BEFORE_WARNING = 7;

  interface Call {
    void run() throws InterruptedException;
  }

  private final String name;
  private final List<DependencyMonitor> monitors;
  private final OutageLog outage;
  private boolean failing;
  private int unexplainedFailures;

  OutageRetry(String name, List<DependencyMonitor> monitors) {
    this.name = name;
    this.monitors = monitors;
    this.outage = new OutageLog(log, name + " works again");
  }

  /** Retries the call until it succeeds. Rethrows any failure that is not an outage. */
  void run(Call call) throws InterruptedException {
    BackOff.DEFAULT.retry(
        name,
        Outage::is,
        this::report,
        () -> {
          call.run();
          return true;
        });
    failing = false;
    unexplainedFailures = 0;
    outage.worked();
  }

  private void report(Throwable failure) {
    if (!failing) {
      log.info("{} will try again: {}", name, Failures.describe(failure));
    }
    failing = true;

    // Do not warn of an outage that a dependency's health monitor has already logged.
    if (monitors.stream().anyMatch(monitor -> !monitor.health().getStatus().equals(Status.UP))) {
      unexplainedFailures = 0;
    } else if (++unexplainedFailures >= FAILURES_BEFORE_WARNING) {
      outage.failed(name + " keeps failing: " + Failures.describe(failure));
    }
  }
}
