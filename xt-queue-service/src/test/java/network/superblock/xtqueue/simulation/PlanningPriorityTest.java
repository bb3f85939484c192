package network.superblock.xtqueue.simulation;

import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PlanningPriorityTest {

  @Test
  void aUsersRoundWaitsOnlyWhileTheLeaderNeedsItsNode() throws Exception {
    var plansFirst = new PlanningPriority(Duration.ofDays(1));
    plansFirst.need(Set.of(A));
    plansFirst.await(B);
    var round =
        new FutureTask<>(() -> {
          plansFirst.await(A);
          return true;
        });
    var thread = Thread.ofPlatform().start(round);
    await().until(thread::getState, Thread.State.TIMED_WAITING::equals);

    plansFirst.need(Set.of(B));

    assertThat(round.get()).isTrue();
  }

  @Test
  void aLeaderThatIsStuckStopsNoSimulation() throws InterruptedException {
    var plansFirst = new PlanningPriority(Duration.ofMillis(1));
    plansFirst.need(Set.of(A));

    plansFirst.await(A);
  }
}
