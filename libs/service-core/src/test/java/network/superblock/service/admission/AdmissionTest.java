package network.superblock.service.admission;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.superblock.service.http.HttpProperties;
import network.superblock.service.http.ProblemException;
import network.superblock.service.http.ReadQueue;
import network.superblock.service.security.ClientAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.http.HttpMethod;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import org.springframework.util.unit.DataSize;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.StepVerifier;

@Timeout(60)
class AdmissionTest {

  private static final String GREEDY = "192.0.2.1";
  private static final String OTHER = "192.0.2.2";
  private static final WebFilterChain DONE = _ -> Mono.empty();
  private static final WebFilterChain ENDLESS = _ -> Mono.never();

  private final List<CompletableFuture<?>> open = new ArrayList<>();
  private Admission admission = admission(false);

  @AfterEach
  void disconnect() {
    open.forEach(request -> request.cancel(false));
  }

  @Test
  void unfinishedBodiesHoldOnlyTheirCallersShareOfMemoryUntilItLeaves() {
    var part = new byte[500_000];

    assertThat(admitted(900, () -> send(post(GREEDY, unfinished(part)), DONE))).isEqualTo(49);
    assertThat(send(post(OTHER, Flux.just(bufferOf(part))), DONE)).isCompleted();

    disconnect();
    assertThat(send(post(GREEDY, Flux.just(bufferOf(part))), DONE)).isCompleted();
  }

  @Test
  void smallRequestsCountToo() {
    assertThat(admitted(7_000, () -> send(get(GREEDY, "/"), ENDLESS))).isEqualTo(6_144);
    assertThat(send(get(OTHER, "/"), DONE)).isCompleted();
  }

  @Test
  void aShortBodyCountsForTheSizeOfItsParsedValues() {
    var values = "0,".repeat(100_000).getBytes(UTF_8);

    assertThat(admitted(20, () -> send(post(GREEDY, unfinished(values)), DONE))).isEqualTo(7);
  }

  @Test
  void aBodyThatKeepsTricklingInMissesItsDeadline() {
    StepVerifier.withVirtualTime(
            () -> {
              var bytes = Flux.interval(Duration.ofSeconds(1)).map(_ -> bufferOf(new byte[1]));
              return admission.filter(MockServerWebExchange.from(post(GREEDY, bytes)), DONE);
            })
        .thenAwait(RequestMemory.TIME_TO_SEND)
        .expectErrorMessage("The body did not arrive within 30 seconds")
        .verify(Duration.ofSeconds(30));
  }

  @ParameterizedTest
  @CsvSource({
    "/api/v1/events, 32",
    "/api/v1/xts/events, 32",
    "/api/v1/xts/events;a=b, 32",
    "/services/slot-service/api/v1/slots/events, 32",
    "/api/v1/xts/0x01/events, 4096"
  })
  void aCallerGetsItsShareOfStreams(String path, int share) {
    assertThat(admitted(share + 5, () -> send(get(GREEDY, path), ENDLESS))).isEqualTo(share);
    assertThat(send(get(OTHER, path), ENDLESS)).isNotDone();
    assertThat(send(get(GREEDY, "/api/v1/xts"), DONE)).isCompleted();
  }

  @Test
  void aSubmissionThatWaitsCountsAsAStreamAndReadsInItsCallersQueue() {
    Function<String, MockServerHttpRequest> waiting =
        caller ->
            MockServerHttpRequest.post("/api/v1/xts?wait=COMMITTED")
                .header("X-Forwarded-For", caller)
                .header("Content-Length", "2")
                .body("{}");
    assertThat(admitted(4_090, () -> send(get(GREEDY, "/api/v1/xts/0x01/events"), ENDLESS)))
        .isEqualTo(4_090);

    assertThat(admitted(10, () -> send(waiting.apply(GREEDY), ENDLESS))).isEqualTo(6);
    send(waiting.apply(OTHER), replay(() -> true)).join();
  }

