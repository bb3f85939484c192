package network.superblock.relayer.sponsored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class SponsoredTxGasTest {
  @Test
  void theEstimateGivesUpItsMarginToFitALegWithTwoCalls() {
    var gas = new SponsoredTxGas(1_700_000, 2_540_000, 2_250_000);

    assertThat(gas.estimate()).isEqualTo(2_250_000);
    assertThatThrownBy(() -> gas.require(2_250_001)).hasMessageContaining("too high");
    assertThatThrownBy(() -> gas.require(1_699_999)).hasMessageContaining("too low");
  }

  @Test
  void aCallThatNoLimitFitsHasNoEstimate() {
    assertThatThrownBy(new SponsoredTxGas(2_300_000, 3_400_000, 2_250_000)::estimate)
        .hasMessageContaining("use an order or the SDK");
  }
}
