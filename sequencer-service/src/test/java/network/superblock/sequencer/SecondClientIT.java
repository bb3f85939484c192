package network.superblock.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.superblock.clients.execution.BuildResult;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.sequencer.calls.SecondClient;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two real geths: one builds the blocks, and the other executes users' calls. */
@Timeout(240)
@Tag("acceptance")
class SecondClientIT {

  /** This creation code returns the hash of the block before the one that it runs in. */
  private static final Map<String, String> PARENT = Map.of("data", "0x60014303405f5260205ff3");

  @Test
  void executesUsersCallsOnTheNewestBlockAndNeverHandsThemToTheFirstClient() {
    try (var network = TestNetwork.start().inRealTime(ScriptedPublisher.longSlots());
        var rollup = TestRollup.onGeth(71_143);
        var second = rollup.secondGeth()) {
      var settings = new HashMap<String, Object>();
      settings.put("superblock.sequencer.second-client.node", second.node().rpc());
      settings.put("superblock.sequencer.second-client.engine", second.engine());
      settings.put("superblock.sequencer.second-client.jwt-secret-file", second.jwtSecret());
      try (var sequencer = RunningSequencer.start(network, rollup, settings)) {
        sequencer.awaitReady();
        // The sequencer first makes the blocks that fell due while it started, all at once.
        var ready = Instant.now();
        var timeout = Duration.ofMinutes(1);
        await().atMost(timeout).until(() -> rollup.client().head().timestamp().isAfter(ready));
        var height = rollup.client().head().number().value();
        var copy = JsonRpcClient.of(second.node().rpc());
        await().atMost(timeout).until(() -> Hex.quantity(copy.call("eth_blockNumber")) >= height);
        rollup.awaitBlocks(2);
        var head = rollup.client().head();
        var response = sequencer.call("eth_call", PARENT, Hex.of(head.number().value()));
        assertThat(response.path("result").asString(""))
            .as("%s", response)
            .isEqualTo(head.parentHash().toString());
        var logs = sequencer.call("eth_getLogs", Map.of("fromBlock", "earliest"));
        assertThat(logs.required("result")).isNotEmpty();

        second.node().close();
        assertThat(sequencer.call("eth_call", PARENT).at("/error/code").asInt()).isEqualTo(-32603);
        assertThat(sequencer.call("eth_blockNumber").has("result")).isTrue();
        rollup.awaitBlocks(2);
      }
    }
  }

  @Test
  void followsTheFirstClientWhenThatReplacesBlocks() {
    try (var rollup = TestRollup.onGeth(71_144);
        var geth = rollup.secondGeth()) {
      var first = rollup.client();
      var second = TestRollup.clientOf(geth);
      var copier = new SecondClient(first, second);
      var sibling = next(first, 2);
      for (var i = 0; i < 3; i++) {
        first.adopt(next(first, 1));
      }
      copier.catchUp();
      assertThat(second.head().number().value()).isEqualTo(4);

      first.adopt(sibling);
      copier.catchUp();

      assertThat(second.head()).isEqualTo(sibling.header());
    }
  }

  private static Payload next(ExecutionClient client, int seconds) {
    var head = client.head();
    var time = head.timestamp().plusSeconds(seconds);
    var attributes = BlockAttributes.after(head.ref(), time, TestRollup.ALICE.address());
    return ((BuildResult.Built) client.build(attributes, List.of())).payload();
  }
}
