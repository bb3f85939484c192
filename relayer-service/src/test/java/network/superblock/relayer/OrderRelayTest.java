package network.superblock.relayer;

import static java.util.Objects.requireNonNull;
import static network.superblock.relayer.Samples.A;
import static network.superblock.relayer.Samples.NOW;
import static network.superblock.relayer.Samples.ORDER;
import static network.superblock.relayer.Samples.PERMIT;
import static network.superblock.relayer.Samples.SIGNATURE;
import static network.superblock.relayer.Samples.SIGNED;
import static network.superblock.relayer.Samples.USER;
import static network.superblock.relayer.Samples.address;
import static network.superblock.relayer.Samples.key;
import static network.superblock.relayer.Samples.settings;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import network.superblock.api.ApiJson;
import network.superblock.api.Problem;
import network.superblock.api.order.RelayHeaders;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.StatusResponse;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.XtReason;
import network.superblock.client.SuperblockClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.queue.StatusName;
import network.superblock.relayer.postgres.OrderRepository;
import network.superblock.service.postgres.TestRepositories;
import network.superblock.testkit.SharedPostgres;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The relayer has a real Postgres, and a queue that answers as each test says. */
class OrderRelayTest {

  private static final String CALLER = "192.0.2.1";
  private static final TestRepositories DATABASE =
      new TestRepositories(
          SharedPostgres.databaseOf(OrderRelayTest.class), RelayerApplication.NAME);

  private final OrderRepository orders = DATABASE.of(OrderRepository.class);
  private final List<String> queries = new CopyOnWriteArrayList<>();
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final Map<XtId, StatusName> statuses = new ConcurrentHashMap<>();
  private final HttpServer queue;
  private final OrderRelay relay;
  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private final Set<Address> emptyOnB = ConcurrentHashMap.newKeySet();
  private volatile long feeCap = 10;
  private volatile boolean isSick;
  private volatile String overloaded = "";
  private volatile Instant now = NOW;

