package network.superblock.gateway;

import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.awaitility.Awaitility.await;
import static org.springframework.boot.test.context.SpringBootTest.WebEnvironment.RANDOM_PORT;

import java.nio.file.Path;
import network.superblock.testkit.ServiceBuilder;
import network.superblock.testkit.TestNetwork;
import network.superblock.testkit.TestNetworkLoader;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webtestclient.autoconfigure.AutoConfigureWebTestClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.web.reactive.server.WebTestClient;

/**
 * Shows the gateway's main job on a real Kafka and Postgres: it reads a sequencer's preconfirmation
 * from Kafka, gossips it to a libp2p peer and serves it over HTTP.
 */
@SpringBootTest(webEnvironment = RANDOM_PORT)
@ContextConfiguration(loader = GatewayApplicationIT.Setup.class)
@AutoConfigureWebTestClient(timeout = "90s")
@DirtiesContext
@Timeout(300)
class GatewayApplicationIT {

  @AutoClose private static final TestNetwork NETWORK = TestNetwork.start();
  private static final BridgedGateways GATEWAYS = new BridgedGateways(NETWORK, Path.of("target"));

  static final class Setup extends TestNetworkLoader {
    @Override
    protected ServiceBuilder service() {
      return GATEWAYS.prepare("first", /* publishes= */ true);
    }
  }

  @Test
  void gossipsASequencersPreconfirmation(
      @Autowired WebTestClient http, @Autowired ConfigurableApplicationContext gateway) {
    var chain = BridgedGateways.OURS;
    var peer = GATEWAYS.peer(chain, BridgedGateways.address(BridgedGateways.awaitChains(gateway)));
    BridgedGateways.awaitMesh(gateway, chain);
    var commitment = Promises.chain(1).getFirst();

    GATEWAYS.order(chain, 0, commitment);

    await().atMost(TIMEOUT).until(() -> BridgedGateways.headOf(peer.sdk()) == 1);
    http.get()
        .uri(
            "/api/v1/chains/{chain}/commitments/{hash}", chain, commitment.preconfirmation().hash())
        .exchange()
        .expectBody()
        .jsonPath("$.signed")
        .isEqualTo(Promises.hex(commitment));
  }
}
