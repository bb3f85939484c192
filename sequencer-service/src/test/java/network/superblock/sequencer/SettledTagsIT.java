package network.superblock.sequencer;

import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import network.superblock.api.network.HealthReport;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.embedded.TcpProxy;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.sequencer.l1.TestSettlement;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** A sequencer takes {@code safe} and {@code finalized} from L1. No publisher runs. */
@Timeout(240)
@Tag("acceptance")
class SettledTagsIT {

  @AutoClose private final TestNetwork network = TestNetwork.start();
  private final TestRollup rollup = network.closing(TestRollup.onAnvil(71_151, network.clock()));
  private final TestSettlement l1 = network.closing(new TestSettlement(rollup.chain()));
  private final TcpProxy line = network.proxyTo(l1.chain().url().getPort());
  private RunningSequencer sequencer;

  @BeforeEach
  void start() {
    var context =
        RunningSequencer.prepare(network, rollup)
            .withL1(l1.chain(), line)
            .set("superblock.l1.settlement", l1.address())
            .set("superblock.l1.poll", "100ms")
            .start();
    sequencer = new RunningSequencer(RunningService.of(context), context::close);
    sequencer.awaitReady().makeBlocks(network.clock(), 4);
  }

  @Test
  void theTagsFollowL1InEveryMethodAndOutlastItsOutage() {
    awaitReason("cannot be followed");
    assertThat(error("safe")).isEqualTo("safe block not found");
    l1.publish(rollup.chain(), own(2));
    l1.mine(2);
    l1.publish(rollup.chain(), own(4));
    line.heal();
    awaitTags(4, 2);

    // This creation code returns the number of the block that it runs in.
    var number = Map.of("data", "0x435f5260205ff3");
    assertThat(Hex.word(result("eth_call", number, "finalized"))).isEqualTo(AbiWord.of(2));
    assertThat(Hex.word(result("eth_call", number, Map.of("blockNumber", "safe"))))
        .isEqualTo(AbiWord.of(4));
    assertThat(result("eth_feeHistory", "0x1", "safe", List.of()).path("oldestBlock").asString())
        .isEqualTo("0x4");
    assertThat(result("eth_getLogs", Map.of("fromBlock", "finalized", "toBlock", "safe")))
        .isEmpty();

    l1.reorg(1);
    awaitTags(2, 2);
    l1.publish(rollup.chain(), own(3));
    l1.mine(2);
    awaitTags(3, 3);

    line.cut();
    l1.rollBackTo(1);
    awaitReason("cannot be followed");
    sequencer.makeBlocks(network.clock(), 2);
    awaitTags(3, 3);

    line.heal();
    awaitTags(2, 2);
    awaitUp();
    assertThat(sequencer.alarms()).isEmpty();
  }

  @Test
  void aForeignHeadIsNoTagAndRaisesAnAlarmEvenIfTheNextHeadIsRight() {
    line.heal();
    l1.publish(rollup.chain(), new BlockRef(new BlockNumber(2), AbiWord.of(666)));
    awaitReason("which is not on the rollup's chain");
    assertThat(error("safe")).contains("not on this node's chain");

    l1.publish(rollup.chain(), own(3));
    l1.mine(2);
    awaitTags(3, 3);
    assertThat(sequencer.alarms()).isEmpty();

    sequencer.makeBlocks(network.clock(), 30);
    await().atMost(TIMEOUT).until(sequencer::alarms, List.of("ForeignHead")::equals);
    sequencer.awaitMetric("superblock_sequencer_alarms_total\\{kind=\"ForeignHead\".*} 1");
    awaitUp();
  }

  private BlockRef own(long number) {
    return rollup.client().block(new BlockNumber(number)).orElseThrow().ref();
  }

  private void awaitTags(long safe, long finalized) {
    await()
        .atMost(TIMEOUT)
        .until(
            () -> List.of(hashOf("safe"), hashOf("finalized")),
            List.of(own(safe).hash().toString(), own(finalized).hash().toString())::equals);
  }

  private String hashOf(String tag) {
    return sequencer.call("eth_getBlockByNumber", tag, false).at("/result/hash").asString("");
  }

  private String error(String tag) {
    return sequencer.call("eth_getBlockByNumber", tag, false).at("/error/message").asString("");
  }

  private JsonNode result(String method, Object... parameters) {
    var response = sequencer.call(method, parameters);
    assertThat(response.has("result")).as("%s", response).isTrue();
    return response.get("result");
  }

  private void awaitReason(String words) {
    await()
        .atMost(TIMEOUT)
        .until(
            () -> sequencer.service().health("settlement"),
            health -> health.reason().contains(words));
  }

  private void awaitUp() {
    await()
        .atMost(TIMEOUT)
        .until(() -> sequencer.service().health("settlement"), HealthReport::isUp);
  }
}
