package network.superblock.slot;

import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.boot.test.context.SpringBootTest.WebEnvironment.RANDOM_PORT;

import network.superblock.protocol.message.SlotRecord.Outcome;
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
 * Shows the publisher's main job on a real Kafka: it runs the two-phase commit of an xT and seals
 * the slot. The test writes the records of the queue, the sequencers and the block store.
 */
@SpringBootTest(webEnvironment = RANDOM_PORT)
@ContextConfiguration(loader = SlotServiceApplicationIT.Setup.class)
@AutoConfigureWebTestClient(timeout = "90s")
@DirtiesContext
@Timeout(300)
class SlotServiceApplicationIT {

  @AutoClose private static final TestNetwork NETWORK = TestNetwork.start();
  private static final Participants PARTICIPANTS = new Participants(NETWORK);
  private static final Replica.Observer OBSERVER = new Replica.Observer();

  static final class Setup extends TestNetworkLoader {
    @Override
    protected ServiceBuilder service() {
      return Replica.prepare(NETWORK, "one").withBean(SlotObserver.class, OBSERVER);
    }
  }

  @Test
  void commitsAnXtThatAllRollupsVoteForAndPutsItIntoASuperblock(
      @Autowired WebTestClient http, @Autowired ConfigurableApplicationContext context) {
    var leader = new Replica(NETWORK, context, OBSERVER).elect();

    var start = PARTICIPANTS.startXt();
    PARTICIPANTS.voteFor(start);
    assertThat(PARTICIPANTS.awaitDecision(start).decision().isCommit()).isTrue();

    PARTICIPANTS.deliver(start).forEach(verdict -> leader.awaitReceived(verdict, 1));
    var closed = PARTICIPANTS.endSlot();
    var superblock = (Outcome.Built) closed.outcome();
    assertThat(superblock.xts()).containsOnlyKeys(start.instance());

    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            http.get()
                .uri("/api/v1/slots/{slot}", closed.slot().value())
                .exchange()
                .expectBody()
                .jsonPath("$.closing.superblock.hash")
                .isEqualTo(superblock.hash().toString()));
  }
}
