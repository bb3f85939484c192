package network.superblock.protocol.slot.scheduling;

import static network.superblock.protocol.slot.Fixtures.accepts;
import static network.superblock.protocol.slot.Fixtures.votesFor;
import static network.superblock.protocol.slot.Fixtures.xt;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.slot.Lane;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.slot.Fixtures;
import network.superblock.protocol.slot.SlotScenario;
import org.junit.jupiter.api.Test;

/** The leader's rules of docs/protocol.md, "Bundles". */
class BundlesTest {

  private static final ChainId A = Fixtures.A;
  private static final ChainId B = Fixtures.B;
  private static final ChainId C = Fixtures.C;
  private static final Address WALLET = Address.fromHex("11".repeat(20));
  private static final VoteRefusal CONFLICT = new VoteRefusal(VoteRefusal.Cause.HEAD_MOVED, "");

  private final SlotScenario leader = SlotScenario.opened(Fixtures.RULES, A, B, C);
  private int rank;
  private StartSc running;

  /** One xT keeps the rollups busy, so that the next offers wait. */
  BundlesTest() {
    offer(xt("busy", A, B));
    running = leader.written(StartSc.class);
  }

  @Test
  void bundlesTheXtsOfTheSameRollupsByRank() {
    var first = offer(xt("first", A, B));
    offer(xt("other", A, C));
    var second = offer(xt("second", B, A));

    assertThat(commit()).containsExactly(first, second);
  }

  @Test
  void runsTheRestAtOnceAndABlamedXtAlone() {
    var xts = offerMany(3);
    commit();

    assertThat(refuse(xts.get(1))).containsExactly(xts.get(0), xts.get(2));
    assertThat(leader.written(Decided.class).putsOff()).isTrue();
    var later = offer(xt("later", A, B));
    assertThat(commit()).containsExactly(xts.get(1));
    assertThat(refuse(xts.get(1))).containsExactly(later);
    assertThat(leader.written(Decided.class).putsOff()).isFalse();
  }

  @Test
  void xtsThatConflictRunInTurnAndThenAlone() {
    var xts = offerMany(12);
    commit();

    assertThat(refuse(CONFLICT, xts.subList(1, 12))).containsExactly(xts.getFirst());
    offer(xt("later", A, B));
    assertThat(commit()).isEqualTo(xts.subList(1, 9));
    assertThat(running.bundle().inTurn()).isTrue();
    assertThat(refuse(CONFLICT, List.of(xts.get(1)))).containsExactly(xts.get(1));
    assertThat(running.bundle().inTurn()).isFalse();
    assertThat(commit()).as("the bundle's other xTs run alone too").containsExactly(xts.get(2));
  }

  @Test
  void noXtOvertakesAnEarlierOneOfItsWallet() {
    var first = offer(xt("first", A, B));
    var earlier = offer(xt("earlier", A, C), WALLET);
    var later = offer(xt("later", A, B), WALLET);
    var stranger = offer(xt("stranger", A, B));

    assertThat(commit()).containsExactly(first, stranger);
    assertThat(commit()).containsExactly(earlier);
    assertThat(commit()).containsExactly(later);
  }

  @Test
  void blamesOnlyTheXtWhoseDigestsDiffer() {
    var xts = offerMany(2);
    commit();
    var id = running.instance();

    leader
        .when(Fixtures.votesHavingSent(running, A, B))
        .when(Fixtures.acceptsHavingSent(id, A, B))
        .when(votesFor(running, B, 1))
        .when(accepts(id, B, 1));

    assertThat(leader.written(Decided.class).decision())
        .isEqualTo(
            new Decision.Abort(
                new AbortReason.MailboxMismatch(A, B), List.of(xts.getFirst().id())));
  }

  @Test
  void theSizeFollowsTheSlowestRollup() {
    offerMany(90);
    assertThat(commit()).hasSize(16);

    leader.whenVotingTimedOut(running.instance());
    assertThat(next()).as("after a timeout").hasSize(8);
    leader.at(leader.now().plusMillis(2500));
    assertThat(commit()).as("after a slow commit").hasSize(6);
    assertThat(commit()).as("the rest of those that were put off").hasSize(2);
    assertThat(commit()).as("after a fast commit").hasSize(9);
    assertThat(refuse(xt("not in the bundle", A, B)))
        .as("after a refusal that blames none")
        .hasSize(4);
  }

  @Test
  void theSizeStaysWhereItWasForAWhileAfterItHasOverfilledABlock() {
    offerMany(90);
    var first = running.instance();
    commit();
    var second = running.instance();
    assertThat(commit()).hasSize(24);
    leader.when(Fixtures.accepted(A, 2, leader.now(), first, second));

    assertThat(refuse(new VoteRefusal(VoteRefusal.Cause.BLOCK_FULL, ""), List.of())).hasSize(16);
    commit();
    assertThat(commit()).as("after fast commits").hasSize(16);
  }

  @Test
  void aBundleShrinksToWhatCanBeDecidedBeforeTheSeal() {
    offerMany(90);
    leader.at(leader.now().plusMillis(1));
    assertThat(commit()).hasSize(16);
    for (var i = 0; i < 3; i++) {
      leader.at(leader.now().plusMillis(1800));
      assertThat(commit()).hasSize(16);
    }

    leader.at(leader.now().plusMillis(1600));
    assertThat(commit()).as("0.75 s are left, and an xT takes 0.1 s").hasSize(7);
  }

