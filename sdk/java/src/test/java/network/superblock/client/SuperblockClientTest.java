package network.superblock.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.protocol.queue.StatusName.COMMITTED;
import static network.superblock.protocol.queue.StatusName.FINALIZED;
import static network.superblock.protocol.queue.StatusName.INCLUDED;
import static network.superblock.protocol.queue.StatusName.QUEUED;
import static network.superblock.protocol.queue.StatusName.SETTLED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import network.superblock.api.ApiJson;
import network.superblock.api.Problem;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.xt.AdmissionReport;
import network.superblock.api.xt.EventReport;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.OrdersContract.Escrow.Status;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.StatusName;
import network.superblock.protocol.queue.XtTraffic;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays the faults of a server. The tests of the services and networks call real ones. */
@Timeout(120)
class SuperblockClientTest {

  static final XtId XT = new XtId(Hash32.ZERO);
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final String JSON = "application/json";
  private static final String EVENTS = "text/event-stream";
  private static final HttpHandler LOST = HttpExchange::close;
  static final XtRequest SIGNED =
      new XtRequest(
          Stream.of(1, 2)
              .map(id -> new TransactionRequest(new ChainId(id), List.of(Bytes.fromHex("0x01"))))
              .toList());
  static final SignedOrder ORDER =
      ApiJson.MAPPER.readValue(
          """
          {"chainId": 1, "user": "%1$s", "spender": "%1$s", "signature": "0x01",
           "permit": {"permitted": {"token": "%1$s", "amount": "1"}, "nonce": "1", "deadline": "1"},
           "order": {"app": "%1$s", "data": "0x", "receiver": "%1$s", "receiveChainId": 1,
                     "receiveToken": "%1$s", "receiveAtLeast": "0", "relayer": "%1$s", "fee": "0"}}
          """
              .formatted("0x" + "35".repeat(20)),
          SignedOrder.class);

  private static final AppContracts CONTRACTS = AppContracts.newest(ORDER.user());

  private final Queue<HttpHandler> responses = new ConcurrentLinkedQueue<>();
  private final Queue<HttpHandler> streams = new ConcurrentLinkedQueue<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final List<String> bodies = new CopyOnWriteArrayList<>();
  private final List<String> resumedAfter = new CopyOnWriteArrayList<>();
  private final CountDownLatch hungUp = new CountDownLatch(1);
  private final InstantPauses clock = new InstantPauses();
  private final HttpServer server;
  private final SuperblockClient client;

  /** A clock that moves only by pauses, which end at once. */
  static final class InstantPauses implements RetryClock {
    private final AtomicLong nanos = new AtomicLong();

    @Override
    public long nanoTime() {
      return nanos.get();
    }

    @Override
    public void sleep(Duration pause) throws InterruptedException {
      if (Thread.currentThread().isInterrupted()) {
        throw new InterruptedException();
      }
      nanos.addAndGet(pause.toNanos());
    }
  }

  SuperblockClientTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Thread::startVirtualThread);
    server.createContext(
        "/",
        exchange -> {
          var headers = exchange.getRequestHeaders();
          if (exchange.getRequestURI().getPath().matches(".*/orders/.*/events")) {
            overloaded("0").handle(exchange);
            return;
          }
          var isStream = exchange.getRequestURI().getPath().endsWith("/events");
          if (isStream) {
            resumedAfter.add(String.valueOf(headers.getFirst("Last-Event-ID")));
          } else {
            requests.add(exchange.getRequestURI() + " " + headers.getFirst("Authorization"));
            bodies.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          }
          (isStream ? streams : responses).remove().handle(exchange);
        });
    server.start();
    client =
        new SuperblockClient(URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/"))
            .withClock(clock);
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void anUnknownFieldIsSkipped() {
    responses.add(whole(200, JSON, "{'paused': true, 'traffic': 'OPEN', 'new': 1}"));

    assertThat(client.xts().admission())
        .isEqualTo(new AdmissionReport(true, null, XtTraffic.OPEN, null));
  }

  @Test
  void aCauseOfAnotherVersionDoesNotEndAWait() {
    var reason = "'reason': {'kind': 'VOTED_DOWN', 'summary': 'No.', 'cause': 'NEW'}, 'final'";
    var deferred = event(1, QUEUED).replace("'final'", reason);
    streams.add(begun(200, EVENTS, deferred + event(2, COMMITTED)));
    responses.add(report(COMMITTED));

    assertThat(client.waitFor(XT, COMMITTED, LONG).status()).isEqualTo(COMMITTED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'isPaused': true, 'traffic': 'OPEN'}",
        "{'paused': true}",
        "{'paused': true, 'traffic': null}",
        "<html>",
        "null",
        ""
      })
  void aMissingFieldNeverReadsAsADefault(String body) {
    responses.add(whole(200, JSON, body));

    assertThatThrownBy(client.xts()::admission).isInstanceOf(ApiException.BadResponse.class);
  }

  @Test
  void aListHoldsNoNull() {
    responses.add(whole(200, JSON, "{'items': [null]}"));

    assertThatThrownBy(() -> client.xts().list(null, null))
        .isInstanceOf(ApiException.BadResponse.class);
  }

  @Test
  void aRefusalHasItsProblemAndCannotControlATerminal() {
    responses.add(problem(409, "nonce-taken", "Wait\\u001b[2J"));

    assertThatExceptionOfType(ApiException.Refused.class)
        .isThrownBy(() -> client.withApiKey("secret").xts().get(XT))
        .withMessage("No (409): Wait?[2J")
        .matches(refusal -> refusal.is("nonce-taken") && !refusal.isTemporary());
    assertThat(requests).containsExactly("/api/v1/xts/" + XT + " Bearer secret");
  }

  @Test
  void aBackOffWaitsAsAskedAndReportsTheLastRefusal() {
    responses.addAll(List.of(overloaded("1"), overloaded("3600")));

    assertThatExceptionOfType(ApiException.Refused.class)
        .isThrownBy(() -> client.withBackOff(client::network))
        .matches(refusal -> refusal.retryAfter().equals(Duration.ofHours(1)));
    assertThat(Duration.ofNanos(clock.nanoTime()))
        .isBetween(Duration.ofSeconds(1), Duration.ofSeconds(2));
  }

  @Test
  void aBackOffRepeatsNothingThatMayHaveHadItsEffect() {
    responses.addAll(List.of(overloaded("soon"), problem(503, "unavailable", "Try again")));

    assertThatExceptionOfType(ApiException.Refused.class)
        .isThrownBy(() -> client.withBackOff(client::network))
        .matches(refusal -> refusal.is("unavailable"));
  }

  @Test
  void aCallOfARollupCarriesTheApiKeyToo() {
    responses.add(whole(200, JSON, "{'id': 1, 'result': '0x7'}"));

    assertThat(client.withApiKey("secret").rollup(new ChainId(5)).height()).isEqualTo(7);
    assertThat(requests).containsExactly("/rpc/5 Bearer secret");
  }

  @ParameterizedTest
  @ValueSource(ints = {408, 429, 502})
  void aProxysOwnErrorPageIsATemporaryRefusal(int status) {
    // OkHttp repeats a read once after a 408.
    responses.addAll(Collections.nCopies(2, whole(status, "text/html", "<h1>Not now</h1>")));

    assertThatExceptionOfType(ApiException.Refused.class)
        .isThrownBy(client::network)
        .matches(ApiException::isTemporary);
  }

  @Test
  void aProblemCannotContradictTheStatusOfItsResponse() {
    responses.add(whole(400, JSON, "{'type': 'x', 'title': 'No', 'status': 503, 'detail': 'No'}"));

    assertThatExceptionOfType(ApiException.Refused.class)
        .isThrownBy(client::network)
        .matches(refusal -> refusal.problem().status() == 400 && !refusal.isTemporary());
  }

  @Test
  void aFailingHealthCheckIsAResult() {
    responses.add(
        whole(
            503,
            JSON,
            "{'status': 'DOWN', 'components': {'l1': {'status': 'DOWN', 'details': {'reason': 'away'}}}}"));

    assertThat(client.service("slot-service").actuator().health("dependencies").reason())
        .isEqualTo("l1: away");
    assertThat(requests)
        .containsExactly("/services/slot-service/actuator/health/dependencies null");
  }

  @ParameterizedTest
  @CsvSource({"200, application/json", "200, text/html", "500, application/json", "500, text/html"})
  void anEndlessResponseIsCutOff(int status, String type) throws InterruptedException {
    responses.add(endless(status, type, "[", "1,"));

    assertThatThrownBy(client.withMaxResponseBytes(1 << 16)::network)
        .isInstanceOf(status == 200 ? ApiException.BadResponse.class : ApiException.Refused.class);
    hungUp.await();
  }

  @Test
  void theTimeoutCoversTheBody() {
    responses.add(begun(200, JSON, "{"));

    assertThatThrownBy(client.withTimeout(Duration.ofSeconds(1))::network)
        .isInstanceOf(ApiException.Unreachable.class);
  }

  @Test
  void callsGoThroughTheProxyOfTheJvm() throws IOException {
    try (var proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      proxy.setSoTimeout((int) LONG.toMillis());
      System.setProperty("http.proxyHost", proxy.getInetAddress().getHostAddress());
      System.setProperty("http.proxyPort", Integer.toString(proxy.getLocalPort()));
      var _ =
          CompletableFuture.runAsync(
              new SuperblockClient(URI.create("http://network.invalid"))::network);

      try (var call = proxy.accept()) {
        var expected = "GET http://network.invalid/api/v1/network";
        assertThat(call.getInputStream().readNBytes(expected.length()))
            .asString(UTF_8)
            .isEqualTo(expected);
      }
    } finally {
      System.clearProperty("http.proxyHost");
      System.clearProperty("http.proxyPort");
    }
  }

  @Test
  void callsShareOneConnection() {
    var ports = new CopyOnWriteArrayList<Integer>();
    for (var response : List.of(accepted(XT), problem(409, "no", "No"), accepted(XT))) {
      responses.add(exchange -> {
        ports.add(exchange.getRemoteAddress().getPort());
        response.handle(exchange);
      });
    }

    client.submit(SIGNED);
    assertThatThrownBy(() -> client.submit(SIGNED)).isInstanceOf(ApiException.Refused.class);
    client.withApiKey("secret").submit(SIGNED);

    assertThat(ports).hasSize(3).containsOnly(ports.getFirst());
  }

  @Test
  void aReadIsRepeatedIfTheServerClosesItsPooledConnection() {
    var calls =
        UnsignedXt.of(ORDER.chainId(), UnsignedCall.of(ORDER.user(), ORDER.user(), Bytes.EMPTY));
    responses.addAll(List.of(accepted(XT), LOST, report(QUEUED), LOST, problem(409, "no", "No")));
    client.submit(SIGNED);

    assertThat(client.xts().get(XT).status()).isEqualTo(QUEUED);
    assertThatThrownBy(() -> client.xts().prepare(calls)).isInstanceOf(ApiException.Refused.class);
  }

  @Test
  void aSubmissionIsInDoubtIfTheServerClosesItsPooledConnection() {
    responses.addAll(List.of(accepted(XT), LOST, overloaded("3600")));
    client.submit(SIGNED);

    assertThatThrownBy(() -> client.submit(SIGNED, Duration.ZERO))
        .isInstanceOf(XtException.TimedOut.class);
    assertThat(requests).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "99999999999"})
  void oneCallSendsOneRequest(String retryAfter) {
    responses.addAll(List.of(overloaded(retryAfter), LOST));

    assertThatThrownBy(client.xts()::pause).isInstanceOf(ApiException.Refused.class);
    assertThatThrownBy(client.xts()::pause).isInstanceOf(ApiException.Unreachable.class);
    assertThat(requests).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1,", "\ndata:1,"})
  void anEndlessEventIsCutOff(String repeated) throws InterruptedException {
    streams.add(endless(200, EVENTS, "data:[", repeated));

    assertThatThrownBy(() -> client.withMaxResponseBytes(1 << 16).waitFor(XT))
        .isInstanceOf(ApiException.BadResponse.class);
    hungUp.await();
  }

  @Test
  void theSizeLimitAppliesToEachEventOfAStream() {
    var events = event(1, QUEUED).repeat(1_000) + event(2, COMMITTED);
    streams.add(begun(200, EVENTS, events.replace(", ", ",\ndata: ").replace("\n", "\r\n")));
    responses.add(report(COMMITTED));
    var told = new CopyOnWriteArrayList<EventReport>();

    client.withMaxResponseBytes(1_000).waitFor(XT, COMMITTED, LONG, told::add);

    assertThat(told).hasSize(1_001);
  }

  @Test
  void aClosedPortIsUnreachable() {
    var nobody = new SuperblockClient(URI.create("http://user:password@127.0.0.1:1"));

    assertThatExceptionOfType(ApiException.Unreachable.class)
        .isThrownBy(nobody::network)
        .withMessage("127.0.0.1:1 does not respond");
  }

  @Test
  void aWaitResumesAfterAnEndAndAnOutage() {
    streams.add(whole(200, EVENTS, ":connected\n\n" + event(1, QUEUED)));
    streams.add(problem(503, "unavailable", "Try again"));
    streams.add(begun(200, EVENTS, event(2, COMMITTED) + event(3, INCLUDED)));
    responses.add(problem(429, "rate-limited", "Slow down"));
    responses.add(report(SETTLED));
    var told = new CopyOnWriteArrayList<StatusName>();

    var report = client.waitFor(XT, INCLUDED, LONG, event -> told.add(event.status()));

    assertThat(report.status()).isEqualTo(SETTLED);
    assertThat(told).containsExactly(QUEUED, COMMITTED, INCLUDED);
    assertThat(resumedAfter).containsExactly("null", "1", "1");
  }

  @Test
  void aWaitOutlivesAConnectionThatBreaksInAnEvent() {
    streams.add(exchange -> {
      begun(200, EVENTS, "id:1\ndata:{'id'").handle(exchange);
      throw new IOException("the server drops the connection");
    });
    streams.add(begun(200, EVENTS, event(1, COMMITTED)));
    responses.add(report(COMMITTED));

    assertThat(client.waitFor(XT, COMMITTED, LONG).status()).isEqualTo(COMMITTED);
  }

  @Test
  void aWaitDoesNotTakeAStatusThatARollbackHasUndone() {
    streams.add(begun(200, EVENTS, event(1, FINALIZED) + event(2, INCLUDED) + event(3, FINALIZED)));
    responses.addAll(List.of(report(INCLUDED), report(FINALIZED)));

    assertThat(client.waitFor(XT, FINALIZED, LONG).status()).isEqualTo(FINALIZED);
  }

  @ParameterizedTest
  @EnumSource(names = {"ABORTED", "EXPIRED", "CANCELLED", "REPLACED"})
  void aWaitThrowsWithTheReasonOfAnotherEnd(StatusName end) {
    streams.add(begun(200, EVENTS, event(1, end)));
    responses.add(report(end));

    assertThatExceptionOfType(XtException.Ended.class)
        .isThrownBy(() -> client.waitFor(XT, COMMITTED, LONG))
        .withMessage("the xT ended " + end + ". It was late.");
  }

  @Test
  void aBrokenXtIsNotReportedAsOneWithoutEffect() {
    streams.add(begun(200, EVENTS, event(1, StatusName.BROKEN)));
    responses.add(report(StatusName.BROKEN));

    assertThatThrownBy(() -> client.waitFor(XT, INCLUDED, LONG))
        .isInstanceOf(XtException.Broken.class)
        .isNotInstanceOf(XtException.Ended.class)
        .hasMessageContaining("Do not send it again");
  }

  @Test
  void anUnreadableResponseCannotControlATerminalThroughItsCause() {
    responses.add(whole(200, JSON, "{'paused': true, 'traffic': 'a\\u001b[2J'}"));

    assertThatExceptionOfType(ApiException.BadResponse.class)
        .isThrownBy(client.xts()::admission)
        .satisfies(failure -> assertThat(Throwables.getStackTrace(failure)).doesNotContain("\033"));
  }

  @Test
  void everyFailureOfASignedXtHasItsId() {
    var id = Optional.of(SIGNED.id());
    responses.addAll(List.of(LOST, problem(422, "bad-deadline", "Past")));
    responses.addAll(List.of(problem(503, "admission-paused", "Paused"), overloaded("3600"), LOST));
    streams.add(problem(404, "not-found", "No such xT"));

    for (var problem : List.of("bad-deadline", "admission-paused", "overloaded")) {
      assertThatExceptionOfType(ApiException.Refused.class)
          .isThrownBy(() -> client.submit(SIGNED))
          .matches(refusal -> refusal.is(problem) && refusal.xtId().equals(id));
    }
    assertThatExceptionOfType(XtException.TimedOut.class)
        .isThrownBy(() -> client.submit(SIGNED, Duration.ZERO))
        .matches(timeout -> timeout.xtId().equals(id));
    assertThatExceptionOfType(ApiException.Refused.class)
        .isThrownBy(() -> client.waitFor(SIGNED.id()))
        .matches(refusal -> refusal.xtId().equals(id));
  }

  @Test
  void aSubmissionThatReachedNoServerFailsAtOnce() {
    server.stop(0);

    assertThatExceptionOfType(ApiException.Unreachable.class)
        .isThrownBy(() -> client.submit(SIGNED))
        .matches(failure -> failure.xtId().equals(Optional.of(SIGNED.id())));
  }

  @Test
  void anInterruptedSubmissionMayStillCommit() {
    var caller = Thread.currentThread();
    responses.add(_ -> caller.interrupt());

    assertThatThrownBy(() -> client.submit(SIGNED)).isInstanceOf(XtException.TimedOut.class);
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void anOrderIsFollowedToItsNextXtUntilThatIsIncluded() {
    responses.addAll(List.of(accepted(XT), report(StatusName.EXPIRED)));
    streams.add(begun(200, EVENTS, event(1, StatusName.EXPIRED)));
    responses.addAll(List.of(accepted(SIGNED.id()), withOrder(ORDER.spender(), BigInteger.ONE)));
    streams.add(begun(200, EVENTS, event(1, COMMITTED) + event(2, INCLUDED)));

    assertThat(client.waitForOrder(ORDER).status()).isEqualTo(INCLUDED);
    assertThat(requests.getLast()).contains(SIGNED.id().toString());
  }

  @Test
  void anotherOrdersXtOrAnotherContractsEventIsNoSuccess() {
    for (var other :
        List.of(
            withOrder(ORDER.spender(), BigInteger.TWO), withOrder(Address.ZERO, BigInteger.ONE))) {
      responses.addAll(List.of(accepted(XT), other));
      streams.add(begun(200, EVENTS, event(1, INCLUDED)));

      assertThatThrownBy(() -> client.waitForOrder(ORDER))
          .hasMessageContaining("does not hold your order");
    }
  }

  @Test
  void aBrokenOrderIsNotPostedAgain() {
    responses.addAll(List.of(accepted(XT), report(StatusName.BROKEN)));
    streams.add(begun(200, EVENTS, event(1, StatusName.BROKEN)));

    assertThatThrownBy(() -> client.waitForOrder(ORDER)).isInstanceOf(XtException.Broken.class);
  }

  @Test
  void aWaitClosesItsStream() throws InterruptedException {
    streams.add(endless(200, EVENTS, event(1, COMMITTED), ":keep-alive\n\n"));
    responses.add(report(COMMITTED));

    client.waitFor(XT, COMMITTED, LONG);

    hungUp.await();
  }

  @Test
  void aWaitEndsAtItsTimeout() {
    streams.add(begun(200, EVENTS, event(1, QUEUED)));

    assertThatThrownBy(() -> client.waitFor(XT, COMMITTED, Duration.ofSeconds(1)))
        .isInstanceOf(XtException.TimedOut.class);
  }

  @Test
  void aQuietStreamOutlivesAShortTimeoutAndEndsTheNewsOfAnOutage() {
    streams.add(whole(200, EVENTS, event(1, QUEUED)));
    streams.add(problem(503, "unavailable", "Try again"));
    streams.add(begun(200, EVENTS, ":connected\n\n"));
    var calls =
        HttpExchanges.proxies(client.url(), null, Duration.ofNanos(1), 1 << 16)
            .createClient(XtFollower.Calls.class);
    var follower = new XtFollower(calls, XT);

    var stream = follower.events().subscribe();
    try {
      await()
          .atMost(LONG)
          .until(() -> streams.isEmpty() && follower.describeState().contains("QUEUED"));
    } finally {
      stream.dispose();
    }
    assertThat(resumedAfter).containsExactly("null", "1", "1");
  }

  @Test
  void oneRequestSubmitsAndWaits() {
    responses.add(waited(COMMITTED));
    var events = new CopyOnWriteArrayList<EventReport>();

    var report = client.submitAndWait(SIGNED, COMMITTED, LONG, events::add);

    assertThat(report.status()).isEqualTo(COMMITTED);
    assertThat(events).hasSize(1).isEqualTo(report.timeline());
    assertThat(requests).containsExactly("/api/v1/xts?wait=COMMITTED null");
    assertThat(resumedAfter).isEmpty();
  }

  @Test
  void theStreamTakesOverFromASubmissionThatReturnsEarly() {
    for (var early : List.of(accepted(XT), waited(QUEUED))) {
      responses.addAll(List.of(early, report(COMMITTED)));
      streams.add(begun(200, EVENTS, event(1, QUEUED) + event(2, COMMITTED)));
      var events = new CopyOnWriteArrayList<EventReport>();

      assertThat(client.submitAndWait(SIGNED, COMMITTED, LONG, events::add).status())
          .isEqualTo(COMMITTED);
      assertThat(events).map(EventReport::id).containsExactly(1L, 2L);
    }
  }

  @Test
  void aSubmissionDoesNotWaitAfterALostResponseOrBeyondItsTimeout() {
    responses.addAll(List.of(LOST, accepted(XT), report(StatusName.ABORTED), accepted(XT)));
    streams.add(begun(200, EVENTS, event(1, StatusName.ABORTED)));
    streams.add(begun(200, EVENTS, event(1, QUEUED)));

    assertThatThrownBy(() -> client.submitAndWait(SIGNED, COMMITTED, LONG))
        .isInstanceOf(XtException.Ended.class);
    assertThatThrownBy(() -> client.submitAndWait(SIGNED, COMMITTED, Duration.ZERO))
        .isInstanceOf(XtException.TimedOut.class);
    assertThat(requests)
        .filteredOn(request -> !request.contains(XT.toString()))
        .containsExactly("/api/v1/xts?wait=COMMITTED null", "/api/v1/xts null", "/api/v1/xts null");
  }

  @Test
  void aWaitForAnUnknownXtFailsAtOnce() {
    streams.add(problem(404, "not-found", "No such xT"));

    assertThatThrownBy(() -> client.waitFor(XT, COMMITTED, LONG))
        .isInstanceOf(ApiException.Refused.class);
  }

  @Test
  void anOpenOrderIsFollowedFromItsTransactionThroughAnOutageToItsXt() {
    var mailbox = ORDER.user();
    var id = Hash32.fromHex("77".repeat(32));
    var log = "{'address': '%s', 'topics': ['%s', '%s'], 'data': '0x'}";
    var receipt =
        "{'transactionHash': '%1$s', 'blockNumber': '0x1', 'blockHash': '%1$s', 'status': '0x1', 'gasUsed': '0x1', 'logs': [%2$s, %3$s]}"
            .formatted(
                XT,
                log.formatted(mailbox, OrdersContract.Open.TOPIC, XT),
                log.formatted(OrdersContract.address(mailbox), OrdersContract.Open.TOPIC, id));
    responses.addAll(List.of(rpcResult("null"), rpcResult(receipt)));
    responses.addAll(List.of(overloaded("0"), escrow(Status.OPEN), overloaded("0")));
    responses.addAll(timeIs(1));
    responses.addAll(List.of(escrow(Status.FILLED), word("0"), rpcResult("'0x1'")));
    responses.addAll(List.of(logsOf(id), page(), report(COMMITTED)));
    streams.add(begun(200, EVENTS, event(1, COMMITTED)));

    var report = client.waitForOpenOrder(mailbox, ORDER.chainId(), Hash32.ZERO, COMMITTED, LONG);

    assertThat(report.xtId()).isEqualTo(XT);
    assertThat(requests).anyMatch(it -> it.startsWith("/api/v1/xts?hash=" + id));
    assertThat(responses).isEmpty();
  }

  @Test
  void aSignedOrderWithAnOpenOrdersIdAsItsNonceDoesNotPassForIt() {
    var twin = Hash32.fromHex("66".repeat(32));
    var fill = Hash32.fromHex("77".repeat(32));
    var call = "{'to': '" + CONTRACTS.orders() + "', 'input': '0x%s'}";
    var filling = OrdersContract.fill(ORDER.user(), onchain(Address.ZERO, BigInteger.ZERO));
    responses.addAll(List.of(escrow(Status.FILLED), word("f"), rpcResult("'0x1'")));
    responses.addAll(List.of(logsOf(twin, fill), rpcResult(call.formatted("12345678"))));
    responses.addAll(
        List.of(rpcResult(call.formatted(filling.toHex())), page(), report(COMMITTED)));
    streams.add(begun(200, EVENTS, event(1, COMMITTED)));

    waitForOpenOrder(LONG);

    assertThat(requests).anyMatch(it -> it.startsWith("/api/v1/xts?hash=" + fill));
  }

  @ParameterizedTest
  @ValueSource(strings = {"OPEN", "REFUNDED", "FILLED"})
  void anOpenEscrowKeepsAWaitGoingWhateverTheRelayerSays(String claim) {
    responses.addAll(List.of(escrow(Status.OPEN), order(claim)));
    responses.addAll(claim.equals("FILLED") ? List.of(report(INCLUDED)) : timeIs(301));

    assertThatThrownBy(() -> waitForOpenOrder(Duration.ZERO))
        .isInstanceOf(XtException.TimedOut.class)
        .hasMessageContaining("it is open. Too little");
  }

  @Test
  void anOrderThatNobodyRefundsEndsAWaitWithTheCallThatRecoversIt() {
    responses.addAll(List.of(escrow(Status.OPEN), overloaded("0")));
    responses.addAll(timeIs(302));
    responses.addAll(List.of(escrow(Status.OPEN), order("OPEN', 'refundProblem': 'Frozen.")));
    responses.addAll(timeIs(2));

    assertThatThrownBy(() -> waitForOpenOrder(LONG)).isInstanceOf(XtException.Stuck.class);
    assertThatThrownBy(() -> waitForOpenOrder(LONG))
        .hasMessageContaining("Frozen.")
        .isInstanceOfSatisfying(
            XtException.Stuck.class,
            it ->
                assertThat(it.refundTo(ORDER.user()).data())
                    .isEqualTo(OrdersContract.refund(Hash32.ZERO, ORDER.user())));
  }

  @Test
  void aRefundedEscrowEndsAWaitWithTheRelayersReasonOrWithout() {
    responses.addAll(List.of(escrow(Status.REFUNDED), order("FILLED")));
    responses.addAll(List.of(escrow(Status.REFUNDED), overloaded("0")));

    assertThatThrownBy(() -> waitForOpenOrder(LONG))
        .isInstanceOf(XtException.Refunded.class)
        .hasMessageContaining("Too little");
    assertThatThrownBy(() -> waitForOpenOrder(LONG)).isInstanceOf(XtException.Refunded.class);
  }

  @ParameterizedTest
  @CsvSource({"0, 2", "9, 3", "10, 3"})
  void anOrderBringsItsOwnApprovalWhateverTheAllowanceIsToday(long allowance, int calls) {
    var user = ORDER.user();
    var order = onchain(user, BigInteger.ZERO);
    responses.addAll(List.of(rpcResult("'0x00'"), rpcResult("'0x%064x'".formatted(allowance))));
    responses.add(quote());

    var open = client.buildOpenOrder(CONTRACTS, ORDER.chainId(), user, order);

    assertThat(open.calls()).hasSize(calls).allMatch(it -> it.value() == null);
    assertThat(open.calls().getLast().input()).isEqualTo(OrdersContract.open(order));
  }

  @Test
  void aWrapperDoesNotGoHomeDuringAShortfall() {
    var user = ORDER.user();
    var home = BridgeContract.send(new ChainId(2), user, BigInteger.TEN, user);
    var calls = UnsignedXt.of(ORDER.chainId(), UnsignedCall.of(user, CONTRACTS.bridge(), home));
    var signer = new XtSigner(user, List.of(), InstantSource.system());
    var origin = "'0x%064x%064x'".formatted(2, 7);
    var selector = OrderState.hashOf("TokenShortfall(address,uint256,uint256)").bytes().slice(0, 4);
    var shortfall = "%s%064x%064x%064x".formatted(selector.toHex(), 7, 8, 10);
    responses.addAll(List.of(rpcResult(origin), rpcRevert(shortfall)));
    responses.addAll(List.of(rpcResult(origin), rpcRevert(""), problem(422, "prepared", "No")));

    assertThatThrownBy(() -> client.send(calls, signer)).isInstanceOf(XtException.Shortfall.class);
    assertThatExceptionOfType(ApiException.Refused.class)
        .isThrownBy(() -> client.send(calls, signer))
        .matches(refusal -> refusal.is("prepared"));
  }

  @Test
  void aRefundCostsNoMoreThanTheOrdersFee() {
    var order = onchain(Address.ZERO, BigInteger.valueOf(3));
    responses.add(rpcResult("'0x00'"));

    assertThatThrownBy(() -> client.buildOpenOrder(CONTRACTS, ORDER.chainId(), ORDER.user(), order))
        .hasMessage("refundFee is 3, and this order's fee allows at most 2");
  }

  @Test
  void anOrderWhoseMinimumIsOutOfReachIsBuiltOnlyAsALimitOrder() {
    var order = onchain(Address.ZERO, BigInteger.TWO);
    responses.addAll(List.of(rpcResult("'0x00'"), problem(422, "would-fail", "Too little")));
    responses.addAll(List.of(rpcResult("'0x00'"), quote()));

    assertThatThrownBy(() -> client.buildOpenOrder(CONTRACTS, ORDER.chainId(), ORDER.user(), order))
        .hasMessageContaining("Too little");
    assertThat(bodies.getLast()).contains("\"amount\":8,", "\"atLeast\":10}");
    client.buildLimitOrder(CONTRACTS, ORDER.chainId(), ORDER.user(), order);
    assertThat(bodies.getLast()).contains("\"onchain\":true").doesNotContain("receive");
  }

  @Test
  void etherIsNeverSentToAnOrdersContractThatIsMissing() {
    var ten = BigInteger.TEN;
    var order = new OrdersContract.OnchainOrder(Address.ZERO, ten, ten, 1, ten, ORDER.order());
    responses.add(rpcResult("'0x'"));

    assertThatThrownBy(() -> client.buildOpenOrder(CONTRACTS, ORDER.chainId(), ORDER.user(), order))
        .hasMessageContaining("rollup 1 has no on-chain orders");
  }

  private void waitForOpenOrder(Duration timeout) {
    client.waitForOpenOrder(CONTRACTS, ORDER.chainId(), Hash32.ZERO, COMMITTED, timeout);
  }

  /** Returns an order with an input of 10, a fee of 2 and a minimum of 10. */
  private static OrdersContract.OnchainOrder onchain(Address token, BigInteger refundFee) {
    var it = ORDER.user();
    var ten = BigInteger.TEN;
    var terms =
        new OrdersContract.Order(it, Bytes.EMPTY, it, ORDER.chainId(), it, ten, it, BigInteger.TWO);
    return new OrdersContract.OnchainOrder(token, ten, ten, 1, refundFee, terms);
  }

  private static HttpHandler quote() {
    return whole(200, JSON, "{'fee': '2', 'leastFee': '2', 'returnData': '0x', 'refundFee': '1'}");
  }

  private HttpHandler escrow(Status status) {
    var code = List.of(Status.NONE, Status.OPEN, Status.FILLED, Status.REFUNDED).indexOf(status);
    return rpcResult("'0x%064x%064x%064x%064x%064x'".formatted(7, 1, code, 0, 0));
  }

  private List<HttpHandler> timeIs(long seconds) {
    return List.of(rpcResult("'0x1'"), rpcResult("{'timestamp': '0x%x'}".formatted(seconds)));
  }

  private HttpHandler word(String digit) {
    return rpcResult("'0x%s'".formatted(digit.repeat(64)));
  }

  private HttpHandler logsOf(Hash32... transactions) {
    var logs = Stream.of(transactions).map(it -> "{'transactionHash': '%s'}".formatted(it));
    return rpcResult(logs.toList().toString());
  }

  private static HttpHandler page() {
    return whole(200, JSON, "{'items': [%s]}".formatted(reportJson(COMMITTED, "")));
  }

  /** Returns the report of an xT in which a contract has emitted an order's event. */
  private static HttpHandler withOrder(Address contract, BigInteger nonce) {
    var topic = OrderState.topicsOf(ORDER.user(), nonce).getFirst();
    var log =
        new ContractLog(
            contract, List.of(topic, Hash32.ZERO, Hash32.ZERO, Hash32.ZERO), Bytes.EMPTY);
    assertThat(OrdersContract.userOf(log)).as("the topic is that of the ABI").isPresent();
    var results =
        """
        'results': [{'chainId': 1, 'transactions': [{'hash': '%1$s', 'status': 'success', 'gasUsed': 1,
         'logsCut': false, 'logs': [{'address': '%2$s', 'data': '0x',
         'topics': ['%3$s', '0x000000000000000000000000%4$s', '0x%5$064x', '%1$s']}]}]}],
        """
            .formatted(XT, contract, topic, ORDER.user().bytes().toHex(), nonce);
    return whole(200, JSON, reportJson(INCLUDED, results));
  }

  private static HttpHandler order(String status) {
    return whole(
        200,
        JSON,
        """
        {'orderId': '%1$s', 'chainId': 1, 'user': '%2$s', 'transactionHash': '%1$s', 'fillDeadline': 1,
         'status': '%3$s', 'xtId': '%1$s', 'reason': 'Too little.'}
        """
            .formatted(XT, ORDER.user(), status));
  }

  private HttpHandler rpcResult(String result) {
    return rpcResponse("'result': " + result);
  }

  private HttpHandler rpcRevert(String data) {
    return rpcResponse(
        "'error': {'code': 3, 'message': 'execution reverted', 'data': '0x%s'}".formatted(data));
  }

  private HttpHandler rpcResponse(String outcome) {
    return exchange -> {
      var id = ApiJson.MAPPER.readTree(bodies.getLast()).path("id");
      whole(200, JSON, "{'jsonrpc': '2.0', 'id': %s, %s}".formatted(id, outcome)).handle(exchange);
    };
  }

  static String event(long id, StatusName status) {
    return "id:%d\ndata:{'id': %d, 'xtId': '%s', 'at': 0, 'event': '%s', 'status': '%s', 'final': %b}\n\n"
        .formatted(id, id, XT, status, status, status.hasEnded());
  }

  static HttpHandler report(StatusName status) {
    return whole(200, JSON, reportJson(status, ""));
  }

  private static String reportJson(StatusName status, String moreFields) {
    return """
    {'xtId': '%s', 'bindingHash': '%s', 'status': '%s', 'final': %b, 'chains': [], 'signers': [],
     'attempts': 1, 'queuedAt': 0, 'deadline': 0, %s
     'reason': {'kind': 'CUTOVER', 'summary': 'It was late.'}}
    """
        .formatted(XT, XT, status, status.hasEnded(), moreFields);
  }

  static HttpHandler accepted(XtId xt) {
    return whole(202, JSON, "{'xtId': '%s', 'status': 'QUEUED'}".formatted(xt));
  }

  private static HttpHandler waited(StatusName status) {
    var event = event(1, status).replace("id:1\ndata:", "");
    return whole(
        202, JSON, "{'xtId': '%s', 'status': '%s', 'timeline': [%s]}".formatted(XT, status, event));
  }

  private static HttpHandler overloaded(String retryAfter) {
    return exchange -> {
      exchange.getResponseHeaders().set("Retry-After", retryAfter);
      problem(503, "overloaded", "Later").handle(exchange);
    };
  }

  private static HttpHandler problem(int status, String name, String detail) {
    var problem =
        "{'type': '%s', 'title': 'No', 'status': %d, 'detail': '%s'}"
            .formatted(Problem.TYPE_PREFIX + name, status, detail);
    return whole(status, "application/problem+json", problem);
  }

  static HttpHandler whole(int status, String type, String body) {
    return exchange -> {
      begun(status, type, body).handle(exchange);
      exchange.close();
    };
  }

  /** Repeats a text until the client hangs up. */
  private HttpHandler endless(int status, String type, String start, String repeated) {
    return exchange -> {
      try {
        begun(status, type, start).handle(exchange);
        while (true) {
          exchange.getResponseBody().write(repeated.getBytes(UTF_8));
        }
      } finally {
        hungUp.countDown();
      }
    };
  }

  /** Sends the start of a response and leaves it open. Single quotes stand for double ones. */
  private static HttpHandler begun(int status, String type, String body) {
    return exchange -> {
      exchange.getResponseHeaders().set("Content-Type", type);
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body.replace('\'', '"').getBytes(UTF_8));
      exchange.getResponseBody().flush();
    };
  }
}
