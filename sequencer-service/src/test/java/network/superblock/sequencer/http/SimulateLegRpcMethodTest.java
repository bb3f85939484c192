package network.superblock.sequencer.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.lang.reflect.InvocationHandler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import network.superblock.clients.execution.BuildResult;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.protocol.sequencer.BlockAttributes;
import network.superblock.protocol.sequencer.BlockClock;
import network.superblock.sequencer.TestRollup;
import network.superblock.service.clock.ManualClock;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulationJson;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class SimulateLegRpcMethodTest {

  @Test
  void aBlockThatArrivesMeanwhileDoesNotFailTheLeg() {
    var clock = new ManualClock(TestNetwork.SCHEDULE.genesis());
    try (var rollup = TestRollup.onAnvil(71_064, clock)) {
      var client = rollup.client();
      var hasMoved = new AtomicBoolean();
      InvocationHandler movesOnce =
          (_, method, arguments) -> {
            if (method.getName().equals("build") && !hasMoved.getAndSet(true)) {
              var built =
                  (BuildResult.Built) client.build((BlockAttributes) arguments[0], List.of());
              client.adopt(built.payload());
            }
            return method.invoke(client, arguments);
          };
      var blocks = new BlockClock(Duration.ofSeconds(1), rollup.mailbox());
      var method =
          new SimulateLegRpcMethod(rollup.builder(movesOnce), blocks, rollup.chain(), clock);
      var leg = rollup.leg(TestRollup.ALICE, TestRollup.BOB.address(), Bytes.EMPTY);

      var answer = method.answer(new SimulateLegRequest(List.of(leg.raw()), List.of()));

      assertThat(hasMoved).isTrue();
      assertThat(SimulationJson.answer(answer).result())
          .isInstanceOf(SimulationResult.Succeeded.class);
    }
  }
}
