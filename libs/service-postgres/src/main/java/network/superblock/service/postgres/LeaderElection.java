package network.superblock.service.postgres;

import static java.util.Objects.requireNonNull;

import io.r2dbc.pool.ConnectionPool;
import io.r2dbc.postgresql.api.PostgresqlConnection;
import io.r2dbc.spi.ConnectionFactory;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import network.superblock.service.http.NewEventSignal;
import network.superblock.service.inbox.Inboxes;
import network.superblock.service.lifecycle.BackOff;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.Outage;
import network.superblock.service.lifecycle.OutageLog;
import network.superblock.service.lifecycle.ServiceStop;
import network.superblock.service.lifecycle.ServiceTask;
import network.superblock.service.lifecycle.Threads;
import network.superblock.service.lifecycle.UnavailableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;

/**
 * Elects a service's leader: runs its {@link LeaderLoop} while this replica's Postgres session
 * holds an advisory lock. If the replica hangs, Postgres ends the session and frees the lock, and
 * {@link TopicPositions} rejects the old leader's writes once another replica takes over.
 *
 * <p>The same session receives Postgres notifications on the channel {@code <schema>_news}. Those
 * without a payload wake the server-sent event streams. Those with one go to the leader's loop.
 */
public final class LeaderElection implements ServiceTask {

  private static final Logger log = LoggerFactory.getLogger(LeaderElection.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  // How often a follower tries to take the leader lock. The interval is short, because no xT is
  // decided while the service has no leader.
  private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(500);
  private static final Duration BETWEEN_PINGS = Duration.ofSeconds(3);

  /**
   * How long a starting leader waits to catch up with Kafka before it serves its API. The wait is
   * limited, so that an operator can use the API to repair a stuck service.
   */
  private static final Duration LONGEST_START = Duration.ofSeconds(15);

  private static final String LISTEN =
      """
      SET idle_session_timeout = '10s';
      DO $$ BEGIN EXECUTE format('LISTEN %I', current_schema() || '_news'); END $$
      """;
  private static final String TRY_LOCK =
      "SELECT pg_try_advisory_lock(hashtextextended(current_schema(), 0))";

  private final ConnectionFactory connections;
  private final ObjectProvider<LeaderLoop<?>> loops;
  private final NewEventSignal newEvents;
  private final InstantSource clock;
  private final Inboxes inboxes;
  private final ServiceStop serviceStop;
  private final OutageLog outage = new OutageLog(log, "this replica works again");
  private final CountDownLatch ready = new CountDownLatch(1);
  private volatile @Nullable Thread thread;
  private volatile @Nullable LeaderLoop<?> leader;

  LeaderElection(
      ConnectionFactory connections,
      ObjectProvider<LeaderLoop<?>> loops,
      NewEventSignal newEvents,
      InstantSource clock,
      Inboxes inboxes,
      ServiceStop serviceStop) {
    this.connections = connections instanceof ConnectionPool pool ? pool.unwrap() : connections;
    this.loops = loops;
    this.newEvents = newEvents;
    this.clock = clock;
    this.inboxes = inboxes;
    this.serviceStop = serviceStop;
  }

  public boolean isLeader() {
    return leader != null;
  }

  /**
   * Blocks until this replica is a follower or a caught-up leader. This delays readiness, because a
   * new process needs seconds to work through the backlog from its downtime.
   */
  @Override
  public void start() throws InterruptedException {
    var starting = Thread.ofPlatform().daemon().name("leader-election").unstarted(this::run);
    thread = starting;
    starting.start();
    if (!ready.await(LONGEST_START.toMillis(), TimeUnit.MILLISECONDS)) {
      log.warn("this replica serves its API, but has not caught up yet");
    }
  }

  @Override
  public void stop() {
    var running = thread;
    thread = null;
    if (running != null) {
      Threads.stop(running);
    }
  }

  private void run() {
    try {
      new BackOff(BETWEEN_ATTEMPTS, BETWEEN_ATTEMPTS)
          .retry("leader-election", this::isTemporary, this::report, this::holdSession);
    } catch (InterruptedException | RuntimeException | Error e) {
      if (thread != null) {
        serviceStop.because("The replica cannot go on", e);
      }
    }
  }

  private boolean isTemporary(Throwable failure) {
    return thread != null && (failure instanceof DeposedException || Outage.is(failure));
  }

  private void report(Throwable failure) {
    outage.failed("this replica cannot work and will try again: " + Failures.describe(failure));
  }

  /** Waits for the Postgres leader lock, and leads until a failure, which it rethrows. */
  private Void holdSession() throws InterruptedException {
    try (var session = new LockSession()) {
      session.listen();
      while (!session.query(TRY_LOCK)) {
        outage.worked();
        ready.countDown();
        Thread.sleep(BETWEEN_ATTEMPTS);
      }
      throw Exceptions.propagate(lead(session));
    }
  }

  private Throwable lead(LockSession session) throws InterruptedException {
    var loop = loops.getObject();
    loop.start(clock, inboxes);
    leader = loop;
    try {
      loop.inbox().ended().thenAccept(failure -> failure.ifPresent(session.failures::add));
      loop.open();
      log.info("this replica leads");
      loop.caughtUp().thenRun(ready::countDown);
      while (true) {
        var failure = session.failures.poll(BETWEEN_PINGS.toMillis(), TimeUnit.MILLISECONDS);
        if (failure != null) {
          return failure;
        }
        session.query("SELECT true");
        outage.worked();
      }
    } finally {
      leader = null;
      // Clear the interrupt flag, which would otherwise cut short the closing of the Kafka readers.
      var _ = Thread.interrupted();
      loop.close();
      log.info("this replica no longer leads");
    }
  }

  private void notified(@Nullable String payload) {
    var loop = leader;
    if (payload == null || payload.isEmpty()) {
      storeChanged();
    } else if (loop != null) {
      loop.notified(payload);
    }
  }

  private void storeChanged() {
    newEvents.signal();
    var loop = leader;
    if (loop != null) {
      loop.storeChanged();
    }
  }

  /** An unpooled connection, because Postgres ties advisory locks and LISTEN to a session. */
  private final class LockSession implements AutoCloseable {

    final BlockingQueue<Throwable> failures = new LinkedBlockingQueue<>();
    private final PostgresqlConnection connection =
        (PostgresqlConnection) await(Mono.from(connections.create()));

    void listen() {
      connection
          .getNotifications()
          .subscribe(it -> notified(it.getParameter()), failure -> failures.add(lost(failure)));
      query(LISTEN);
      storeChanged();
    }

    boolean query(String sql) {
      var results = connection.createStatement(sql).execute();
      return await(
          results
              .flatMap(result -> result.map(row -> Boolean.TRUE.equals(row.get(0))))
              .last(false));
    }

    @Override
    public void close() {
      connection.close().timeout(TIMEOUT).onErrorComplete().subscribe();
    }

    private static <T> T await(Mono<T> call) {
      return requireNonNull(call.timeout(TIMEOUT).onErrorMap(LockSession::lost).block());
    }

    private static UnavailableException lost(Throwable cause) {
      return new UnavailableException("there is no session with Postgres", cause);
    }
  }
}