  @Test
  void aCallersReadsQueueBehindEachOtherAndNotBeforeThoseOfOthers() {
    admission = admission(true);
    var running = new AtomicInteger();
    var database = Sinks.<Void>empty();
    WebFilterChain slow = _ -> database.asMono().doFirst(running::incrementAndGet);
    var reads = Stream.generate(() -> send(get(GREEDY, "/api/v1/xts"), slow)).limit(16).toList();

    await().until(() -> running.get() == 2);
    send(get(OTHER, "/api/v1/xts"), DONE).join();
    assertThat(running).hasValue(2);

    database.tryEmitEmpty();
    reads.forEach(CompletableFuture::join);
  }

  @Test
  void aResponseThatHasBegunHoldsNoTurn() {
    admission = admission(true);
    WebFilterChain unread = it -> it.getResponse().setComplete().then(Mono.never());
    assertThat(admitted(16, () -> send(get(GREEDY, "/api/v1/xts"), unread))).isEqualTo(16);

    send(get(GREEDY, "/api/v1/xts"), DONE).join();
  }

  @Test
  void replaysWaitInTheirCallersQueueAndAreRefusedAfterTenSeconds() {
    admission = admission(true);
    var database = new CompletableFuture<Boolean>();
    var running = new CopyOnWriteArrayList<String>();
    for (var i = 0; i < 2; i++) {
      var _ =
          send(
              get(GREEDY, "/api/v1/xts/events"),
              replay(() -> running.add(GREEDY) && database.join()));
    }
    await().until(() -> running.size() == 2);

    send(get(OTHER, "/api/v1/xts/events"), replay(() -> running.add(OTHER))).join();
    var third = MockServerWebExchange.from(get(GREEDY, "/api/v1/xts/events"));
    StepVerifier.withVirtualTime(() -> admission.filter(third, replay(() -> running.add(GREEDY))))
        .thenAwait(Duration.ofSeconds(10))
        .expectErrorSatisfies(AdmissionTest::assertRefusal)
        .verify(Duration.ofSeconds(30));

    assertThat(running).containsExactly(GREEDY, GREEDY, OTHER);
    database.complete(true);
  }

  private static WebFilterChain replay(Supplier<Boolean> read) {
    return _ -> Mono.deferContextual(context -> context.get(ReadQueue.class).run(read::get)).then();
  }

  /** Sends requests, and counts those that stay open. The others must be refused. */
  private static long admitted(int count, Supplier<CompletableFuture<?>> request) {
    var sent = Stream.generate(request).limit(count).toList();
    sent.stream().filter(CompletableFuture::isDone).forEach(it -> assertRefusal(it.exceptionNow()));
    return sent.stream().filter(it -> !it.isDone()).count();
  }

  private static void assertRefusal(Throwable failure) {
    assertThat(failure)
        .isInstanceOfSatisfying(
            ProblemException.class,
            it -> assertThat(it.getBody().getType()).asString().endsWith(":rate-limited"));
  }

  private CompletableFuture<?> send(MockServerHttpRequest request, WebFilterChain handler) {
    var response = admission.filter(MockServerWebExchange.from(request), handler).toFuture();
    open.add(response);
    return response;
  }

  private static MockServerHttpRequest get(String caller, String path) {
    return MockServerHttpRequest.get(path).header("X-Forwarded-For", caller).build();
  }

  private static MockServerHttpRequest post(String caller, Flux<DataBuffer> body) {
    return MockServerHttpRequest.method(HttpMethod.POST, "/api/v1/xts")
        .header("X-Forwarded-For", caller)
        .header("Transfer-Encoding", "chunked")
        .body(body);
  }

  private static Flux<DataBuffer> unfinished(byte[] part) {
    return Flux.just(bufferOf(part)).concatWith(Flux.never());
  }

  private static DataBuffer bufferOf(byte[] bytes) {
    return DefaultDataBufferFactory.sharedInstance.wrap(bytes);
  }

  private static Admission admission(boolean hasDatabase) {
    return new Admission(
        new HttpProperties(DataSize.ofMegabytes(1), Duration.ofSeconds(10)),
        hasDatabase,
        exchange -> ClientAddress.of(exchange.getRequest(), 1));
  }
}
