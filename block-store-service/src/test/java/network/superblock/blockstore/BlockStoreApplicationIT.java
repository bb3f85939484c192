package network.superblock.blockstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.boot.test.context.SpringBootTest.WebEnvironment.RANDOM_PORT;

import network.superblock.protocol.message.BlockVerdict;
import network.superblock.testkit.ServiceBuilder;
import network.superblock.testkit.TestNetwork;
import network.superblock.testkit.TestNetworkLoader;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webtestclient.autoconfigure.AutoConfigureWebTestClient;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.web.reactive.server.WebTestClient;

/**
 * Shows the block store's main job on a real Kafka, Postgres and L1: it validates a rollup's block,
 * publishes its verdict and serves the block. The test plays the sequencer and the publisher.
 */
@SpringBootTest(webEnvironment = RANDOM_PORT)
@ContextConfiguration(loader = BlockStoreApplicationIT.Setup.class)
@AutoConfigureWebTestClient(timeout = "90s")
@DirtiesContext
@Timeout(300)
class BlockStoreApplicationIT {

  @AutoClose private static final TestNetwork NETWORK = TestNetwork.start();
  private static final TestRollup ROLLUP = new TestRollup(TestStore.A);
  private static final TestStore STORE = new TestStore(TestStore.afterAllBlocks(NETWORK), ROLLUP);

  static final class Setup extends TestNetworkLoader {
    @Override
    protected ServiceBuilder service() {
      return STORE.replica("a");
    }
  }

  @Test
  void acceptsAValidBlockAndServesIt(@Autowired WebTestClient http) {
    STORE.publisher.open();
    var block = ROLLUP.moveOn("a payment");

    STORE.submit(block);

    assertThat(STORE.verdicts.on(block)).isInstanceOf(BlockVerdict.Accepted.class);
    http.get()
        .uri("/api/v1/chains/{chain}/blocks/latest", ROLLUP.chain())
        .exchange()
        .expectBody()
        .jsonPath("$.hash")
        .isEqualTo(block.hash().toString());
  }
}
