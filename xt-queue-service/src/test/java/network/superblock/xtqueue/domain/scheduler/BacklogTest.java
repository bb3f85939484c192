package network.superblock.xtqueue.domain.scheduler;

import static java.util.stream.Collectors.toMap;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.A;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.B;
import static network.superblock.xtqueue.domain.scheduler.SchedulerScene.GOOD;
import static network.superblock.xtqueue.domain.scheduler.planning.ToyRollups.Kind.ASKING;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import network.superblock.protocol.queue.CallerName;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler.WindowXt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of docs/policy/order.md, "Overload". */
class BacklogTest {

  private static final CallerName HEAVY = new CallerName.IpAddress("192.0.2.1");
  private static final CallerName NEW = new CallerName.IpAddress("192.0.2.2");
  private static final CallerName APP = new CallerName.ApiKey("app");
  private static final int SWAP = 600_000;

  private final SchedulerScene scene = new SchedulerScene();

  @Test
  void aGroupHasABacklogOnlyWhileItsXtsFillTwoBundles() {
    submit(10);
    assertThat(afterBlocks(1)).isEmpty();

    submit(100);
    assertThat(afterBlocks(1)).hasSize(1);
    assertThat(afterBlocks(7)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"19, true, true", "20, false, true", "39, false, true", "40, false, false"})
  void quotesAreRefusedAtTheCapacityAndSignedXtsAtTwiceThat(int swaps, boolean quote, boolean xt) {
    var backlog = backlog(callers(swaps, SWAP));

    assertThat(backlog.admitsQuote(NEW)).isEqualTo(quote);
    assertThat(backlog.admitsXt(NEW, SWAP)).isEqualTo(xt);
  }

  @Test
  void heavyXtsShutOutOtherHeavyXtsFirst() {
    var backlog = backlog(callers(4, 9_000_000));

    assertThat(backlog.admitsXt(NEW, 9_000_000)).isFalse();
    assertThat(backlog.admitsXt(NEW, SWAP)).isTrue();
    assertThat(backlog.admitsQuote(NEW)).isTrue();
  }

  @Test
  void apiKeysLeaveAQuarterOfTheCapacityToAddresses() {
    var waiting = new HashMap<>(callers(4, SWAP));
    waiting.put(APP, 20 * SWAP);

    assertThat(backlog(waiting).admitsQuote(APP)).isFalse();
    assertThat(backlog(waiting).admitsQuote(NEW)).isTrue();
    waiting.put(HEAVY, SWAP);
    assertThat(backlog(waiting).admitsQuote(NEW)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"2, 20, 40", "12, 20, 40", "1, 20, 80", "2, 3, 12"})
  void theCapacityIsTwoBundlesOrFourSecondsAndNeverTiny(int seconds, int bundle, int millions) {
    var xt = scene.rollups.xt(ASKING, 500_000, A, B);
    var stored = new WindowXt(xt, 0, Instant.MAX, List.of(), List.of(), NEW, true, 0, true);
    var xts = Collections.nCopies(100, new PendingXt(stored, scene.now));

    assertThat(Backlog.of(xts, Set.of(), bundle * 1_000_000L, Duration.ofSeconds(seconds)))
        .map(Backlog::capacity)
        .contains(millions * 1_000_000);
  }

  @Test
  void oneCallerShutsOutOnlyItself() {
    scene.caller = Optional.of(HEAVY.value());
    submit(200);

    var backlog = afterBlocks(1).getFirst();

    assertThat(backlog.admitsXt(HEAVY, SWAP)).isFalse();
    assertThat(backlog.admitsQuote(NEW)).isTrue();
  }

  @Test
  void manyAddressesDoNotShutOutAnApiKey() {
    submit(200);

    var backlog = afterBlocks(1).getFirst();

    assertThat(backlog.admitsQuote(NEW)).isFalse();
    assertThat(backlog.admitsQuote(APP)).isTrue();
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

  private static Backlog backlog(Map<CallerName, Integer> waiting) {
    return new Backlog(new TreeSet<>(List.of(A, B)), 20 * SWAP, waiting);
  }

  private static Map<CallerName, Integer> callers(int count, int gasOfEach) {
    return IntStream.range(0, count)
        .boxed()
        .collect(toMap(i -> new CallerName.IpAddress("198.51.100." + i), _ -> gasOfEach));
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
