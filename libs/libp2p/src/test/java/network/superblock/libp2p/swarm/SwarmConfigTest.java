package network.superblock.libp2p.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwarmConfigTest {

  @ParameterizedTest
  @CsvSource({"1, 1", "2, 2", "4, 8", "7, 60", "1000, 60"})
  void waitsLongerAfterEachFailureUpToALimit(int failures, int seconds) {
    var longest = Duration.ofSeconds(seconds).toMillis();
    assertThat(SwarmConfig.DEFAULT.redialMillis(failures, new Random(1)))
        .isBetween(longest / 2, longest);
  }
}
