package network.superblock.slot.domain.ledger;

import static network.superblock.protocol.Fixtures.A;
import static network.superblock.protocol.Fixtures.B;
import static network.superblock.protocol.Fixtures.C;
import static network.superblock.protocol.Fixtures.SCHEDULE;
import static network.superblock.protocol.Fixtures.SLOT;
import static network.superblock.protocol.Fixtures.accepts;
import static network.superblock.protocol.Fixtures.block;
import static network.superblock.protocol.Fixtures.commits;
import static network.superblock.protocol.Fixtures.hash;
import static network.superblock.protocol.Fixtures.instance;
import static network.superblock.protocol.Fixtures.votesFor;
import static network.superblock.protocol.Fixtures.xt;
import static network.superblock.slot.domain.SlotFixtures.RULES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.Fixtures;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.BrokenXt;
import network.superblock.protocol.message.block.HeadSignature;
import network.superblock.protocol.message.block.LostBundle;
import network.superblock.protocol.message.block.PairChanges;
import network.superblock.protocol.message.settlement.ChainPair;
import network.superblock.protocol.message.settlement.RollupLedger;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.superblock.ClosedSlotChecker;
import network.superblock.protocol.superblock.SlotCheckResult;
import network.superblock.slot.domain.SlotScenario;
import org.junit.jupiter.api.Test;

/** The leader's part in rewinds and suspended pairs. A is the OP rollup. */
class RewindsTest {
  private static final XtRequest AB = xt("ab", A, B);
  private static final XtRequest BC = xt("bc", B, C);
  private static final InstanceId X = instance(SLOT, 0);
  private static final PairRoots SENT = new PairRoots(Hash32.ZERO, hash("message"));
  private static final PairRoots RECEIVED = new PairRoots(hash("message"), Hash32.ZERO);
  private static final ChainPair PAIR = ChainPair.of(A, B);

  private final SlotScenario story = SlotScenario.opened(RULES, A, B, C);
  private final ClosedSlotChecker superblocks = ClosedSlotChecker.resuming();
  private final List<SlotClosed> closed = new ArrayList<>();
  private final Map<ChainId, Long> heights = new HashMap<>(Map.of(A, 1L, B, 1L, C, 1L));
  private Slot slot = SLOT;
  private long rewinds;

  RewindsTest() {
    superblocks.read(
        new SlotScenario(RULES).opens(SLOT, A, B, C).written().getFirst(), story.now());
    commit(AB);
    accept(A, roots(B, SENT), PairChanges.NONE, X);
    accept(B, roots(A, RECEIVED), PairChanges.NONE, X);
  }

  @Test
  void holdsBothRollupsUntilALostXtIsBack() {
    loseX();
    assertThat(starts(xt("more", A, C))).isFalse();
    nextSlot();
    nextSlot();
    assertThat(closed.getLast().leftOut()).containsExactly(A, B);

    accept(A, roots(B, SENT), PairChanges.NONE, X);
    nextSlot();

    assertThat(lastBuilt().xts()).containsOnlyKeys(X);
    assertThat(rollup(A).rewinds().lost()).isEmpty();
    assertThat(starts(xt("again", A, B))).isTrue();
  }

  @Test
  void restoresAnXtThatHasSettledAndMovesTheSettledHeadDown() {
    accept(A);
    accept(A);
    nextSlot();
    var settled = rollup(A).settled().number();

    loseX();
    assertThat(rollup(A).outstanding()).containsOnlyKeys(X);
    accept(A, roots(B, SENT), PairChanges.NONE, X);
    trade(BC);
    nextSlot();

    assertThat(rollup(A).settled().number()).isLessThan(settled);
    assertThat(lastBuilt().suspended()).isEmpty();
  }

  @Test
  void ignoresVerdictsFromBeforeTheRewindThatComeAgain() {
    var rewound = loseX();
    story.when(Fixtures.accepted(A, 2, story.now(), X));
    assertThat(rollup(A).outstanding()).containsOnlyKeys(X);

    accept(A, roots(B, SENT), PairChanges.NONE, X);
    story.when(rewound);
    assertThat(rollup(A).outstanding()).isEmpty();
  }

