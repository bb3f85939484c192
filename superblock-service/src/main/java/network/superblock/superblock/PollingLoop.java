package network.superblock.superblock;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import network.superblock.service.lifecycle.BackOff;
import network.superblock.service.lifecycle.DependencyMonitor;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.Outage;
import network.superblock.service.lifecycle.OutageLog;
import network.superblock.service.lifecycle.ServiceStop;
import network.superblock.service.lifecycle.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.health.contributor.Status;

/**
 * Repeats a task on its own thread, at an interval and whenever it is woken. After an outage it
 * backs off. Any other failure stops the service.
 */
final class PollingLoop {

  private static final Logger log = LoggerFactory.getLogger(PollingLoop.class);
  // This many failures take at least ten seconds, so a DependencyMonitor notices an outage first.
  private static final int FAILURES_BEFORE_WARNING = 7;

  interface Task {
    void run() throws InterruptedException;
  }

  private final String name;
  private final List<DependencyMonitor> monitors;
  private final Semaphore wakeUps = new Semaphore(0);
  private final OutageLog outage;
  private final Thread thread;
  private volatile boolean closed;
  private boolean failing;
  private int unexplainedFailures;

  PollingLoop(
      String name,
      Duration interval,
      Task task,
      List<DependencyMonitor> monitors,
      ServiceStop serviceStop) {
    this.name = name;
    this.monitors = monitors;
    this.outage = new OutageLog(log, name + " works again");
    this.thread =
        Thread.ofPlatform().daemon().name(name).start(() -> run(interval, task, serviceStop));
  }

  void wake() {
    wakeUps.release();
  }

  void close() {
    closed = true;
    Threads.stop(thread);
  }

  private void run(Duration interval, Task task, ServiceStop serviceStop) {
    try {
      while (!closed) {
        BackOff.DEFAULT.retry(
            name, e -> !closed && Outage.is(e), this::report, () -> attempt(task));
        var _ = wakeUps.tryAcquire(interval.toNanos(), TimeUnit.NANOSECONDS);
      }
    } catch (InterruptedException | RuntimeException | Error e) {
      if (!closed) {
        serviceStop.because(name + " failed", e);
      }
    }
  }

  private boolean attempt(Task task) throws InterruptedException {
    wakeUps.drainPermits();
    task.run();
    failing = false;
    unexplainedFailures = 0;
    outage.worked();
    return true;
  }

  private void report(Throwable failure) {
    if (!failing) {
      log.info("{} will try again: {}", name, Failures.describe(failure));
    }
    failing = true;
    // A DependencyMonitor that is down has logged the outage already, so do not warn again.
    if (monitors.stream().anyMatch(monitor -> !monitor.health().getStatus().equals(Status.UP))) {
      unexplainedFailures = 0;
    } else if (++unexplainedFailures >= FAILURES_BEFORE_WARNING) {
      outage.failed(name + " keeps failing: " + Failures.describe(failure));
    }
  }
}
