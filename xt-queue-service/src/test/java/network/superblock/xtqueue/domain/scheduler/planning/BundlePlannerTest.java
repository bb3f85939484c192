package network.superblock.xtqueue.domain.scheduler.planning;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.XtRequest;
import network.superblock.xtqueue.domain.scheduler.planning.BundlePlanner.Candidate;
import network.superblock.xtqueue.domain.scheduler.planning.ToyRollups.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of docs/spec/queue.md, "Plans". */
class BundlePlannerTest {

  private static final Instant NOW = Instant.EPOCH;
  private static final ChainId A = new ChainId(1);
  private static final ChainId B = new ChainId(2);

  private final ToyRollups rollups = new ToyRollups();
  private final List<Candidate> batch = new ArrayList<>();
  private Instant stopAt = Instant.MAX;

  @Test
  void aRequestAndItsResponseTakeThreeRoundsWhateverTheBatchsSize() {
    add(20, Kind.ASKING);

    var planner = plan();

    assertThat(planner.rounds()).isEqualTo(3);
    assertThat(planner.bundle().orElseThrow().messages())
        .hasSize(20)
        .allSatisfy(it -> assertThat(it).map(each -> each.header().source()).containsExactly(A, B));
  }

  @Test
  void seedsLeaveOneRoundOnEachRollup() {
    add(3, Kind.ASKING);
    var seeds = plan().seeds();
    batch.replaceAll(it ->
        new Candidate(it.id(), it.xt(), it.after(), seeds.getOrDefault(it.id(), List.of()), false));

    assertThat(plan().rounds()).isEqualTo(2);
  }

  @Test
  void withSeedsTheRollupThatRespondsRunsFirst() {
    add(1, Kind.ASKING);
    assertThat(planner().next(NOW).orElseThrow().chain()).isEqualTo(A);
    var seeds = plan().seeds();
    batch.replaceAll(it ->
        new Candidate(it.id(), it.xt(), it.after(), seeds.getOrDefault(it.id(), List.of()), false));

    assertThat(planner().next(NOW).orElseThrow().chain()).isEqualTo(B);
  }

  @Test
  void oneXtWithoutSeedsCostsThreeRoundsAndNotFour() {
    add(1, Kind.ASKING);
    var seeds = plan().seeds();
    add(1, Kind.ASKING);
    batch.replaceAll(it ->
        new Candidate(it.id(), it.xt(), it.after(), seeds.getOrDefault(it.id(), List.of()), false));

    assertThat(plan().rounds()).isEqualTo(3);
  }

  @Test
  void failedXtsLeaveTogetherAndTheRestRunsWithoutTheirChanges() {
    var first = add(1, Kind.COUNTING);
    var failing = add(2, Kind.COUNTING_THEN_FAILING);
    var last = add(1, Kind.COUNTING);

    var planner = plan();

    var bundle = planner.bundle().orElseThrow();
    assertThat(planner.failed()).isEqualTo(failing);
    assertThat(bundle.ids()).containsExactly(first.getFirst(), last.getFirst());
    assertThat(bundle.inboxOf(1, B).getFirst().data()).isEqualTo(AbiWord.of(2).bytes());
  }

  @Test
  void anXtLeavesWithItsSignersEarlierNonceButNeedsNoSoloSimulation() {
    var failing = add(1, Kind.FAILING);
    var next = rollups.xt(Kind.ASKING, 100_000, A, B);
    batch.add(new Candidate(next.id(), next, Set.copyOf(failing), List.of(), false));

    var planner = plan();

    assertThat(planner.bundle()).isEmpty();
    assertThat(planner.failed()).isEqualTo(failing);
  }

  @Test
  void anXtWithoutAMessageStaysOnlyAfterItsSoloSimulation() {
    var noMessages = add(1, Kind.NO_MESSAGES);
    assertThat(plan().failed()).isEqualTo(noMessages);

    batch.replaceAll(it -> new Candidate(it.id(), it.xt(), it.after(), it.seeds(), true));
    assertThat(plan().bundle().orElseThrow().ids()).isEqualTo(noMessages);
  }

  @Test
  void theRoundsEndWithThePrefixThatHasSettled() {
    var chained = add(30, Kind.CHAINED);

    var planner = plan();

    assertThat(planner.rounds()).isEqualTo(2 * BundlePlanner.ROUNDS);
    assertThat(planner.bundle().orElseThrow().ids()).isEqualTo(chained.subList(0, 5));
    assertThat(planner.failed()).isEmpty();
  }

  @Test
  void anXtThatNeverSettlesKeepsThoseBeforeItWaitingOnlyForItsOwnRounds() {
    var before = add(1, Kind.ASKING);
    var restless = add(2, Kind.RESTLESS).getFirst();

    var planner = plan();

    assertThat(planner.rounds()).isEqualTo(3 + 2 * BundlePlanner.ROUNDS_PER_XT);
    assertThat(planner.bundle().orElseThrow().ids()).isEqualTo(before);
    assertThat(planner.failed()).containsExactly(restless);
    assertThat(planner.exceededRoundLimit(restless)).isTrue();
  }

  @Test
  void theFirstXtLeavesTooIfItNeverSettles() {
    var restless = add(1, Kind.RESTLESS);
    var behind = add(3, Kind.ASKING);

    var planner = plan();

    assertThat(planner.bundle().orElseThrow().ids()).isEqualTo(behind);
    assertThat(planner.failed()).isEqualTo(restless);
  }

  @Test
  void aLongConversationThatIsAloneGoesOnOnlyWhileItHasTime() {
    add(1, Kind.RESTLESS);
    assertThat(plan().rounds()).isGreaterThan(Planner.ROUNDS_PER_LEG);

    stopAt = NOW;
    assertThat(plan().rounds()).isEqualTo(2 * BundlePlanner.ROUNDS_PER_XT);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 7, 12})
  void aRefusedRoundEndsTheBundleBeforeTheXtThatCausedIt(int position) {
    var before = add(position, Kind.ASKING);
    var invalid = add(1, Kind.INVALID);
    add(12 - position, Kind.ASKING);

    var planner = plan();

    assertThat(planner.bundle().map(Bundle::ids).orElse(List.of())).isEqualTo(before);
    assertThat(planner.failed()).isEqualTo(invalid);
    assertThat(planner.seeds().keySet()).filteredOn(planner::wasRefusedAt).isEqualTo(invalid);
  }

  @Test
  void aBundleFitsIntoARecord() {
    add(40, Kind.LARGE);

    assertThat(plan().bundle().orElseThrow().size())
        .isBetween(20, BundlePlanner.FULL_BYTES / 20_000);
  }

  private List<XtId> add(int count, Kind kind) {
    var xts = Stream.generate(() -> rollups.xt(kind, 100_000, A, B)).limit(count).toList();
    xts.forEach(xt -> batch.add(new Candidate(xt.id(), xt, Set.of(), List.of(), false)));
    return xts.stream().map(XtRequest::id).toList();
  }

  private BundlePlanner plan() {
    var planner = planner();
    rollups.run(planner, NOW);
    return planner;
  }

  private BundlePlanner planner() {
    var bases = new TreeMap<ChainId, BundlePlanner.Base>();
    for (var chain : List.of(A, B)) {
      bases.put(chain, new BundlePlanner.Base(ToyRollups.blockAt(NOW), List.of()));
    }
    return new BundlePlanner(batch, bases, stopAt);
  }
}
