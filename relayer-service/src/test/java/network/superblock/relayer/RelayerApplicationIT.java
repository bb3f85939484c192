package network.superblock.relayer;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.boot.test.context.SpringBootTest.WebEnvironment.RANDOM_PORT;

import java.math.BigInteger;
import java.net.URI;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import network.superblock.api.ApiJson;
import network.superblock.api.order.OnchainOrderReport;
import network.superblock.api.order.OrderReport;
import network.superblock.client.RelayerApi;
import network.superblock.client.SuperblockClient;
import network.superblock.contracts.OrdersContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.relayer.domain.escrow.EscrowEvent;
import network.superblock.relayer.domain.escrow.EscrowInput;
import network.superblock.relayer.domain.escrow.EscrowedOrder;
import network.superblock.relayer.postgres.OnchainOrderRepository;
import network.superblock.relayer.postgres.RelayerStore;
import network.superblock.testkit.RecordedMetrics;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.ServiceBuilder;
import network.superblock.testkit.TestNetwork;
import network.superblock.testkit.TestNetworkLoader;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webtestclient.autoconfigure.AutoConfigureWebTestClient;
import org.springframework.context.ApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.web.reactive.server.WebTestClient;

/**
 * Shows the relayer's main job on a real Postgres: it turns a signed order into one xT, however
 * often the order is posted. The relayer uses no Kafka, and the test plays the queue.
 */
@SpringBootTest(webEnvironment = RANDOM_PORT)
@ContextConfiguration(loader = RelayerApplicationIT.Setup.class)
@AutoConfigureWebTestClient(timeout = "90s")
@DirtiesContext
@Timeout(300)
class RelayerApplicationIT {

  @AutoClose private static final ScriptedNetwork QUEUE = new ScriptedNetwork();
  @AutoClose private static final TestNetwork NETWORK = TestNetwork.start();

  static final class Setup extends TestNetworkLoader {
    @Override
    protected ServiceBuilder service() {
      return NETWORK
          .service(RelayerApplication.class, RelayerApplication.NAME)
          .withDatabase()
          .withClock(InstantSource.fixed(Samples.NOW))
          .set("relayer.network", QUEUE.url())
          .set("relayer.chains", Samples.A + "," + Samples.B)
          .set("relayer.mailbox", Samples.MAILBOX)
          .set("relayer.keys", Samples.key(1))
          .set("relayer.fee-recipient", Samples.RECIPIENT)
          .set("relayer.other-tokens-free", true);
    }
  }

  @Test
  void submitsOneXtForAnOrder(
      @Autowired WebTestClient http, @Autowired ApplicationContext context) {
    RunningService.of(context).awaitReady();

    var first =
        postOrder(http).expectStatus().is2xxSuccessful().returnResult().getResponseHeaders();
    assertThat(QUEUE.calls).filteredOn(call -> call.startsWith("xts ")).isNotEmpty();

    postOrder(http).expectHeader().location(String.valueOf(first.getLocation()));
    assertThat(QUEUE.calls).filteredOn(call -> call.startsWith("prepare ")).hasSize(1);
  }

  @Test
  void listsASignedOrderWithoutItsAmountsWhileItCanStillRun(
      @Autowired WebTestClient http, @Autowired ApplicationContext context) {
    var relayer = clientOf(context);
    postOrder(http).expectStatus().is2xxSuccessful();

    assertThat(relayer.ordersOf(Samples.USER, null, null).items())
        .singleElement()
        .matches(it ->
            it.status() == OrderReport.OrderStage.OPEN
                && it.xtId() != null
                && it.amounts() == null);
    for (var query : List.of("", "?user=7", "?user=" + Samples.USER + "&cursor=MTIz")) {
      http.get().uri("/api/v1/orders" + query).exchange().expectStatus().isBadRequest();
    }
  }

