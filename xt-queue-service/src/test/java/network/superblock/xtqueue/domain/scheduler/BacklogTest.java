package network.superblock.xtqueue.domain.scheduler;

import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.B;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.GOOD;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyRollups.Kind.ASKING;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import network.superblock.protocol.queue.CallerName;
import org.junit.jupiter.api.Test;

/** The rules of docs/policy/order.md, "Overload". */
class BacklogTest {

  private static final CallerName HEAVY = new CallerName.IpAddress("192.0.2.1");
  private static final CallerName NEW = new CallerName.IpAddress("192.0.2.2");

  private final SchedulerScene scene = new SchedulerScene();

  @Test
  void aBurstIsNoOverloadButAStandingQueueIsUntilItHasDrained() {
    submit(100);

    assertThat(afterBlocks(2)).isEmpty();
    assertThat(afterBlocks(2)).hasSize(1);
    assertThat(afterBlocks(5)).isEmpty();
  }

  @Test
  void quotesAreRefusedBeforeSignedXts() {
    submit(100);

    var backlog = afterBlocks(4).getFirst();

    assertThat(backlog.admits(NEW, Backlog.Work.QUOTE)).isFalse();
    assertThat(backlog.admits(NEW, Backlog.Work.XT)).isTrue();
  }

  @Test
  void oneCallerShutsOutOnlyItself() {
    scene.caller = Optional.of(HEAVY.value());
    submit(200);

    var backlog = afterBlocks(4).getFirst();

    assertThat(backlog.admits(HEAVY, Backlog.Work.XT)).isFalse();
    assertThat(backlog.admits(NEW, Backlog.Work.QUOTE)).isTrue();
  }

  @Test
  void manyAddressesDoNotShutOutAnApiKey() {
    submit(100);

    var backlog = afterBlocks(4).getFirst();

    assertThat(backlog.admits(new CallerName.ApiKey("app"), Backlog.Work.QUOTE)).isTrue();
  }

  @Test
  void xtsThatWaitForASickRollupDoNotCount() {
    scene.down.add(B);
    submit(100);

    assertThat(afterBlocks(10)).isEmpty();
  }

  @Test
  void xtsThatWaitForANonceDoNotCount() {
    scene.caller = Optional.of(HEAVY.value());
    IntStream.range(0, 100).forEach(_ -> scene.submit(GOOD, ASKING, 500_000, B, 7));

    assertThat(afterBlocks(4)).isEmpty();
  }

  private void submit(int count) {
    IntStream.range(0, count).forEach(_ -> scene.submit(GOOD, ASKING, 500_000, B));
  }

  private List<Backlog> afterBlocks(int blocks) {
    for (var block = 0; block < blocks; block++) {
      scene.nextBlock();
      var offers = scene.settle();
      scene.pass(900);
      offers.forEach(scene::commit);
      scene.settle();
    }
    return scene.scheduler.backlogs(scene.now);
  }
}
