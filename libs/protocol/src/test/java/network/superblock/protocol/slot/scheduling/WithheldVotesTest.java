package network.superblock.protocol.slot.scheduling;

import static network.superblock.protocol.slot.Fixtures.A;
import static network.superblock.protocol.slot.Fixtures.B;
import static network.superblock.protocol.slot.Fixtures.C;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.rlp.RlpString;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.message.IdleReport;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.slot.Fixtures;
import network.superblock.protocol.slot.SlotScenario;
import org.junit.jupiter.api.Test;

/** See docs/protocol.md, "Withheld votes". A is the rollup that may be silent. */
class WithheldVotesTest {

  private static final Duration TIMER = Fixtures.SCHEDULE.scpTimer();
  private static final XtRequest LIGHT = xt(LegBudget.GAS_USED, A, B);
  private static final XtOffer WITH_A = Fixtures.offer(Fixtures.SLOT, LIGHT, 0);
  private static final XtOffer WITHOUT_A = Fixtures.offer(Fixtures.SLOT, xt(21_000, B, C), 0);

  private final WithheldVotes withheld = new WithheldVotes(Fixtures.RULES);
  private final SlotScenario leader = SlotScenario.opened(Fixtures.RULES, A, B, C);
  private Instant now = leader.now();
  private long height = 1;
  private int sequence;
  private boolean makesBlocks = true;

  @Test
  void theThirdSilencePausesTheRollupForSevenTimers() {
    withhold(2);
    assertThat(isPaused()).isFalse();
    withhold(1);
    now = now.plus(TIMER.multipliedBy(7)).minusMillis(1);
    assertThat(isPaused()).isTrue();
    assertThat(withheld.pausedAmong(List.of(WITH_A, WITHOUT_A), now)).rejects(WITHOUT_A);
    now = now.plusMillis(1);
    assertThat(isPaused()).isFalse();
    withhold(1);
    assertThat(isPaused()).isTrue();
  }

  @Test
  void aPausedRollupGetsTheTimeThatNobodyElseWants() {
    withhold(3);
    commit(LIGHT);
    assertThat(withheld.pausedAmong(List.of(WITH_A), now)).rejects(WITH_A);
    commit(WITHOUT_A.xt());
    assertThat(withheld.pausedAmong(List.of(WITH_A), now)).accepts(WITH_A);
  }

  @Test
  void eightCommitsMakeUpForASilence() {
    for (var i = 0; i < 10; i++) {
      withhold(1);
      assertThat(isPaused()).isFalse();
      IntStream.range(0, 8).forEach(_ -> commit(LIGHT));
    }
  }

  @Test
  void oldSilencesAreForgotten() {
    withhold(5);
    now = now.plus(Duration.ofMinutes(2));
    withhold(2);
    assertThat(isPaused()).isFalse();
  }

  @Test
  void aRollupThatWaitsForAMessageOrAVerdictIsNotSilent() {
    for (var i = 0; i < 5; i++) {
      timeOut(
          LIGHT,
          id -> {
            withheld.heard(Fixtures.votesFor(id, LIGHT, B, 1), now);
            withheld.heard(new IdleReport(id, A, new TreeMap<>(), new IdleReport.Succeeded()), now);
          });
      timeOut(
          LIGHT,
          id -> {
            withheld.heard(Fixtures.votesFor(id, LIGHT, B, 1), now);
            withheld.heard(Fixtures.votesFor(id, LIGHT, A, 1), now);
          });
    }
    assertThat(isPaused()).isFalse();
  }

  @Test
  void nobodyIsPausedIfThePartnerIsSlowToo() {
    for (var i = 0; i < 5; i++) {
      timeOut(LIGHT, id -> withheld.heard(Fixtures.votesFor(id, LIGHT, B, 1), now.plusSeconds(2)));
    }
    assertThat(isPaused()).isFalse();
  }

  @Test
  void aRollupThatIsDownIsNotPaused() {
    makesBlocks = false;
    withhold(5);
    assertThat(isPaused()).isFalse();
  }

  @Test
  void aUsersHeavyLegExcusesItsInstanceAndTheNextOne() {
    var heavy = xt(LegBudget.GAS_USED + 1, A, B);
    for (var i = 0; i < 5; i++) {
      timeOut(heavy, id -> withheld.heard(Fixtures.votesFor(id, heavy, B, 1), now));
      withhold(1);
    }
    assertThat(isPaused()).isFalse();
  }

  private boolean isPaused() {
    return withheld.pausedAmong(List.of(WITH_A, WITHOUT_A), now).test(WITH_A);
  }

  private void withhold(int times) {
    for (var i = 0; i < times; i++) {
      timeOut(LIGHT, id -> withheld.heard(Fixtures.votesFor(id, LIGHT, B, 1), now));
    }
  }

  private void timeOut(XtRequest xt, Consumer<InstanceId> meanwhile) {
    var start = start(xt);
    meanwhile.accept(start.instance());
    now = now.plus(TIMER);
    if (makesBlocks) {
      leader.when(Fixtures.accepted(A, ++height, now));
    }
    var reason = new Decision.AbortReason.TimedOut(new TreeSet<>(xt.chains()));
    withheld.decided(start, Decision.abort(reason), leader.state().ledger(), now);
  }

  private void commit(XtRequest xt) {
    var start = start(xt);
    var decision = Fixtures.commits(start.instance(), xt).decision();
    withheld.decided(start, decision, leader.state().ledger(), now);
  }

  private SlotRecord.StartSc start(XtRequest xt) {
    var start = Fixtures.startSc(Fixtures.instance(Fixtures.SLOT, sequence++), xt);
    withheld.started(start.instance(), now);
    return start;
  }

  /** Each leg is a legacy transaction up to its third field, which is the gas limit. */
  private static XtRequest xt(long gas, ChainId... chains) {
    var leg = List.of(RlpList.of(RlpString.of(0), RlpString.of(0), RlpString.of(gas)).encoded());
    return new XtRequest(
        Stream.of(chains).map(chain -> new TransactionRequest(chain, leg)).toList());
  }
}
