package network.superblock.preconfirmation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import network.superblock.ethereum.Hash32;
import network.superblock.preconfirmation.api.SdkConfig;
import org.junit.jupiter.api.Test;

/** Missing lists are never forgotten, and none hides another. */
class FetchScheduleTest {

  private static final Duration FIRST = Duration.ofMillis(500);
  private final FetchSchedule schedule = new FetchSchedule(new SdkConfig.Builder().timeouts);
  private Instant now = Instant.EPOCH;

  @Test
  void whatNobodyHasDoesNotHideWhatSomebodyHas() {
    var missing = new ArrayList<>(hashes(1, 300));
    due(missing);
    for (var round = 0; round < 100; round++) {
      now = now.plusSeconds(30);
      for (var asked : due(missing)) {
        schedule.failed(asked.hash(), now);
      }
    }
    missing.addAll(hashes(301, 301));
    for (var asked : due(missing)) {
      schedule.failed(asked.hash(), now);
    }
    now = now.plusSeconds(30);
    assertThat(due(missing).getFirst().hash()).isEqualTo(missing.getLast());
  }

  @Test
  void asksAgainLessAndLessOften() {
    var missing = hashes(1, 1);
    due(missing);
    now = now.plus(FIRST);
    assertThat(due(missing)).hasSize(1);
    assertThat(due(missing)).as("it is being asked for").isEmpty();
    schedule.failed(missing.getFirst(), now);
    now = now.plus(FIRST);
    assertThat(due(missing)).hasSize(1);
    schedule.failed(missing.getFirst(), now);
    now = now.plus(FIRST);
    assertThat(due(missing)).isEmpty();
    now = now.plus(FIRST);
    assertThat(due(missing)).hasSize(1);
  }

  @Test
  void asksAtOnceForWhatGossipWillNotBring() {
    schedule.setMissing(hashes(1, 20), now, Duration.ZERO);
    assertThat(schedule.due(now, 8)).hasSize(8);
    schedule.found(hashes(1, 1).getFirst());
    assertThat(schedule.due(now, 8)).as("the next one").hasSize(1);
    assertThat(schedule.due(now, 8)).isEmpty();
  }

  @Test
  void asksAtOnceForWhatAFullLookLeftOut() {
    schedule.setMissing(hashes(1, FetchSchedule.MAX_TRACKED), now, Duration.ZERO);
    var asked = schedule.due(now, FetchSchedule.MAX_TRACKED);
    schedule.found(asked.getFirst().hash());
    schedule.setMissing(hashes(2, FetchSchedule.MAX_TRACKED + 1), now, FIRST);
    assertThat(schedule.due(now, FetchSchedule.MAX_TRACKED)).hasSize(1);
  }

  private List<FetchSchedule.DueList> due(List<Hash32> missing) {
    schedule.setMissing(missing, now, FIRST);
    return schedule.due(now, 8);
  }

  private static List<Hash32> hashes(long from, long to) {
    return LongStream.rangeClosed(from, to).mapToObj(n -> Samples.txList(n).hash()).toList();
  }
}