  OrderRelayTest() throws IOException {
    queue =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::serve);
    queue.start();
    var counted =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {OrderRepository.class},
            (_, method, arguments) -> {
              queries.add(method.getName());
              return method.invoke(orders, arguments);
            });
    var settings = settings(false, key(1), key(2), key(3));
    var funds =
        new KeyFunds(
            settings,
            (_, keys) ->
                keys.stream()
                    .map(it -> Wei.of(emptyOnB.contains(it) ? 7 : Long.MAX_VALUE))
                    .toList(),
            meters);
    relay =
        new OrderRelay(
            settings,
            new KeyPool(settings, funds),
            funds,
            (OrderRepository) counted,
            new SuperblockClient(URI.create("http://127.0.0.1:" + queue.getAddress().getPort())),
            ApiJson.MAPPER,
            () -> now,
            meters);
  }

  @BeforeAll
  static void migrate() {
    DATABASE.migrateTo("latest");
  }

  @AfterEach
  void clear() {
    queue.stop(0);
    DATABASE.client().sql("DELETE FROM relayed_order").then().block();
  }

  @Test
  void anOrderTakesTwoQueriesAndTwoCallsThatNameItsCallerAndUser() {
    relayed(SIGNED);

    assertThat(queries).containsExactly("withNonce", "start");
    assertThat(calls).containsExactly("prepare " + CALLER + " null", "xts " + CALLER + " " + USER);
    assertThat(post(reshaped()))
        .isInstanceOfSatisfying(
            RelayResult.Refused.class,
            it -> assertThat(it.refusal()).isEqualTo(RelayResult.Refusal.NONCE_TAKEN));
  }

  @Test
  void oneRoundFreesTheKeysOfAllCommitsAndForgetsTheirCallers() {
    statuses.put(relayed(SIGNED), StatusName.COMMITTED);
    statuses.put(relayed(ofUser(1)), StatusName.INCLUDED);
    calls.clear();
    assertThat(post(ofUser(2))).isInstanceOf(RelayResult.Overloaded.class);
    queries.clear();

    assertThat(relay.recordCommits()).isEmpty();

    assertThat(queries).containsExactly("openXts", "end");
    assertThat(calls).hasSize(1);
    assertThat(orders.findById(SIGNED.id()).map(row -> row.caller()).block()).isEmpty();
    relayed(ofUser(2));
  }

  @ParameterizedTest
  @ValueSource(strings = {"prepare", "xts"})
  void anOverloadedQueueMeansThatANewOrderIsNotTakenAndNothingCountsAgainstIt(String call) {
    overloaded = call;
    for (var i = 0; i < 4; i++) {
      assertThat(post(SIGNED)).isEqualTo(new RelayResult.Overloaded("Later"));
    }
    assertThat(orders.findById(SIGNED.id()).flux().toStream())
        .allMatch(row -> row.status() == OrderRepository.Status.REFUSED);

    overloaded = "";
    relayed(SIGNED);
    assertThat(calls.getLast()).endsWith(USER.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"prepare", "xts"})
  void anOrderThatWasTakenOutlastsAnOverload(String call) {
    end(relayed(SIGNED), StatusName.EXPIRED);
    overloaded = call;
    assertThat(post(SIGNED)).isInstanceOf(RelayResult.Busy.class);

    overloaded = "";
    now = now.plus(OrderRelay.PAUSE);
    assertThat(relay.retry(SIGNED.id()).block()).isInstanceOf(RelayResult.Relayed.class);
  }

  @Test
  void anXtThatTheQueueLacksIsSubmittedAgainWithTheSameNames() {
    var xt = relayed(SIGNED);

    assertThat(relay.recordCommits()).containsExactly(SIGNED.id());
    assertThat(relay.follow(SIGNED.id()).block()).isEqualTo(new RelayResult.Relayed(xt, true));
    assertThat(calls.getLast()).isEqualTo(calls.get(1));
  }

  @Test
  void anAbortedOrderGetsOneMoreXtAndNoCopyOfItNamesItsUser() {
    end(relayed(SIGNED), StatusName.ABORTED);
    var second = relayed(SIGNED);
    assertThat(calls.getLast()).endsWith("null");
    end(second, StatusName.ABORTED);

    assertThat(List.of(post(SIGNED), post(SIGNED)))
        .hasOnlyElementsOfType(RelayResult.Refused.class);
    relayed(reshaped());
    assertThat(calls.getLast()).endsWith("null");
  }

  @Test
  void emptyKeysArePassedOverAndNamed() {
    var first = SigningKey.fromHex(key(1)).address();
    emptyOnB.addAll(List.of(first, SigningKey.fromHex(key(2)).address()));

    end(relayed(SIGNED), StatusName.COMMITTED);
    calls.clear();
    end(relayed(ofUser(1)), StatusName.COMMITTED);

    assertThat(calls).filteredOn(it -> it.startsWith("prepare")).hasSize(1);
    var gauges = meters.get("superblock.relayer.key.affordable.orders");
    assertThat(gauges.tags("chain", "902", "address", first.toString()).gauge().value()).isZero();
    emptyOnB.add(SigningKey.fromHex(key(3)).address());
    assertThat(post(ofUser(2))).isInstanceOf(RelayResult.Unavailable.class);
  }

  @Test
  void aSickRollupRefusesNewOrdersAndLetsTakenOnesWaitWithoutAKey() {
    end(relayed(SIGNED), StatusName.EXPIRED);
    isSick = true;

    assertThat(post(ofUser(1))).isEqualTo(new RelayResult.Unavailable("Later"));
    assertThat(post(SIGNED)).isInstanceOf(RelayResult.Busy.class);
    assertThat(orders.openXts().toIterable()).isEmpty();
  }

  @Test
  void theFeeMustCoverTheGasAndTheL1Fees() {
    feeCap = 98;
    assertThat(post(SIGNED))
        .isEqualTo(
            new RelayResult.Refused(
                RelayResult.Refusal.FEE_TOO_LOW,
                "The order's fee is 50, and its gas costs 51 now"));
    feeCap = 96;
    relayed(SIGNED);
  }

  @Test
  void anOrderOutlastsARisingBaseFeeAndItsUserIsNotBlamed() {
    for (var dearer : List.of(30, 90, 150)) {
      end(relayed(SIGNED), StatusName.EXPIRED);
      feeCap = dearer;
    }
    assertThat(post(SIGNED)).asString().contains("waits for cheaper gas");

    feeCap = 80;
    now = now.plus(OrderRelay.PAUSE);
    assertThat(relay.retry(SIGNED.id()).block()).isInstanceOf(RelayResult.Relayed.class);
    assertThat(calls.getLast()).endsWith(USER.toString());
  }

  private void end(XtId xt, StatusName status) {
    statuses.put(xt, status);
    relay.recordCommits().forEach(id -> relay.follow(id).block());
    now = now.plus(OrderRelay.PAUSE);
  }

  private RelayResult post(SignedOrder order) {
    return requireNonNull(relay.relay(CALLER, order).block());
  }

  private XtId relayed(SignedOrder order) {
    return ((RelayResult.Relayed) post(order)).xt();
  }

  private static SignedOrder ofUser(int user) {
    return new SignedOrder(A, address(user), PERMIT, ORDER, SIGNATURE, null);
  }

  private static SignedOrder reshaped() {
    return new SignedOrder(A, USER, PERMIT, ORDER, SIGNATURE.slice(0, 64), null);
  }

  private void serve(HttpExchange exchange) throws IOException {
    var call = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
    var headers = exchange.getRequestHeaders();
    calls.add(
        String.join(
            " ", call, headers.getFirst(RelayHeaders.CALLER), headers.getFirst(RelayHeaders.USER)));
    var request = exchange.getRequestBody().readAllBytes();
    Object answer =
        call.equals(overloaded)
            ? problem("overloaded", 503)
            : switch (call) {
              case "prepare" -> prepare(ApiJson.MAPPER.readValue(request, UnsignedXt.class));
              case "xts" -> new StatusResponse(new XtId(SIGNED.id()), StatusName.QUEUED);
              case "statuses" ->
                  statuses.entrySet().stream()
                      .map(it -> new StatusResponse(it.getKey(), it.getValue()))
                      .toList();
              default -> problem("not-found", 404);
            };
    try (exchange) {
      exchange.getResponseHeaders().set("Content-Type", "application/json");

      exchange.sendResponseHeaders(answer instanceof Problem it ? it.status() : 200, 0);
      exchange.getResponseBody().write(ApiJson.MAPPER.writeValueAsBytes(answer));
    }
  }

  private static Problem problem(String name, int status) {
    return new Problem(Problem.TYPE_PREFIX + name, name, status, "Later", null, null, null);
  }

  private Object prepare(UnsignedXt xt) {
    if (emptyOnB.contains(requireNonNull(xt.serveFrom()))) {
      return PreparedXt.refused(
          new XtReason(
              XtReason.Kind.VOTED_DOWN,
              "insufficient funds",
              List.of(Samples.B),
              VoteRefusal.Cause.INVALID_TRANSACTION,
              null,
              null,
              null,
              null,
              null,
              null));
    }
    return isSick
        ? problem("sequencer-declined", 502)
        : OrderXtsTest.prepared(xt, feeCap, List.of());
  }
}
