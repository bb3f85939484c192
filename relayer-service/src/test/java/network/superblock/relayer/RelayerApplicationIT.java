package network.superblock.relayer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.boot.test.context.SpringBootTest.WebEnvironment.RANDOM_PORT;

import java.time.InstantSource;
import java.util.List;
import network.superblock.api.ApiJson;
import network.superblock.api.order.OnchainOrderReport;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.relayer.domain.EscrowLifecycle;
import network.superblock.relayer.domain.EscrowedOrder;
import network.superblock.relayer.postgres.OnchainOrderRepository;
import network.superblock.relayer.postgres.OnchainOrderRow;
import network.superblock.service.postgres.JsonRows;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.ServiceBuilder;
import network.superblock.testkit.TestNetwork;
import network.superblock.testkit.TestNetworkLoader;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webtestclient.autoconfigure.AutoConfigureWebTestClient;
import org.springframework.context.ApplicationContext;
import org.springframework.http.MediaType;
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

    var first = postOrder(http).expectStatus().isAccepted().returnResult().getResponseHeaders();
    assertThat(QUEUE.calls).filteredOn(call -> call.startsWith("xts ")).isNotEmpty();

    postOrder(http).expectHeader().location(String.valueOf(first.getLocation()));
    assertThat(QUEUE.calls).filteredOn(call -> call.startsWith("prepare ")).hasSize(1);
  }

  @Test
  void reportsAnOnchainOrderOnceItIsStored(
      @Autowired WebTestClient http, @Autowired OnchainOrderRepository table) {
    var id = AbiWord.of(7);
    var terms =
        new EscrowedOrder.Terms(
            id,
            Samples.A,
            Samples.APP,
            Samples.USER,
            Samples.NOW.plusSeconds(9),
            Samples.TOKEN,
            Samples.FEE,
            true);
    var row =
        OnchainOrderRow.of(EscrowLifecycle.toRefund(terms), AbiWord.of(8), 0, Bytes.EMPTY, "Late");
    http.get().uri("/api/v1/orders/7").exchange().expectStatus().isBadRequest();
    http.get().uri("/api/v1/orders/" + id).exchange().expectStatus().isNotFound();

    table.insert(new JsonRows(List.of(row)), Samples.NOW).block();

    var body =
        http.get().uri("/api/v1/orders/" + id).exchange().returnResult().getResponseBodyContent();
    assertThat(ApiJson.MAPPER.readValue(body, OnchainOrderReport.class))
        .isEqualTo(
            new OnchainOrderReport(
                id,
                Samples.A,
                Samples.USER,
                AbiWord.of(8),
                terms.fillDeadline().getEpochSecond(),
                OnchainOrderReport.OrderStatus.OPEN,
                null,
                "Late",
                null));
  }

  private static WebTestClient.ResponseSpec postOrder(WebTestClient http) {
    return http.post()
        .uri("/api/v1/orders")
        .contentType(MediaType.APPLICATION_JSON)
        .bodyValue(ApiJson.MAPPER.writeValueAsString(Samples.SIGNED))
        .exchange();
  }
}