  @Test
  void aBundleThatLosesAVoteShrinksAndThenGrowsInSmallSteps() {
    offerMany(90);
    assertThat(commit()).hasSize(16);

    leader.at(leader.now().plusMillis(1500)).when(Fixtures.withdraws(running.instance(), A, 1));
    assertThat(commit(2)).hasSize(14);
    assertThat(commit()).as("after a fast commit").hasSize(14);
    IntStream.range(0, 40).forEach(i -> offer(xt("more " + i, A, B)));
    for (var i = 0; i < 3; i++) {
      leader.at(leader.now().plusMillis(2000));
      commit();
    }
    assertThat(commit()).as("after the pause").hasSize(15);
  }

  @Test
  void aVoteThatIsWithdrawnForARevisionDoesNotShrinkTheBundles() {
    offerMany(90);
    assertThat(commit()).hasSize(16);

    var withdrawal = new VoteWithdrawn(running.instance(), A, new VoteNumber(1), true);
    leader.at(leader.now().plusMillis(1500)).when(withdrawal);

    assertThat(commit(2)).hasSize(16);
  }

  @Test
  void anXtThatTimedOutAloneRunsInABundleAgainButNotOneThatWasVotedDown() {
    var slow = running.bundle().xts().getFirst();
    var early = offer(xt("early", A, B));
    leader.whenVotingTimedOut(running.instance());
    next();
    var others = offerMany(2);
    offerAgain(slow);
    assertThat(refuse(new VoteRefusal(VoteRefusal.Cause.NONCE_TOO_HIGH, ""), List.of()))
        .containsExactly(others.get(0), others.get(1), slow);

    offerAgain(early);
    offer(xt("later", A, B));

    assertThat(commit()).containsExactly(early);
  }

  @Test
  void aRetryTakesNoNewcomer() {
    var xts = offerMany(3);
    commit();
    offer(xt("next spoiler", A, B));

    assertThat(refuse(xts.getLast())).isEqualTo(xts.subList(0, 2));
  }

  @Test
  void aFullDraftPausesTheRollupUntilItsNextBlock() {
    var xts = offerMany(4);
    var drafted = running.instance();
    commit();

    var full = new VoteRefusal(VoteRefusal.Cause.BLOCK_FULL, "");
    leader.when(Fixtures.votesAgainst(running.instance(), xts.getFirst(), A, full));
    assertThat(leader.written()).noneMatch(StartSc.class::isInstance);

    leader.when(Fixtures.accepted(A, 2, leader.now(), drafted));
    assertThat(next()).isEqualTo(xts);
  }

  @Test
  void anOldWideXtKeepsItsRollupsWhileOneOfThemIsFull() {
    var refused = offer(xt("refused", A, B));
    var drafted = running.instance();
    commit();
    var wide = xt("wide", A, B, C);
    leader.when(Fixtures.offer(Fixtures.SLOT, wide, 0, 0, leader.now().minusSeconds(60)));
    offer(xt("narrow", B, C));

    var full = new VoteRefusal(VoteRefusal.Cause.BLOCK_FULL, "");
    leader.when(Fixtures.votesAgainst(running.instance(), refused, A, full));
    assertThat(leader.written()).noneMatch(StartSc.class::isInstance);

    leader.when(Fixtures.accepted(A, 2, leader.now(), drafted));
    assertThat(next()).containsExactly(wide);
  }

  @Test
  void largeXtsMakeSmallBundles() {
    for (var i = 0; i < 10; i++) {
      offer(xt(i + "x".repeat(60_000), A, B));
    }

    assertThat(commit()).hasSize(5);
  }

  private List<XtRequest> offerMany(int count) {
    return IntStream.range(0, count).mapToObj(i -> offer(xt("xt " + i, A, B))).toList();
  }

  private XtRequest offer(XtRequest xt, Address... signers) {
    leader.when(
        new XtOffer(
            Fixtures.SLOT,
            0,
            xt,
            xt.id(),
            rank++,
            leader.now(),
            Instant.MAX,
            List.of(signers),
            Lane.ESTABLISHED));
    return xt;
  }

  private void offerAgain(XtRequest xt) {
    leader.when(Fixtures.offer(Fixtures.SLOT, xt, 1, rank++, leader.now()));
  }

  /** Commits the running bundle and returns the next one. */
  private List<XtRequest> commit() {
    return commit(1);
  }

  private List<XtRequest> commit(int vote) {
    for (var chain : running.bundle().chains()) {
      leader.when(votesFor(running, chain, vote)).when(accepts(running.instance(), chain, vote));
    }
    assertThat(leader.written(Decided.class).xts()).isEqualTo(running.bundle().ids());
    return next();
  }

  private List<XtRequest> refuse(XtRequest blamed) {
    return refuse(Fixtures.REVERTED, List.of(blamed));
  }

  private List<XtRequest> refuse(VoteRefusal why, List<XtRequest> blamed) {
    var ballot = new Ballot.Abort(why, blamed.stream().map(XtRequest::id).toList());
    leader.when(
        new Vote(running.instance(), running.bundle().firstId(), A, new VoteNumber(1), ballot));
    return next();
  }

  private List<XtRequest> next() {
    running = leader.written(StartSc.class);
    return running.bundle().xts();
  }
}
