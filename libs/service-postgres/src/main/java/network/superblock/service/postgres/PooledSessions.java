package network.superblock.service.postgres;

import static java.util.Objects.requireNonNull;

import io.r2dbc.spi.Connection;
import io.r2dbc.spi.Row;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.service.lifecycle.UnavailableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.r2dbc.core.DatabaseClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Keeps silent connections and standbys out of the pool. After a failover the old server sends
 * nothing at all, and the driver has no timeout for that. A limit on each statement would also end
 * those that are only slow. So a connection is checked before it is lent, and if it stays out long,
 * the server is asked whether it still works on it. Safe for many threads.
 */
final class PooledSessions {

  private static final Logger log = LoggerFactory.getLogger(PooledSessions.class);

  /** A busy connection is checked only this often, which saves a round trip for most statements. */
  private static final Duration TRUSTED = Duration.ofSeconds(1);

  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(2);

  /** Neither end lets the other wait this long in the middle of its work. */
  private static final Duration SILENCE = Duration.ofSeconds(10);

  /** With these the server frees the locks and the place of a service that has gone silent. */
  private static final String SETTINGS =
      """
      SET idle_in_transaction_session_timeout = %1$d; SET tcp_user_timeout = %1$d;
      SET tcp_keepalives_idle = 5; SET tcp_keepalives_interval = 5;
      """
          .formatted(SILENCE.toMillis());

  /** Another server may use the same process id, so its start is part of a session's name. */
  private static final String CHECK =
      "SELECT pg_backend_pid() || ' ' || pg_postmaster_start_time(), pg_is_in_recovery()";

  private static final String WORKING =
      """
      SELECT pid || ' ' || pg_postmaster_start_time() FROM pg_stat_activity
      WHERE wait_event IS DISTINCT FROM 'ClientRead' OR state_change > now() - interval '5s'
      """;

  /**
   * A silent session may hold locks, and the server's own timeout does not run inside a statement.
   */
  private static final String TERMINATE =
      "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE pid || ' ' || pg_postmaster_start_time() = $1";

  private record Session(String name, boolean isStandby, long checkedAtNanos) {}

  private record Loan(String session, long sinceNanos) {}

  private final Map<Connection, Session> sessions =
      Collections.synchronizedMap(new WeakHashMap<>());
  private final Map<Connection, Loan> loans = new ConcurrentHashMap<>();

  /** Fails unless the connection leads to a primary that answers. The pool then replaces it. */
  Mono<Void> lend(Connection connection) {
    var known = sessions.get(connection);
    var session =
        known != null && !isOlder(known.checkedAtNanos(), TRUSTED)
            ? Mono.just(known)
            : check(connection, known == null ? SETTINGS + CHECK : CHECK);
    return session
        .doOnNext(it -> loans.put(connection, new Loan(it.name(), System.nanoTime())))
        .then();
  }

  /**
   * Ends a connection's loan. The pool skips this call for a connection that fails its validation,
   * so {@link #closeSilent} forgets that one.
   */
  Mono<Void> takeBack(Connection connection) {
    loans.remove(connection);
    return Mono.empty();
  }

  private Mono<Session> check(Connection connection, String sql) {
    return Flux.from(connection.createStatement(sql).execute())
        .concatMap(result -> result.map((row, _) -> session(row)))
        .single()
        .timeout(CHECK_TIMEOUT)
        .filter(it -> !it.isStandby())
        .switchIfEmpty(Mono.error(() -> new UnavailableException(Postgres.STANDBY)))
        .doOnNext(it -> sessions.put(connection, it))
        .doOnError(_ -> close(connection));
  }

  private static Session session(Row row) {
    return new Session(
        requireNonNull(row.get(0, String.class)),
        Boolean.TRUE.equals(row.get(1)),
        System.nanoTime());
  }

  /**
   * Closes the lent connections that have gone silent, so that their users get an error.
   *
   * @param server opens a new connection for each statement
   */
  Mono<Void> closeSilent(DatabaseClient server) {
    var suspects = new HashMap<>(loans);
    suspects.values().removeIf(loan -> !isOlder(loan.sinceNanos(), SILENCE));
    if (suspects.isEmpty()) {
      return Mono.empty();
    }
    return server
        .sql(WORKING)
        .mapValue(String.class)
        .all()
        .collectList()
        .flatMapIterable(working ->
            suspects.entrySet().stream()
                .filter(it -> !working.contains(it.getValue().session()))
                .toList())
        .concatMap(it -> end(it.getKey(), it.getValue(), server))
        .then();
  }

  private Mono<Void> end(Connection connection, Loan loan, DatabaseClient server) {
    if (!loans.remove(connection, loan)) {
      return Mono.empty();
    }
    log.info("a connection to Postgres is lost, and the pool replaces it");
    close(connection);
    return server.sql(TERMINATE).bind(0, loan.session()).then();
  }

  /**
   * Closes a connection without waiting. The driver fails the open statements at once. Its farewell
   * to the server may never end.
   */
  private static void close(Connection connection) {
    Mono.from(connection.close()).onErrorComplete().subscribe();
  }

  private static boolean isOlder(long nanos, Duration age) {
    return System.nanoTime() - nanos > age.toNanos();
  }
}