  @Test
  void suspendsOnlyThePairOfABrokenXtAndSettlesEverybody() {
    breakX();
    var y = trade(BC);
    nextSlot();

    assertThat(lastBuilt().heads()).containsOnlyKeys(A, B, C);
    assertThat(lastBuilt().xts()).containsOnlyKeys(y);
    assertThat(story.state().ledger().unsettled()).isEmpty();
    assertThat(suspended()).containsOnlyKeys(PAIR);
    assertThat(starts(xt("pair", A, B))).isFalse();
    assertThat(starts(xt("all", A, B, C))).isFalse();
    assertThat(starts(xt("other", A, C))).isTrue();
  }

  @Test
  void resumesAPairWhenBothResetsHaveSettled() {
    breakX();
    nextSlot();
    reset(A, B);
    nextSlot();
    assertThat(suspended()).isEqualTo(Map.of(PAIR, Set.of(A)));

    reset(B, A);
    nextSlot();
    assertThat(suspended()).isEmpty();

    reset(B, A);
    assertThat(starts(xt("again", A, B))).as("after a repeated command").isTrue();
  }

  @Test
  void suspendsAPairWhoseVotesSignDifferentRootsUntilBothHaveReset() {
    var xt = xt("differ", A, B);
    var instance = story.whenOffered(xt).written(StartSc.class).instance();
    var vote = votesFor(instance, xt, A, 1);
    var honest = (Ballot.Commit) vote.ballot();
    var lie =
        new Ballot.Commit(honest.candidate(), honest.digests(), roots(B, SENT), honest.bundle());
    story.when(accepts(instance, A, 1)).when(vote.with(lie));
    story.when(accepts(instance, B, 1)).when(votesFor(instance, xt, B, 1));
    trade(BC);
    nextSlot();

    assertThat(lastBuilt().heads()).containsOnlyKeys(A, B, C);
    assertThat(suspended()).containsOnlyKeys(PAIR);
    assertThat(starts(xt("pair", A, B))).isFalse();

    reset(A, B);
    reset(B, A);
    nextSlot();

    assertThat(starts(xt("again", A, B))).isTrue();
  }

  @Test
  void suspendsAPairThatOneAdminResetsUnasked() {
    reset(B, A);
    nextSlot();

    assertThat(lastBuilt().suspended()).containsExactly(PAIR);
  }

  @Test
  void suspendsAPairWhoseRootsDifferAfterARewindForAnyOtherReason() {
    loseX();
    accept(A, roots(B, PairRoots.NONE), PairChanges.NONE, X);
    nextSlot();

    assertThat(suspended()).containsOnlyKeys(PAIR);
  }

  /** L1 would refuse the whole superblock. */
  @Test
  void settlesTheOthersWithoutARollupThatHasRewoundToABlockWithoutASignature() {
    var head = Fixtures.head(A, 1, story.now(), roots(B, PairRoots.NONE)).with(HeadSignature.NONE);
    story.when(new BlockVerdict.Rewound(A, head, ++rewinds, new TreeMap<>(), new TreeSet<>()));
    trade(BC);
    nextSlot();
    assertThat(lastBuilt().heads()).containsOnlyKeys(B, C);

    trade(xt("later", B, C));
    nextSlot();
    assertThat(lastBuilt().heads()).containsOnlyKeys(A, B, C);
  }

  @Test
  void letsThePartnerOfARollupSettleThatNeverStopsRewinding() {
    for (var i = 0; i <= RULES.maxMissedSeals() + 2; i++) {
      // In the first two slots the xT stays lost, or it would settle.
      if (i > 1) {
        accept(A, roots(B, SENT), PairChanges.NONE, X);
      }
      loseX();
      nextSlot();
    }

    assertThat(suspended()).containsOnlyKeys(PAIR);
    assertThat(closed.getLast().leftOut()).containsExactly(A);
  }

