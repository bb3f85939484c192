package network.superblock.relayer.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import network.superblock.relayer.domain.escrow.EscrowEvent.Escrow;
import org.junit.jupiter.api.Test;

class RelayerSimulationTest {

  @Test
  void aFewSeedsFillAndRefundOrdersAndLeaveSomeInEscrow() {
    assertThat(
            LongStream.range(0, 20)
                .boxed()
                .flatMap(seed -> RelayerSimulation.run(seed).stream())
                .distinct())
        .containsExactlyInAnyOrder(Escrow.FILLED, Escrow.REFUNDED, Escrow.OPEN);
  }

  @Test
  void aSeedGivesTheSameHistoryEachTime() {
    assertThat(RelayerSimulation.run(3)).isEqualTo(RelayerSimulation.run(3));
  }
}
