package network.superblock.bench.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import org.junit.jupiter.api.Test;

class HeapInfoTest {

  @Test
  void whatIsYoungAfterACollectionIsNew() {
    var said =
        """
        4711:
        Command executed successfully
        4711:
        garbage-first heap   total reserved 655360K, committed 312320K, used 207872K [0x00000000d8000000, 0x0000000100000000)
         region size 1024K, 3 young (3072K), 0 survivors (0K)
        """;

    assertThat(HeapInfo.parse(said)).isEqualTo(new HeapInfo(200, 0xd8000000L, 0x100000000L));
  }

  @Test
  void anotherCollectorIsRefused() {
    assertThatExceptionOfType(IllegalArgumentException.class)
        .isThrownBy(() -> HeapInfo.parse("DefNew     total 131072K, used 5120K"));
  }
}
