package network.superblock.runtime.postgres;

import io.r2dbc.spi.ConnectionFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import network.superblock.runtime.lifecycle.Activity;
import network.superblock.runtime.lifecycle.BackOff;
import network.superblock.runtime.lifecycle.Outage;
import network.superblock.runtime.lifecycle.Reason;
import network.superblock.runtime.lifecycle.ServiceStop;
import network.superblock.runtime.lifecycle.Threads;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replica of a service whose work only one of them does at a time: it holds a session, hears
 * there what others wrote, and leads while the session has the lock. Whoever loses the session
 * leads no more; should it still believe so, the store's epoch refuses what it writes.
 */
public final class Replica implements Activity {

  private static final Logger log = LoggerFactory.getLogger(Replica.class);
  private static final long BETWEEN_LOOKS_MILLIS = 500;
  private static final int LOOKS_BETWEEN_REPORTS = 10;
  // No xT is decided until a replica leads, so it must notice soon that Postgres is back.
  private static final BackOff BACK_OFF =
      new BackOff(Duration.ofMillis(100), Duration.ofSeconds(1));

  private final ConnectionFactory connections;
  private final Supplier<? extends Lead> leads;
  private final Observer observer;
  private final ServiceStop serviceStop;
  private volatile @Nullable Thread thread;
  private volatile @Nullable Lead leading;
  // In a row; of its thread alone.
  private int failures;

  /** The work of the one that leads, from the takeover until it is closed or cannot go on. */
  public interface Lead extends AutoCloseable {

    /** Why it cannot go on; empty while it does. */
    Optional<Throwable> failure();

    /** Somebody wrote to the store. */
    void storeChanged();

    @Override
    void close();
  }

  /** Is told how the replica stands. */
  public interface Observer {

    /** Somebody wrote to the store. */
    void storeChanged();

    void leads(boolean now);

    /** Called every few seconds while Postgres answers. */
    default void stillThere() {}
  }

  /**
   * A replica that leads as soon as nobody else does.
   *
   * @param leads takes over and begins to work
   */
  public Replica(
      ConnectionFactory connections,
      Supplier<? extends Lead> leads,
      Observer observer,
      ServiceStop serviceStop) {
    this.connections = connections;
    this.leads = leads;
    this.observer = observer;
    this.serviceStop = serviceStop;
  }

  @Override
  public void start() {
    var starting = Thread.ofPlatform().daemon().name("replica").unstarted(this::run);
    // Before it runs: it ends as soon as it finds that nobody wants it.
    thread = starting;
    starting.start();
  }

  @Override
  public void stop() {
    var running = thread;
    thread = null;
    if (running == null) return;
    Threads.stop(running);
  }

  private void run() {
    while (isWanted()) {
      try (var session = ReplicaSession.open(connections, this::heard)) {
        // What was told while nobody listened.
        heard();
        stay(session);
      } catch (InterruptedException _) {
        return;
      } catch (RuntimeException e) {
        if (!isWanted()) return;
        if (!isPassing(e)) {
          serviceStop.because("The replica cannot go on", e);
          return;
        }
        if (failures++ == 0)
          log.warn("this replica cannot work and will try again: {}", Reason.of(e));
      }
      if (!paused()) return;
    }
  }

  private void stay(ReplicaSession session) throws InterruptedException {
    try {
      for (var looks = 0; ; looks++) {
        look(session);
        // A lead that cannot write has ended by the second look.
        if (looks == 1) goesOn();
        if (looks % LOOKS_BETWEEN_REPORTS == 0) observer.stillThere();
        Thread.sleep(BETWEEN_LOOKS_MILLIS);
      }
    } finally {
      endLead();
    }
  }

  private void goesOn() {
    if (failures > 0) log.info("goes on");
    failures = 0;
  }

  private void look(ReplicaSession session) {
    var leads = leading;
    if (leads == null) {
      if (session.tryLead()) beginLead();
      return;
    }
    session.ping();
    leads.failure().ifPresent(Replica::rethrow);
  }

  private void beginLead() {
    leading = leads.get();
    observer.leads(true);
  }

  private void endLead() {
    var leads = leading;
    leading = null;
    observer.leads(false);
    if (leads == null) return;
    // It may take a while, and must not be cut short by what ended it.
    var interrupted = Thread.interrupted();
    leads.close();
    if (interrupted) Thread.currentThread().interrupt();
  }

  private void heard() {
    observer.storeChanged();
    var leads = leading;
    if (leads != null) leads.storeChanged();
  }

  private boolean isWanted() {
    return thread != null;
  }

  private static boolean isPassing(RuntimeException failure) {
    return failure instanceof DeposedException || Outage.is(failure);
  }

  private static void rethrow(Throwable failure) {
    switch (failure) {
      case RuntimeException e -> throw e;
      case Error e -> throw e;
      default -> throw new IllegalStateException("the leader has stopped", failure);
    }
  }

  private boolean paused() {
    try {
      Thread.sleep(BACK_OFF.after(Math.max(1, failures)));
      return true;
    } catch (InterruptedException _) {
      return false;
    }
  }
}
