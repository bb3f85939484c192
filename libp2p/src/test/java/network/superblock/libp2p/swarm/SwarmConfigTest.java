package network.superblock.libp2p.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwarmConfigTest {

  @ParameterizedTest
  @CsvSource({"0, 1", "1, 2", "3, 8", "6, 60", "1000, 60"})
  void waitsLongerAfterEachFailureUpToALimit(int failures, int seconds) {
    var longest = Duration.ofSeconds(seconds).toNanos();
    assertThat(SwarmConfig.DEFAULT.redialNanos(failures, new Random(1)))
        .isBetween(longest / 2, longest);
  }
}
