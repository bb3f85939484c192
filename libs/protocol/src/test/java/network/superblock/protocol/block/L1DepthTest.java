package network.superblock.protocol.block;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import network.superblock.ethereum.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A hostile rollup chooses the bytes of its first transaction. */
class L1DepthTest {

  @ParameterizedTest
  @CsvSource({"952, 48", "1000, 0", "1001, 0", "-1, 0"})
  void isTheAgeOfTheOrigin(long origin, long depth) {
    var first = SyntheticBlock.l1Attributes(Instant.ofEpochSecond(origin));

    assertThat(L1Depth.of(List.of(first), Instant.ofEpochSecond(1_000))).hasSeconds(depth);
  }

  @Test
  void isZeroWithoutL1Attributes() {
    var withoutInput = "7edc8094" + "00".repeat(20) + "80".repeat(6);

    assertThat(L1Depth.of(List.of(), Instant.MAX)).isZero();
    for (var first : List.of("02c0", "7ec0", withoutInput)) {
      assertThat(L1Depth.of(List.of(Bytes.fromHex(first)), Instant.MAX)).isZero();
    }
  }
}
