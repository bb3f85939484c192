package network.superblock.superblock.domain;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FeeRulesTest {

  private static final long GWEI = 1_000_000_000;

  private final FeeRules rules = new FeeRules(200 * GWEI, 10 * GWEI, 20);

  @Test
  void onlyABaseFeeThatOvertakesTheOfferLetsTheTipPassItsCap() {
    var calm = new GasMarket(5 * GWEI, 9 * GWEI);
    var busy = new GasMarket(30 * GWEI, 9 * GWEI);
    var first = rules.first(calm).orElseThrow();
    var second = new GasFee(70_800_000_000L, 10_800_000_000L);

    assertThat(rules.replacing(first, calm)).isEmpty();
    assertThat(rules.replacing(first, busy)).contains(second);
    assertThat(rules.replacing(second, busy)).isEmpty();
  }

  @Test
  void aTipOfZeroBecomesOneThatCounts() {
    var market = new GasMarket(GWEI, 0);

    assertThat(rules.replacing(rules.first(market).orElseThrow(), market))
        .map(GasFee::priority)
        .contains(GWEI / 10);
  }
}
