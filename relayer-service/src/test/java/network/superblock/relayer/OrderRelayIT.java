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

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import network.superblock.api.ApiJson;
import network.superblock.api.order.SignedOrder;
import network.superblock.client.SuperblockClient;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import network.superblock.relayer.postgres.OrderRepository;
import network.superblock.service.postgres.TestRepositories;
import network.superblock.testkit.SharedPostgres;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The relayer has a real Postgres, and a queue that responds as each test says. */
@Tag("acceptance")
class OrderRelayIT {

  private static final String CALLER = "192.0.2.1";
  private static final TestRepositories DATABASE =
      new TestRepositories(SharedPostgres.databaseOf(OrderRelayIT.class), RelayerApplication.NAME);

  private final OrderRepository orders = DATABASE.of(OrderRepository.class);
  private final List<String> queries = new CopyOnWriteArrayList<>();
  @AutoClose private final ScriptedQueue queue = new ScriptedQueue();
  private final OrderRelay relay;
  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private volatile Instant now = NOW;

  OrderRelayIT() {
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
                    .map(it -> Wei.of(queue.emptyOnB.contains(it) ? 7 : Long.MAX_VALUE))
                    .toList(),
            meters);
    relay =
        new OrderRelay(
            settings,
            new KeyPool(settings, funds),
            funds,
            (OrderRepository) counted,
            new SuperblockClient(queue.url()),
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
    DATABASE.client().sql("DELETE FROM relayed_order").then().block();
  }

  @Test
  void anOrderTakesTwoQueriesAndTwoCallsThatNameItsCallerAndUser() {
    relayed(SIGNED);

    assertThat(queries).containsExactly("withNonce", "start");
    assertThat(queue.calls)
        .containsExactly("prepare " + CALLER + " null", "xts " + CALLER + " " + USER);
    assertThat(post(reshaped()))
        .isInstanceOfSatisfying(
            RelayResult.Refused.class,
            it -> assertThat(it.refusal()).isEqualTo(RelayResult.Refusal.NONCE_TAKEN));
  }

  @Test
  void oneRoundFreesTheKeysOfAllCommitsAndForgetsTheirCallers() {
    queue.statuses.put(relayed(SIGNED), StatusName.COMMITTED);
    queue.statuses.put(relayed(ofUser(1)), StatusName.INCLUDED);
    queue.calls.clear();
    assertThat(post(ofUser(2))).isInstanceOf(RelayResult.Overloaded.class);
    queries.clear();

    assertThat(relay.recordCommits()).isEmpty();

    assertThat(queries).containsExactly("openXts", "end");
    assertThat(queue.calls).hasSize(1);
    assertThat(orders.findById(SIGNED.id()).map(row -> row.caller()).block()).isEmpty();
    relayed(ofUser(2));
  }

  @ParameterizedTest
  @ValueSource(strings = {"prepare", "xts"})
  void anOverloadedQueueMeansThatANewOrderIsNotTakenAndNothingCountsAgainstIt(String call) {
    queue.overloaded = call;
    for (var i = 0; i < 4; i++) {
      assertThat(post(SIGNED)).isEqualTo(new RelayResult.Overloaded("Later"));
    }
    assertThat(orders.findById(SIGNED.id()).flux().toStream())
        .allMatch(row -> row.status() == OrderRepository.Status.REFUSED);

    queue.overloaded = "";
    relayed(SIGNED);
    assertThat(queue.calls.getLast()).endsWith(USER.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"prepare", "xts"})
  void anOrderThatWasTakenOutlastsAnOverload(String call) {
    end(relayed(SIGNED), StatusName.EXPIRED);
    queue.overloaded = call;
    assertThat(post(SIGNED)).isInstanceOf(RelayResult.Busy.class);

    queue.overloaded = "";
    now = now.plus(OrderRelay.RETRY_DELAY);
    assertThat(relay.retry(SIGNED.id()).block()).isInstanceOf(RelayResult.Relayed.class);
  }

  @Test
  void anXtThatTheQueueLacksIsSubmittedAgainWithTheSameNames() {
    var xt = relayed(SIGNED);

    assertThat(relay.recordCommits()).containsExactly(SIGNED.id());
    assertThat(relay.follow(SIGNED.id()).block()).isEqualTo(new RelayResult.Relayed(xt, true));
    assertThat(queue.calls.getLast()).isEqualTo(queue.calls.get(1));
  }

  @Test
  void anAbortedOrderGetsOneMoreXtAndNoCopyOfItNamesItsUser() {
    end(relayed(SIGNED), StatusName.ABORTED);
    var second = relayed(SIGNED);
    assertThat(queue.calls.getLast()).endsWith("null");
    end(second, StatusName.ABORTED);

    assertThat(List.of(post(SIGNED), post(SIGNED)))
        .hasOnlyElementsOfType(RelayResult.Refused.class);
    relayed(reshaped());
    assertThat(queue.calls.getLast()).endsWith("null");
  }

  @Test
  void emptyKeysArePassedOverAndNamed() {
    var first = SigningKey.fromHex(key(1)).address();
    queue.emptyOnB.addAll(List.of(first, SigningKey.fromHex(key(2)).address()));

    end(relayed(SIGNED), StatusName.COMMITTED);
    queue.calls.clear();
    end(relayed(ofUser(1)), StatusName.COMMITTED);

    assertThat(queue.calls).filteredOn(it -> it.startsWith("prepare")).hasSize(1);
    var gauges = meters.get("superblock.relayer.key.affordable.orders");
    assertThat(gauges.tags("chain", "902", "address", first.toString()).gauge().value()).isZero();
    queue.emptyOnB.add(SigningKey.fromHex(key(3)).address());
    assertThat(post(ofUser(2))).isInstanceOf(RelayResult.Unavailable.class);
  }

  @Test
  void aSickRollupRefusesNewOrdersAndLetsTakenOnesWaitWithoutAKey() {
    end(relayed(SIGNED), StatusName.EXPIRED);
    queue.isSick = true;

    assertThat(post(ofUser(1))).isEqualTo(new RelayResult.Unavailable("Later"));
    assertThat(post(SIGNED)).isInstanceOf(RelayResult.Busy.class);
    assertThat(orders.openXts().toIterable()).isEmpty();
  }

  @Test
  void theFeeMustCoverTheGasAndTheL1Fees() {
    queue.feeCap = 98;
    assertThat(post(SIGNED))
        .isEqualTo(
            new RelayResult.Refused(
                RelayResult.Refusal.FEE_TOO_LOW,
                "The order's fee is 50, and its gas costs 51 now"));
    queue.feeCap = 96;
    relayed(SIGNED);
  }

  @Test
  void anOrderOutlastsARisingBaseFeeAndItsUserIsNotBlamed() {
    for (var feeCap : List.of(30, 90, 150)) {
      end(relayed(SIGNED), StatusName.EXPIRED);
      queue.feeCap = feeCap;
    }
    assertThat(post(SIGNED)).asString().contains("waits for cheaper gas");

    queue.feeCap = 80;
    now = now.plus(OrderRelay.RETRY_DELAY);
    assertThat(relay.retry(SIGNED.id()).block()).isInstanceOf(RelayResult.Relayed.class);
    assertThat(queue.calls.getLast()).endsWith(USER.toString());
  }

  private void end(XtId xt, StatusName status) {
    queue.statuses.put(xt, status);
    relay.recordCommits().forEach(id -> relay.follow(id).block());
    now = now.plus(OrderRelay.RETRY_DELAY);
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
}
