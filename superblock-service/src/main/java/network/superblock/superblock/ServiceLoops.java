package network.superblock.superblock;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.superblock.clients.l1.L1Properties;
import network.superblock.service.http.NewEventSignal;
import network.superblock.service.lifecycle.DependencyMonitor;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.Outage;
import network.superblock.service.lifecycle.ServiceStop;
import network.superblock.service.lifecycle.ServiceTask;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.superblock.postgres.SettlementStore;
import network.superblock.superblock.postgres.WriterFence;
import org.springframework.stereotype.Component;

/**
 * Starts and stops the service's four threads. They read the slots, settle on L1, announce the
 * results and delete old rows. They share their data through Postgres.
 */
@Component
final class ServiceLoops implements ServiceTask {

  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final WriterFence fence;
  private final SlotFollower follower;
  private final SettlementStore store;
  private final SettlementDriver driver;
  private final Announcer announcer;
  private final PublishingProperties publishing;
  private final long deployedAt;
  private final NewEventSignal news;
  private final List<DependencyMonitor> monitors;
  private final ServiceStop serviceStop;
  private final List<Runnable> closers = new ArrayList<>();
  private volatile boolean caughtUp;

  ServiceLoops(
      WriterFence fence,
      SlotFollower follower,
      SettlementStore store,
      SettlementDriver driver,
      Announcer announcer,
      PublishingProperties publishing,
      L1Properties l1,
      NewEventSignal news,
      List<DependencyMonitor> monitors,
      ServiceStop serviceStop) {
    this.fence = fence;
    this.follower = follower;
    this.store = store;
    this.driver = driver;
    this.announcer = announcer;
    this.publishing = publishing;
    this.deployedAt = l1.deployedAt();
    this.news = news;
    this.monitors = monitors;
    this.serviceStop = serviceStop;
  }

  @Override
  public synchronized void start() {
    try {
      var from = requireNonNull(fence.claim().block());
      store.open(deployedAt).block();
      var announcing = loop("announcer", MINUTE, announcer::tell);
      fence.afterEachWrite(() -> {
        news.tell();
        announcing.wake();
      });
      loop("pruning", MINUTE, () -> store.prune(publishing.retention()).block());
      var settling = loop("settlement", publishing.poll(), this::settle);
      var slots =
          follower.start(
              from,
              () -> {
                driver.superblockStored();
                settling.wake();
              });
      closers.add(slots::close);
      slots.caughtUp().thenRun(() -> caughtUp = true).thenRun(settling::wake);
    } catch (RuntimeException e) {
      stop();
      throw Outage.is(e) ? new UnavailableException("not ready to start", e) : e;
    }
  }

  @Override
  public synchronized void stop() {
    closers.reversed().forEach(Runnable::run);
    closers.clear();
  }

  private void settle() {
    try {
      // L1 must be compared with the whole log.
      if (caughtUp) {
        driver.look();
      }
    } catch (RuntimeException e) {
      driver.away(Failures.describe(e));
      throw e;
    }
  }

  private PollingLoop loop(String name, Duration interval, PollingLoop.Task task) {
    var loop = new PollingLoop(name, interval, task, monitors, serviceStop);
    closers.add(loop::close);
    return loop;
  }
}
