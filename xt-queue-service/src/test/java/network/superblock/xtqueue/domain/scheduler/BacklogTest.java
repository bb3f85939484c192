package network.superblock.xtqueue.domain.scheduler;

import static java.util.stream.Collectors.toMap;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.A;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.B;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.GOOD;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyRollups.Kind.ASKING;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import network.superblock.protocol.queue.CallerName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    var callers = IntStream.range(0, 24).boxed().collect(toMap(BacklogTest::caller, _ -> 1));

    var backlog = new Backlog(new TreeSet<>(List.of(A, B)), 12, callers);

    assertThat(new QuoteLimiter().allows(backlog, NEW, scene.now)).isFalse();
    assertThat(backlog.admitsXt(NEW)).isTrue();
  }

  @Test
  void oneCallerShutsOutOnlyItself() {
    scene.caller = Optional.of(HEAVY.value());
    submit(200);

    var backlog = afterBlocks(4).getFirst();

    assertThat(backlog.admitsXt(HEAVY)).isFalse();
    assertThat(new QuoteLimiter().allows(backlog, NEW, scene.now)).isTrue();
  }

  @Test
  void manyAddressesDoNotShutOutAnApiKey() {
    submit(100);

    var backlog = afterBlocks(4).getFirst();

    assertThat(new QuoteLimiter().allows(backlog, new CallerName.ApiKey("app"), scene.now))
        .isTrue();
  }

  @ParameterizedTest
  @CsvSource({"0, 8", "18, 6", "27, 0"})
  void quotesStartAtTheRateOfCommitsAndFasterOnlyIfTheBacklogIsShort(int waiting, int perSecond) {
    var callers = IntStream.range(0, waiting).boxed().collect(toMap(BacklogTest::caller, _ -> 1));
    var sixCommitsASecond = new Backlog(new TreeSet<>(List.of(A, B)), 18, callers);
    var limiter = new QuoteLimiter();

    var started =
        IntStream.range(0, 100)
            .filter(i ->
                limiter.tryAcquire(
                    sixCommitsASecond, caller(100 + i), scene.now.plusMillis(20L * i)));

    assertThat(started.count()).as("in two seconds").isEqualTo(2L * perSecond);
  }

  @Test
  void aFewCallersWhoOnlyAskForQuotesShutOutOnlyThemselves() {
    var backlog = new Backlog(new TreeSet<>(List.of(A, B)), 12, Map.of());
    var limiter = new QuoteLimiter();
    var started = 0;

    for (var millis = 0; millis < 6_000; millis += 10) {
      var now = scene.now.plusMillis(millis);
      started += limiter.tryAcquire(backlog, caller(millis / 10 % 4), now) ? 1 : 0;
      if (millis >= 2_000) {
        assertThat(limiter.allows(backlog, NEW, now)).as("after %d ms", millis).isTrue();
      }
    }

    assertThat(started).as("of 600").isLessThan(72);
  }

  private static CallerName caller(int number) {
    return new CallerName.IpAddress("198.51.100." + number);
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
