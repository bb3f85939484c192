package network.superblock.gateway;

import static network.superblock.gateway.BridgedGateways.THEIRS;
import static network.superblock.gateway.BridgedGateways.headOf;
import static network.superblock.gateway.BridgedGateways.idsOf;
import static network.superblock.gateway.BridgedGateways.sdk;
import static network.superblock.gateway.BridgedGateways.until;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two gateways write what they hear to a Kafka that is away for a while. */
@Timeout(300)
@Tag("nightly")
class KafkaOutageIT {

  private final TestNetwork network = TestNetwork.startWithOwnBroker();

  @AfterEach
  void stop() {
    network.close();
  }

  @Test
  void whatIsGossipedIsWrittenOnceInSpiteOfAnOutageAndARestart(@TempDir Path directory) {
    var gateways = new BridgedGateways(network, directory);
    var first = gateways.start("first", true);
    var second = gateways.start("second", false, BridgedGateways.address(first));
    BridgedGateways.awaitMesh(first, THEIRS);
    BridgedGateways.awaitMesh(second, THEIRS);
    var blocks = Promises.chain(4);
    var peer = gateways.peer(THEIRS, BridgedGateways.address(second));
    peer.sdk().publish(blocks.getFirst(), Promises.list(0)).join();
    until("the first", () -> gateways.idsIn(THEIRS).containsAll(idsOf(blocks.getFirst(), 0)));

    network.stopBroker();
    peer.sdk().publish(blocks.get(1), Promises.list(1)).join();
    until("the second block", () -> headOf(sdk(first, THEIRS)) == 2);
    first.close();
    network.startBroker();
    until("the second", () -> gateways.idsIn(THEIRS).containsAll(idsOf(blocks.get(1), 1)));

    // Written while nobody publishes it, and then there is nobody else to write what is gossiped.
    gateways.order(THEIRS, 2, blocks.get(2));
    second.close();
    var again = gateways.start("first", true, peer.address());
    until("what was written meanwhile", () -> headOf(sdk(again, THEIRS)) == 3);
    BridgedGateways.awaitMesh(again, THEIRS);
    // It may have been published before anybody was there to hear it.
    peer.sdk().startCatchUp().join();
    until("the same at the peer", () -> headOf(peer.sdk()) == 3);
    peer.sdk().publish(blocks.get(3), Promises.list(3)).join();
    until("the last", () -> gateways.idsIn(THEIRS).containsAll(idsOf(blocks.get(3), 3)));

    var written = gateways.writtenByGateways(THEIRS);
    assertThat(written).doesNotHaveDuplicates();
    assertThat(gateways.idsIn(THEIRS))
        .doesNotContainAnyElementsOf(idsOf(blocks.get(2), 2))
        .hasSize(6);
  }
}
