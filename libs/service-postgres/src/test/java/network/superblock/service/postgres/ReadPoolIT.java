package network.superblock.service.postgres;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.Result;
import io.r2dbc.spi.Wrapped;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import network.superblock.service.lifecycle.DependencyMonitor;
import network.superblock.testkit.RawHttp;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.SharedPostgres;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Public reads that never finish neither take a service's connections nor outlive their caller. */
@Timeout(120)
@Tag("acceptance")
class ReadPoolIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String SLEEP = "SELECT pg_sleep(600)";

  /** Lifts the timeout in a statement of its own, so that only a cancel request ends the next. */
  private static final String ENDLESS = "SET LOCAL statement_timeout = 0; " + SLEEP;

  private static final String SLEEPING =
      "FROM pg_stat_activity WHERE wait_event = 'PgSleep' AND datname = current_database()";

  private static final AtomicInteger CALLERS = new AtomicInteger();

  private static ConfigurableApplicationContext service;

  @BeforeAll
  static void start() {
    var database = SharedPostgres.databaseOf(ReadPoolIT.class);
    service =
        RepositoriesIT.start(
            Map.of(
                PostgresSettings.URL,
                database.url(),
                "superblock.security.limit.trusted-proxies",
                "1"),
            context -> context.registerBean(RouterFunction.class, ReadPoolIT::routes));
    service.getBean(DependencyMonitor.class).opened().toCompletableFuture().join();
  }

  private static RouterFunction<ServerResponse> routes() {
    var ok = ServerResponse.ok().build();
    return RouterFunctions.route()
        .GET("/api/v1/quick", _ -> sql("SELECT 1").then(ok))
        .GET("/api/v1/slow", _ -> sql(SLEEP).then(ok))
        .GET("/api/v1/endless", _ -> sql(ENDLESS).then(ok))
        .GET("/api/v1/blocking", _ -> ReadPool.runBlocking(sql(ENDLESS)::block).then(ok))
        .POST("/api/v1/write", _ -> sql("DELETE FROM sample").then(ok))
        .build();
  }

  @AfterEach
  void noStatementIsLeft() {
    awaitSleeping(0);
  }

  @AfterAll
  static void stop() {
    service.close();
  }

  @Test
  void aSlowReadGetsATypedRefusal() {
    assertUnavailable(http().get("/api/v1/slow"));
    assertThat(http().get("/api/v1/quick").status()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"endless", "blocking"})
  void aStatementEndsQuietlyWhenItsCallerLeaves(String path) throws IOException {
    var logged = new ListAppender<ILoggingEvent>();
    logged.start();
    var root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    root.addAppender(logged);
    var url = RunningService.of(service).base();
    try (var socket = new Socket(url.getHost(), url.getPort())) {
      var request =
          "GET /api/v1/%s HTTP/1.1\r\nHost: localhost\r\nX-Forwarded-For: %s\r\n\r\n"
              .formatted(path, newCaller());
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      awaitSleeping(1);
    }
    awaitSleeping(0);

    assertThat(http().get("/api/v1/quick").status()).isEqualTo(200);
    root.detachAppender(logged);
    assertThat(logged.list).noneMatch(event -> event.getLevel().equals(Level.ERROR));
  }

  @Test
  void aFullPoolRefusesOnlyReads() {
    var reads = endlessReads(ReadPool.SIZE);
    try {
      awaitSleeping(ReadPool.SIZE);

      assertUnavailable(http().get("/api/v1/quick"));
      assertThat(http().post("/api/v1/write", "{}").status()).isEqualTo(200);
      assertThat(RunningService.of(service).health("readiness").isUp()).isTrue();
    } finally {
      reads.forEach(it -> it.cancel(true));
    }
  }

  @Test
  void readersThatLeaveAtAnyMomentLeaveEveryConnectionUsable() {
    Flux.range(0, 200)
        .flatMap(n -> ReadPool.run(sql(ENDLESS)).take(Duration.ofNanos(n * 100_000L)), 8)
        .blockLast(TIMEOUT);
    awaitSleeping(0);

    var reads = endlessReads(ReadPool.SIZE);
    try {
      awaitSleeping(ReadPool.SIZE);
      assertThat(reads).noneMatch(CompletableFuture::isDone);
    } finally {
      reads.forEach(it -> it.cancel(true));
    }
  }

  @Test
  void aStatementThatIsSentJustAfterItsReaderHasLeftEndsToo() {
    var leaves = Sinks.empty();
    var late =
        service
            .getBean(DatabaseClient.class)
            .inConnectionMany(connection -> {
              var results = connection.createStatement(ENDLESS + " AS late").execute();
              leaves.emitEmpty(Sinks.EmitFailureHandler.FAIL_FAST);
              return Flux.from(results).flatMap(Result::getRowsUpdated);
            });
    ReadPool.run(late).takeUntilOther(leaves.asMono()).blockLast(TIMEOUT);

    var reads = endlessReads(ReadPool.SIZE);
    try {
      awaitCount(SLEEPING + " AND query NOT LIKE '%AS late'", ReadPool.SIZE);
    } finally {
      reads.forEach(it -> it.cancel(true));
    }
  }

  @Test
  void aReaderThatLeavesAsItGetsItsConnectionSharesItWithNobody() {
    // `next` cancels its source as soon as it has the connection.
    var acquire = ReadPool.run(service.getBean(ConnectionFactory.class).create()).next();
    var connections =
        IntStream.range(0, ReadPool.SIZE)
            .mapToObj(_ -> requireNonNull(acquire.block(TIMEOUT)))
            .toList();
    try {
      assertThat(connections)
          .map(it -> (Object) ((Wrapped<?>) it).unwrap())
          .doesNotHaveDuplicates();
    } finally {
      connections.forEach(PooledSessions::close);
    }
  }

  @Test
  void theFirstReadSucceedsAfterPostgresHasClosedEveryConnection() {
    var reads = endlessReads(ReadPool.SIZE);
    awaitSleeping(ReadPool.SIZE);
    sql("CREATE TABLE reader AS SELECT pid " + SLEEPING).block(TIMEOUT);
    reads.forEach(it -> it.cancel(true));
    awaitSleeping(0);
    // The pool validates a session again only after a second.
    sql("SELECT pg_sleep(1); SELECT pg_terminate_backend(pid) FROM reader; SELECT pg_sleep(1)")
        .block(TIMEOUT);

    assertThat(http().get("/api/v1/quick").status()).isEqualTo(200);
  }

  private static List<CompletableFuture<Void>> endlessReads(int count) {
    return IntStream.range(0, count)
        .mapToObj(_ -> ReadPool.run(sql(ENDLESS)).retry().then().toFuture())
        .toList();
  }

  private static void assertUnavailable(RawHttp.Response response) {
    assertThat(response.status()).isEqualTo(503);
    assertThat(response.json().required("type").asString()).endsWith("unavailable");
  }

  private static void awaitSleeping(long statements) {
    awaitCount(SLEEPING, statements);
  }

  private static void awaitCount(String from, long rows) {
    var count =
        service
            .getBean(DatabaseClient.class)
            .sql("SELECT count(*) " + from)
            .mapValue(Long.class)
            .one();
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(count.block()).isEqualTo(rows));
  }

  private static Mono<Void> sql(String statement) {
    return service.getBean(DatabaseClient.class).sql(statement).then();
  }

  private static RawHttp http() {
    return RunningService.of(service).raw().with("X-Forwarded-For", newCaller());
  }

  /** A caller whose slow reads have used up its database time would have to wait for the next. */
  private static String newCaller() {
    return "192.0.2." + CALLERS.incrementAndGet();
  }
}
