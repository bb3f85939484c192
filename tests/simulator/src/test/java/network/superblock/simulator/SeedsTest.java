package network.superblock.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Many seeds at a time. */
class SeedsTest {

  @Test
  void runsEachSeedOnce() throws InterruptedException {
    var told = new ArrayList<Long>();
    var tally = new Seeds(11, 30).run(Parts.SOUND, 3, soFar -> told.add(soFar.seeds()));
    assertThat(told).hasSize(20).isSorted().endsWith(20L);
    assertThat(tally.broken()).isEmpty();
    assertThat(tally.superblocks()).isPositive().isLessThanOrEqualTo(tally.slots());
  }

  @Test
  void goesOnBehindASeedThatGoesWrong() throws InterruptedException {
    var broken = Parts.SOUND.withPublisher(_ -> (_, _) -> List.of());
    var tally = new Seeds(1, 4).run(broken, 2, _ -> {});
    assertThat(tally.seeds()).isEqualTo(4);
    assertThat(tally.broken()).hasSize(4).allMatch(reason -> reason.startsWith("seed "));
  }
}
