package network.superblock.sequencer.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import network.superblock.clients.execution.BuildResult;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.planning.Round;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.protocol.sequencer.clock.BlockClock;
import network.superblock.sequencer.TestRollup;
import network.superblock.sequencer.calls.PublicClient;
import network.superblock.service.clock.ManualClock;
import network.superblock.service.simulation.AnnouncedBlock;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulationJson;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class SimulateLegRpcMethodTest {

  private final ManualClock clock = new ManualClock(TestNetwork.SCHEDULE.genesis());
  @AutoClose private final TestRollup rollup = TestRollup.onAnvil(71_064, clock);
  private final BlockClock blocks = new BlockClock(Duration.ofSeconds(1), rollup.mailbox());
  private final List<Duration> pauses = new ArrayList<>();

  @Test
  void aBlockThatArrivesMeanwhileDoesNotFailTheLeg() {
    var before = rollup.client().head();
    var moving =
        rollup.client((_, method, arguments) -> {
          if (method.getName().equals("simulation")) {
            var next = blocks.after(before.ref(), before.timestamp(), clock.instant());
            var built = (BuildResult.Built) rollup.client().build(next, List.of());
            rollup.client().adopt(built.payload());
          }
          return method.invoke(rollup.client(), arguments);
        });

    assertThat(simulate(moving)).isInstanceOf(SimulationResult.Succeeded.class);
    assertThat(rollup.client().head().parentHash()).isEqualTo(before.hash());
  }

  @Test
  void waitsForABlockThatIsDueBeforeTheLegMayHaveEnded() {
    simulate(rollup.client());
    assertThat(pauses).isEmpty();

    clock.advance(Duration.ofMillis(980));

    assertThat(simulate(rollup.client())).isInstanceOf(SimulationResult.Succeeded.class);
    assertThat(pauses).singleElement().matches(pause -> pause.toMillis() > 20);
  }

  @Test
  void aLaterRoundRunsInTheBlockOfTheFirst() {
    var method = methodOn(rollup.client());
    var leg = payment();
    var question = question(nextBlock(), leg);
    var first = SimulationJson.answer(method.answer(question));
    var head = rollup.client().head();
    var next = blocks.after(head.ref(), head.timestamp(), clock.instant());
    var built = (BuildResult.Built) rollup.client().build(next, leg);
    rollup.client().adopt(built.payload());

    assertThat(SimulationJson.answer(method.answer(question))).isEqualTo(first);
    assertThat(first.result()).isInstanceOf(SimulationResult.Succeeded.class);
    // On the new head the payment's nonce is used.
    assertThat(SimulationJson.answer(method.answer(question(nextBlock(), leg))).result())
        .isInstanceOf(SimulationResult.Failed.class);
  }

  @Test
  void refusesABlockWhoseNumberDoesNotFollowItsParent() {
    var json = SimulationJson.write(nextBlock());
    json.withObjectProperty("parent").put("number", 0);
    var question = question(SimulationJson.block(json), payment());

    assertThatThrownBy(() -> methodOn(rollup.client()).answer(question))
        .hasMessageContaining("does not have the block's parent");
  }

  private SimulationResult simulate(ExecutionClient client) {
    return SimulationJson.answer(methodOn(client).answer(question(nextBlock(), payment())))
        .result();
  }

  private AnnouncedBlock nextBlock() {
    return SimulationJson.block(methodOn(rollup.client()).nextBlock(rollup.client()));
  }

  private SimulateLegRpcMethod methodOn(ExecutionClient client) {
    var clients = new PublicClient(client, Optional.empty());
    return new SimulateLegRpcMethod(clients, rollup.coordinator(), blocks, clock, pauses::add);
  }

  private List<Bytes> payment() {
    return List.of(rollup.leg(TestRollup.ALICE, TestRollup.BOB.address(), Bytes.EMPTY).raw());
  }

  private SimulateLegRequest question(AnnouncedBlock block, List<Bytes> leg) {
    var round = new Round(rollup.chain(), new TreeSet<>(), List.of(), false);
    return SimulateLegRequest.signed(round, block, leg);
  }
}
