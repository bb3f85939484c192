package network.superblock.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.simulator.Parts;
import network.superblock.simulator.Plan;
import org.junit.jupiter.api.Test;

/** See docs/spec/op-stack.md, "Holding a block". */
class SlowPublisherTest {

  private static final int SECONDS = 100;

  /** Users never stop, and the leader stalls for longer than a block time in each instance. */
  @Test
  void aPublisherThatStaysSlowLeavesMostBlocksOnTime() {
    var world = new World(Plan.quiet(1, 2, 10).withOpRollups(2), Parts.SOUND, Settings.SHIPPED);
    var clock = world.stage().clock();
    var start = world.endOfFaults().minusSeconds(SECONDS);
    world.xts().trustAllSigners();
    for (var second = 0; second < SECONDS; second++) {
      var xt = world.users().request(XtKind.PING_PONG, List.of(Scene.A, Scene.B));
      clock.at(start.plusSeconds(second), () -> world.users().submit(xt, Duration.ofMinutes(5)));
    }
    world
        .stage()
        .topics()
        .slot()
        .watch(entry -> {
          if (entry.record() instanceof SlotRecord.StartSc && !world.isCalm()) {
            world.replicas().forEach(replica -> replica.pauseFor(2_500));
          }
        });
    var late = new HashSet<Instant>();
    world.onAdoption(block -> {
      if (clock.now().isAfter(block.timestamp().plusMillis(250))) {
        late.add(block.timestamp());
      }
    });

    world.run();

    assertThat(late).hasSizeBetween(1, SECONDS / 5);
    assertThat(world.xts().statuses().values()).allMatch(FinalChecks::isSettled);
  }
}
