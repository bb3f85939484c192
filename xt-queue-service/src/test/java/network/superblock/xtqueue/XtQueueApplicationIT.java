package network.superblock.xtqueue;

import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.boot.test.context.SpringBootTest.WebEnvironment.RANDOM_PORT;

import network.superblock.api.ApiJson;
import network.superblock.api.xt.XtSubmission;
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
 * Shows the queue's main job on a real Kafka and Postgres: it admits an xT, offers it to the
 * publisher and reports its status. The test plays the publisher and the sequencers.
 */
@SpringBootTest(webEnvironment = RANDOM_PORT)
@ContextConfiguration(loader = XtQueueApplicationIT.Setup.class)
@AutoConfigureWebTestClient(timeout = "90s")
@DirtiesContext
@Timeout(300)
class XtQueueApplicationIT {

  @AutoClose private static final TestNetwork NETWORK = TestNetwork.start();

  static final class Setup extends TestNetworkLoader {
    @Override
    protected ServiceBuilder service() {
      return new ManualRegistry().queue(NETWORK, "queue");
    }
  }

  @Test
  void offersASubmittedXtAndReportsItsCommit(
      @Autowired WebTestClient http, @Autowired ApplicationContext context) {
    RunningService.of(context).awaitReady();
    var publisher = NETWORK.closing(new TestPublisher(NETWORK));
    publisher.nextSlot();
    var xt = new Wallet(1).xt(Wallet.A, Wallet.B);

    http.post()
        .uri("/api/v1/xts")
        .contentType(MediaType.APPLICATION_JSON)
        .bodyValue(ApiJson.MAPPER.writeValueAsString(XtSubmission.of(xt)))
        .exchange()
        .expectStatus()
        .isAccepted();

    publisher.awaitStart(xt.id());
    assertThat(publisher.offersOf(xt.id()).getFirst().bundle().xts()).containsExactly(xt);
    publisher.votesFor(xt.id());

    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            http.get()
                .uri("/api/v1/xts/{id}", xt.id())
                .exchange()
                .expectBody()
                .jsonPath("$.status")
                .isEqualTo("COMMITTED"));
  }
}
