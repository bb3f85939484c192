package network.superblock.xtqueue.domain.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class QueueRankTest {

  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
  private static final BigInteger GWEI = BigInteger.TEN.pow(9);

  @Test
  void aHigherTipGoesFirst() {
    assertThat(rank(NOON, GWEI.multiply(BigInteger.TEN))).isLessThan(rank(NOON, GWEI));
  }

  @Test
  void amongEqualTipsTheOlderGoesFirst() {
    assertThat(rank(NOON, GWEI)).isLessThan(rank(NOON.plusMillis(1), GWEI));
  }

  @Test
  void nothingStarves() {
    var poor = rank(NOON, BigInteger.ZERO);
    var latest = NOON.plus(QueueRules.DEFAULT.maxHeadStart());

    assertThat(poor).isLessThan(rank(latest.plusMillis(1), BigInteger.TWO.pow(200)));
  }

  @Test
  void aNewcomersTipBuysNothing() {
    var huge = QueueRank.of(NOON, BigInteger.TWO.pow(50), false, QueueRules.DEFAULT);

    assertThat(huge).isEqualTo(rank(NOON, GWEI));
  }

  private static long rank(Instant queuedAt, BigInteger tip) {
    return QueueRank.of(queuedAt, tip, true, QueueRules.DEFAULT);
  }
}
