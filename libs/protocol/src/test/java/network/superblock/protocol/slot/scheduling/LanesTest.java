package network.superblock.protocol.slot.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.slot.Lane;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.slot.Fixtures;
import network.superblock.protocol.slot.SlotScenario;
import org.junit.jupiter.api.Test;

/** The leader's rules of docs/protocol.md, "Lanes". */
class LanesTest {

  private static final ChainId A = Fixtures.A;
  private static final ChainId B = Fixtures.B;
  private static final Address WALLET = Address.fromHex("11".repeat(20));

  private final SlotScenario leader = SlotScenario.opened(Fixtures.RULES, A, B);
  private int rank;
  private long height = 1;

  @Test
  void newcomersGetTheirShareFirstAndAllOthersShareABundle() {
    offer(Lane.ESTABLISHED);
    var busy = started();
    var established = offer(Lane.ESTABLISHED);
    var good = offer(Lane.GOOD);
    var newcomers = List.of(offer(Lane.NEWCOMER), offer(Lane.NEWCOMER));
    var alsoEstablished = offer(Lane.ESTABLISHED);

    commit(busy, 100);
    assertThat(started().bundle().xts()).isEqualTo(newcomers);
    commit(started(), 100);
    assertThat(started().bundle().xts()).containsExactly(established, good, alsoEstablished);
  }

  @Test
  void anAbortKeepsGoodSignersOutOfTheEstablishedOnesBundles() {
    offer(Lane.GOOD);
    var failing = started();
    var established = offer(Lane.ESTABLISHED);
    var good = offer(Lane.GOOD);
    var alsoEstablished = offer(Lane.ESTABLISHED);

    refuse(failing, 100);
    assertThat(started().bundle().xts()).containsExactly(established, alsoEstablished);
    commit(started(), 100);
    assertThat(started().bundle().xts()).containsExactly(good);
  }

  @Test
  void aFailingNewcomerDoesNotSplitTheOthersBundles() {
    offer(Lane.NEWCOMER);
    var failing = started();
    var others = List.of(offer(Lane.ESTABLISHED), offer(Lane.GOOD));

    refuse(failing, 100);

    assertThat(started().bundle().xts()).isEqualTo(others);
  }

  @Test
  void newcomersGetAllTheTimeThatNobodyElseWants() {
    offer(Lane.NEWCOMER);
    var failing = started();
    var next = offer(Lane.NEWCOMER);

    refuse(failing, 500);

    assertThat(started().bundle().xts()).containsExactly(next);
  }

  @Test
  void afterAFailureALanePausesEvenBetweenTwoXtsOfAHigherLane() {
    offer(Lane.GOOD);
    commit(started(), 100);
    offer(Lane.NEWCOMER);
    var failing = started();
    var next = offer(Lane.NEWCOMER);

    refuse(failing, 300);
    assertThat(leader.written()).noneMatch(StartSc.class::isInstance);
    blockAfter(2_000);
    assertThat(leader.written()).noneMatch(StartSc.class::isInstance);

    blockAfter(100);
    assertThat(started().bundle().xts()).containsExactly(next);
  }

  @Test
  void afterACommitALaneYieldsOnlyToOffersThatWait() {
    offer(Lane.NEWCOMER);
    var first = started();
    var second = offer(Lane.NEWCOMER);
    var good = offer(Lane.GOOD);

    commit(first, 300);
    assertThat(started().bundle().xts()).containsExactly(good);
    commit(started(), 10);
    assertThat(started().bundle().xts()).containsExactly(second);
  }

  @Test
  void aNewcomersXtDoesNotOvertakeItsWalletsEarlierOne() {
    offer(Lane.GOOD);
    var busy = started();
    var earlier = offer(Lane.GOOD, WALLET);
    offer(Lane.NEWCOMER, WALLET);

    commit(busy, 100);

    assertThat(started().bundle().xts()).containsExactly(earlier);
  }

  @Test
  void oneFaultTakesAllOffersOfTheSignerOutOfTheOthersBundles() {
    offer(Lane.ESTABLISHED, WALLET);
    var failing = started();
    var honest = offer(Lane.ESTABLISHED);
    offer(Lane.ESTABLISHED, WALLET);

    refuse(failing, 100);

    assertThat(started().bundle().xts()).containsExactly(honest);
  }

  @Test
  void aTimeoutOfNewcomersDoesNotShrinkTheOthersBundles() {
    offer(Lane.ESTABLISHED);
    var busy = started();
    IntStream.range(0, 4).forEach(_ -> offer(Lane.NEWCOMER));
    IntStream.range(0, 20).forEach(_ -> offer(Lane.ESTABLISHED));
    commit(busy, 100);
    var newcomers = started().instance();

    leader.at(leader.now().plusSeconds(3)).whenVotingTimedOut(newcomers);

    assertThat(started().bundle().size()).isEqualTo(16);
  }

  @Test
  void anXtThatHasFailedTwiceDoesNotStartJustBeforeTheBlockAtWhichItsSlotOpens() {
    var xt = offer(Lane.ESTABLISHED);
    var moved = new VoteRefusal(VoteRefusal.Cause.HEAD_MOVED, "a message changed");
    leader.when(Fixtures.votesAgainst(started().instance(), xt, A, moved));
    var next = new Slot(Fixtures.SLOT.value() + 1);
    leader.at(Fixtures.SCHEDULE.cutoverOf(Fixtures.SLOT).minusMillis(250));
    leader.whenCutoverNear(Fixtures.SLOT).opens(next, A, B);

    leader.when(Fixtures.offer(next, xt, 2)).thenNothing();

    blockAfter(250);
    assertThat(started().bundle().xts()).containsExactly(xt);
  }

  private XtRequest offer(Lane lane, Address... signers) {
    var xt = Fixtures.xt("xt " + rank, A, B);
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
            lane));
    return xt;
  }

  private StartSc started() {
    return leader.written(StartSc.class);
  }

  private void commit(StartSc start, int afterMillis) {
    leader.at(leader.now().plusMillis(afterMillis));
    for (var chain : List.of(A, B)) {
      leader
          .when(Fixtures.votesFor(start, chain, 1))
          .when(Fixtures.accepts(start.instance(), chain, 1));
    }
  }

  private void refuse(StartSc start, int afterMillis) {
    var xt = start.bundle().xts().getFirst();
    leader
        .at(leader.now().plusMillis(afterMillis))
        .when(Fixtures.votesAgainst(start.instance(), xt, A, Fixtures.REVERTED));
  }

  private void blockAfter(int millis) {
    leader.at(leader.now().plusMillis(millis));
    leader.when(Fixtures.accepted(A, ++height, leader.now()));
  }
}
