package network.superblock.service.postgres;

import io.r2dbc.pool.ConnectionPool;
import io.r2dbc.pool.ConnectionPoolConfiguration;
import io.r2dbc.postgresql.api.PostgresqlConnection;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactoryOptions;
import io.r2dbc.spi.R2dbcException;
import io.r2dbc.spi.R2dbcTimeoutException;
import io.r2dbc.spi.ValidationDepth;
import io.r2dbc.spi.Wrapped;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import network.superblock.service.http.ReadQueue;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.ContextView;
import reactor.util.retry.Retry;

/**
 * The connections of public reads, which therefore never take one from a service's own work. Their
 * statements have a timeout, and are cancelled when the reader leaves. {@link ReadPoolFilter} sends
 * every GET request of the API here. Thread-safe.
 */
public final class ReadPool {

  static final int SIZE = ReadQueue.CONCURRENCY;
  private static final Duration STATEMENT_TIMEOUT = Duration.ofSeconds(3);

  private static final Duration ACQUIRE_TIMEOUT = Duration.ofSeconds(4);

  /** Skips the connections that have died while idle, which no health probe finds in this pool. */
  private static final Retry NEXT_CONNECTION =
      Retry.max(SIZE)
          .filter(failure -> !(failure instanceof R2dbcTimeoutException))
          .onRetryExhaustedThrow((_, last) -> last.failure());

  /** How long a statement may outlive its reader. A cancel request costs Postgres a new process. */
  private static final Duration GRACE = Duration.ofMillis(50);

  private static final ScopedValue<Reader> BLOCKED_READER = ScopedValue.newInstance();

  private static final String QUERY_CANCELED = "57014";

  private static final Logger log = LoggerFactory.getLogger(ReadPool.class);

  static {
    // Spring reads the result of a cancelled statement without an error handler. Reactor would log
    // a stack trace each time, so any caller could fill the log by disconnecting.
    Hooks.onErrorDropped(failure -> {
      if (!(failure.getCause() instanceof R2dbcException cause
          && QUERY_CANCELED.equals(cause.getSqlState()))) {
        log.error("A failure had no subscriber to handle it", failure);
      }
    });
  }

  /** The subscriber of a public read. */
  private static final class Reader {
    volatile boolean hasLeft;
  }

  /**
   * A reader's use of a connection.
   *
   * @param delivered completes when the call that gives the reader the connection has returned
   */
  private record Loan(Reader reader, CompletableFuture<Boolean> delivered) {}

  private final Map<Connection, Loan> loans = Collections.synchronizedMap(new WeakHashMap<>());
  private final PooledSessions sessions;
  private final ConnectionPool pool;

  ReadPool(ConnectionFactoryOptions server, PooledSessions sessions) {
    this.sessions = sessions;
    var options =
        server.mutate().option(ConnectionFactoryOptions.STATEMENT_TIMEOUT, STATEMENT_TIMEOUT);
    this.pool =
        new ConnectionPool(
            ConnectionPoolConfiguration.builder(PrimaryConnections.to(options.build()))
                .initialSize(1)
                .maxSize(SIZE)
                .acquireRetry(0)
                .maxAcquireTime(ACQUIRE_TIMEOUT)
                .maxCreateConnectionTime(ACQUIRE_TIMEOUT)
                .postAllocate(sessions::lend)
                .preRelease(this::takeBack)
                .build());
  }

  /** Runs the queries of {@code read} in the read pool. */
  public static <T> Flux<T> run(Publisher<T> read) {
    return Flux.defer(() -> {
      var reader = new Reader();
      return Flux.from(read)
          .doOnCancel(() -> reader.hasLeft = true)
          // Leaving interrupts a blocking read, which is not a fault of the service.
          .onErrorResume(_ -> reader.hasLeft, _ -> Mono.never())
          .contextWrite(context -> context.put(Reader.class, reader));
    });
  }

  /** Calls code that blocks on its queries off the event loop, and runs those in the read pool. */
  public static <T> Mono<T> runBlocking(Callable<T> read) {
    var call =
        Mono.deferContextual(context ->
            Mono.fromCallable(() ->
                    ScopedValue.where(BLOCKED_READER, context.get(Reader.class)).call(read::call))
                .subscribeOn(Schedulers.boundedElastic()));
    return run(call).singleOrEmpty();
  }

  /** Returns a connection for a subscriber with this context, if it is a public read. */
  Optional<Mono<Connection>> connectionFor(ContextView context) {
    var reader =
        BLOCKED_READER.isBound()
            ? Optional.of(BLOCKED_READER.get())
            : context.<Reader>getOrEmpty(Reader.class);
    return reader.map(it -> Mono.defer(() -> lendTo(it)));
  }

  /**
   * Acquires a connection, and gives it to the reader or, if that has cancelled, back to the pool.
   */
  private Mono<Connection> lendTo(Reader reader) {
    // The cache keeps a cancellation from the pool, which would release the connection even if the
    // reader has just received it.
    var acquired = pool.create().retryWhen(NEXT_CONNECTION).cache();
    var isClaimed = new AtomicBoolean();
    var loan = new Loan(reader, new CompletableFuture<>());
    return acquired
        .filter(_ -> !isClaimed.getAndSet(true))
        .doOnNext(pooled -> loans.put((Connection) ((Wrapped<?>) pooled).unwrap(), loan))
        .doAfterTerminate(() -> loan.delivered().complete(true))
        .doOnCancel(() -> {
          if (!isClaimed.getAndSet(true)) {
            acquired.onErrorComplete().subscribe(PooledSessions::close);
          }
        });
  }

  /** Keeps a connection out of the pool until the statement of a reader that has left is over. */
  private Mono<Void> takeBack(Connection connection) {
    var loan = loans.remove(connection);
    // A reader that leaves while it receives the connection releases it first, and then still sends
    // its statement. The ping must not overtake that statement.
    var idle =
        loan != null && loan.reader().hasLeft
            ? Mono.fromFuture(loan.delivered()).flatMap(_ -> stopStatement(connection))
            : Mono.<Void>empty();
    return idle.then(Mono.defer(() -> sessions.takeBack(connection)));
  }

  /**
   * Sends cancel requests until Postgres responds to a ping, which queues behind the statement. One
   * request is not enough, because Postgres ignores it if the statement has not arrived yet.
   */
  private static Mono<Void> stopStatement(Connection connection) {
    var ping = Mono.from(connection.validate(ValidationDepth.REMOTE)).toFuture();
    var cancel = ((PostgresqlConnection) connection).cancelRequest();
    return Mono.fromFuture(ping, /* suppressCancel= */ true)
        .timeout(GRACE)
        .onErrorResume(TimeoutException.class, _ -> cancel.then(Mono.empty()))
        .repeatWhenEmpty(attempts -> attempts)
        .timeout(STATEMENT_TIMEOUT)
        .onErrorResume(_ -> Mono.fromRunnable(() -> PooledSessions.close(connection)))
        .then();
  }

  void dispose() {
    pool.dispose();
  }
}
