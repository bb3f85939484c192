package network.superblock.simulator.world;

import static network.superblock.simulator.world.Scene.A;
import static network.superblock.simulator.world.Scene.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import network.superblock.simulator.Parts;
import network.superblock.simulator.Plan;
import org.junit.jupiter.api.Test;

/** A transaction has its binding from its signer, not from the queue. See docs/spec/xt.md. */
class LegsAloneTest {

  @Test
  void noBlockTakesALegThatTheQueueHasNotSeen() {
    var world = new World(Plan.quiet(1, 2), Parts.SOUND);
    var xt = world.users().request(XtKind.NO_MESSAGES, List.of(A, B));
    var leg = xt.transactionsOn(A).getFirst();
    world.onAdoption(block -> assertThat(block.transactions()).doesNotContain(leg));

    var isTaken = world.users().submitOnce(xt, 1, Duration.ofMinutes(5));
    world.rollups().getFirst().client().offer(leg);

    assertThat(isTaken).isFalse();
    world.runUntilCalm();
  }
}