  @Test
  void keepsABrokenXtListedForThePartnerThatStillOwesIt() {
    var xt = xt("second", A, B);
    var second = commit(xt);
    story.when(broken(second, xt));
    nextSlot();

    assertThat(rollup(B).outstanding()).containsOnlyKeys(second);
    assertThat(story.state().ledger().unsettled()).containsKey(second);
  }

  private BlockVerdict loseX() {
    heights.put(A, 1L);
    var head = Fixtures.head(A, 1, story.now(), roots(B, PairRoots.NONE));
    var lost = new TreeMap<>(Map.of(X, new LostBundle(block(A, 2), List.of(AB.id()))));
    var verdict = new BlockVerdict.Rewound(A, head, ++rewinds, lost, new TreeSet<>());
    story.when(verdict);
    return verdict;
  }

  private void breakX() {
    loseX();
    story.when(broken(X, AB));
  }

  private static BlockVerdict broken(InstanceId instance, XtRequest xt) {
    return new BlockVerdict.Broken(
        A, instance, xt.chains(), Hash32.ZERO, List.of(new BrokenXt(xt.id(), "")), true);
  }

  private void reset(ChainId chain, ChainId peer) {
    accept(
        chain,
        roots(peer, PairRoots.NONE),
        new PairChanges(new TreeSet<>(Set.of(peer)), new TreeSet<>()));
  }

  private boolean starts(XtRequest xt) {
    return !story.whenOffered(xt).written().isEmpty();
  }

  private InstanceId commit(XtRequest xt) {
    var instance = story.whenOffered(xt).written(StartSc.class).instance();
    for (var chain : xt.chains()) {
      story.when(accepts(instance, chain, 1)).when(votesFor(instance, xt, chain, 1));
    }
    story.then(commits(instance, xt));
    return instance;
  }

  private InstanceId trade(XtRequest xt) {
    var instance = commit(xt);
    xt.chains().forEach(chain -> accept(chain, MailboxRoots.EMPTY, PairChanges.NONE, instance));
    return instance;
  }

  private void accept(ChainId chain) {
    accept(chain, MailboxRoots.EMPTY, PairChanges.NONE);
  }

  private void accept(ChainId chain, MailboxRoots roots, PairChanges pairs, InstanceId... xts) {
    var head = Fixtures.head(chain, heights.merge(chain, 1L, Long::sum), story.now(), roots);
    story.when(
        new BlockVerdict.Accepted(
            chain,
            head,
            Hash32.ZERO,
            List.of(xts),
            BlockVerdict.CheckedBy.EVIDENCE,
            chain.equals(A) ? rewinds : 0,
            pairs));
    check();
  }

  /** Every rollup makes a block in the new slot, so that none looks absent. */
  private void nextSlot() {
    story.whenCutoverReached(slot);
    check();
    slot = slot.next();
    story.at(SCHEDULE.startOf(slot)).opens(slot, A, B, C);
    check();
    List.of(A, B, C).forEach(this::accept);
  }

  /** Puts the records through the check of superblock-service. */
  private void check() {
    for (var record : story.written()) {
      superblocks
          .read(record, story.now())
          .ifPresent(result -> {
            assertThat(result).isNotInstanceOf(SlotCheckResult.Unsound.class);
            closed.add((SlotClosed) record);
          });
    }
  }

  private Outcome.Built lastBuilt() {
    return closed.reversed().stream()
        .map(SlotClosed::outcome)
        .filter(Outcome.Built.class::isInstance)
        .map(Outcome.Built.class::cast)
        .findFirst()
        .orElseThrow();
  }

  private RollupLedger rollup(ChainId chain) {
    return Objects.requireNonNull(story.state().ledger().rollups().get(chain));
  }

  private Map<ChainPair, SortedSet<ChainId>> suspended() {
    return story.state().ledger().toLedger().suspended();
  }

  private static MailboxRoots roots(ChainId peer, PairRoots roots) {
    return new MailboxRoots(new TreeMap<>(Map.of(peer, roots)));
  }
}
