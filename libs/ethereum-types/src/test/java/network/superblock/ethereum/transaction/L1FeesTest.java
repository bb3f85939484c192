package network.superblock.ethereum.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import network.superblock.ethereum.Bytes;
import org.junit.jupiter.api.Test;

/** {@code OpClientIT} compares these fees with those that op-geth charges. */
class L1FeesTest {

  @Test
  void aSmallTransactionPaysForAHundredBytes() {
    var fees = L1Fees.of(attributes(0, 0, "0190"));

    // 100 bytes * (16 * 1368 * 1 gwei + 810,949 * 1,000,000) / 1,000,000
    assertThat(fees.atMost(110, 21_000)).isEqualTo(Wei.of(2_269_894_900L));
    assertThat(fees.atMost(200, 21_000)).isGreaterThan(fees.atMost(110, 21_000));
  }

  @Test
  void jovianChangesTheUnitOfTheOperatorFee() {
    var without = L1Fees.of(attributes(0, 0, "")).atMost(110, 2_000_000);

    assertThat(L1Fees.of(attributes(3, 5, "")).atMost(110, 2_000_000))
        .isEqualTo(without.plus(Wei.of(2 * 3 + 5)));
    assertThat(L1Fees.of(attributes(3, 5, "0190")).atMost(110, 2_000_000))
        .isEqualTo(without.plus(Wei.of(2_000_000 * 3 * 100 + 5)));
  }

  @Test
  void refusesTheAttributesOfAnOlderFork() {
    assertThatThrownBy(() -> L1Fees.of(attributes(0, 0, "").slice(0, 164)))
        .hasMessageContaining("Isthmus");
  }

  private static Bytes attributes(int operatorScalar, int operatorConstant, String jovian) {
    return Bytes.fromHex(
        "00000000%08x%08x%048x%064x%064x%0128x%08x%016x%s"
            .formatted(
                1368,
                810_949,
                0,
                1_000_000_000,
                1_000_000,
                0,
                operatorScalar,
                operatorConstant,
                jovian));
  }
}