  @Test
  void reportsListsAndStreamsOnchainOrders(
      @Autowired WebTestClient http,
      @Autowired ApplicationContext context,
      @Autowired RelayerLoop loop,
      @Autowired RelayerStore store) {
    var relayer = clientOf(context);
    var id = AbiWord.of(7);
    http.get().uri("/api/v1/orders/7").exchange().expectStatus().isBadRequest();
    http.get().uri("/api/v1/orders/" + id).exchange().expectStatus().isNotFound();
    var events = relayer.events(id).mapNotNull(ServerSentEvent::data).cache();
    var first = events.next().toFuture();

    loop.apply(
        Samples.A,
        () -> new EscrowInput.BlocksRead(List.of(opened(7), opened(8)), List.of()),
        () -> {});
    assertThat(first.join())
        .isEqualTo(relayer.order(id))
        .matches(it -> "Too large".equals(it.reason()));

    var refunded =
        new EscrowInput.Closed(id, new EscrowEvent.Observed(EscrowEvent.Escrow.REFUNDED, 2));
    var closing =
        new OnchainOrderRepository.Closing(id, AbiWord.of(9), BigInteger.TEN, BigInteger.ONE);
    loop.apply(
        Samples.A,
        () -> new EscrowInput.BlocksRead(List.of(), List.of(refunded)),
        () -> store.describe(List.of(closing)));
    assertThat(requireNonNull(events.blockLast()).status())
        .isEqualTo(OnchainOrderReport.OrderStatus.REFUNDED);

    var page = relayer.ordersOf(Samples.APP, 1, null);
    var last = relayer.ordersOf(Samples.APP, 1, page.next());
    assertThat(page.items()).map(OrderReport::orderId).containsExactly(AbiWord.of(8));
    assertThat(last.next()).isNull();
    assertThat(last.items().getFirst().refund())
        .isEqualTo(new OrderReport.OrderRefund(AbiWord.of(9), BigInteger.TEN, BigInteger.ONE));
    assertThat(last.items().getFirst().amounts())
        .isEqualTo(
            new OrderReport.OrderAmounts(
                Samples.TOKEN,
                BigInteger.valueOf(99),
                Samples.TOKEN,
                Samples.FEE,
                BigInteger.TWO,
                Samples.APP,
                Samples.USER,
                Samples.B,
                Samples.TOKEN,
                BigInteger.TEN));
  }

  @Test
  @Tag("acceptance")
  void anOrderThatStaysInEscrowRaisesAnAlert(
      @Autowired ApplicationContext context, @Autowired RelayerLoop loop) {
    var service = RunningService.of(context);
    service.awaitReady();
    var overdue = opened(6, Samples.TOKEN, Samples.NOW.minusSeconds(301));

    loop.apply(Samples.A, () -> new EscrowInput.BlocksRead(List.of(overdue), List.of()), () -> {});

    RecordedMetrics.assertRaises("RefundOverdue", service.base());
  }

  private static EscrowInput.Opened opened(int number) {
    return opened(number, Samples.APP, Samples.NOW.plusSeconds(900));
  }

  private static EscrowInput.Opened opened(int number, Address user, Instant deadline) {
    var call =
        OrdersContract.open(
            new OrdersContract.OnchainOrder(
                Samples.TOKEN,
                BigInteger.valueOf(99),
                BigInteger.ONE,
                deadline.getEpochSecond(),
                BigInteger.TWO,
                Samples.ORDER));
    var deposit =
        new EscrowedOrder.Deposit(
            AbiWord.of(number),
            Samples.A,
            Samples.ORDERS,
            user,
            deadline,
            Samples.TOKEN,
            BigInteger.TWO,
            true,
            1);
    return new EscrowInput.Opened(
        deposit, AbiWord.of(1), call.slice(4, call.size()), Optional.of("Too large"), false);
  }

  private static RelayerApi clientOf(ApplicationContext context) {
    RunningService.of(context).awaitReady();
    var port = context.getEnvironment().getProperty("local.server.port");
    return new SuperblockClient(URI.create("http://127.0.0.1:" + port)).relayer();
  }

  private static WebTestClient.ResponseSpec postOrder(WebTestClient http) {
    return http.post()
        .uri("/api/v1/orders")
        .contentType(MediaType.APPLICATION_JSON)
        .bodyValue(ApiJson.MAPPER.writeValueAsString(Samples.SIGNED))
        .exchange();
  }
}
