package network.superblock.protocol.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.slot.Lane;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.queue.ReputationBook.SignedXt;
import org.junit.jupiter.api.Test;

/** The rules of docs/protocol.md, "Reputation". */
class ReputationTest {

  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final ChainId A = new ChainId(1);
  private static final SortedSet<ChainId> CHAINS = new TreeSet<>(List.of(A, new ChainId(2)));
  private static final Address ALICE = Address.fromHex("11".repeat(20));
  private static final Address BOB = Address.fromHex("22".repeat(20));
  private static final XtEvent FAILED_SIMULATION =
      new XtEvent.FailedSimulation(refusal(VoteRefusal.Cause.EXECUTION_FAILED));

  private static final XtStatus EXPIRED = new XtStatus.Expired();

  private final ReputationBook book = new ReputationBook(Map.of(), List.of());
  private int xts;
  private long runs;

  @Test
  void commitsEarnStandingThatFadesInDays() {
    assertThat(standing(NOW)).isEqualTo(Standing.NEW);
    commit(1);
    assertThat(standing(NOW)).isEqualTo(Standing.GOOD);
    commit(6);
    assertThat(standing(NOW)).isEqualTo(Standing.GOOD);
    commit(1);
    assertThat(standing(NOW.plusSeconds(600))).isEqualTo(Standing.ESTABLISHED);

    commit(1_000);
    assertThat(standing(NOW.plus(Reputation.MEMORY))).isEqualTo(Standing.NEW);
  }

  @Test
  void theLongestHistoryPaysForFourFaults() {
    commit(1_000);
    for (var i = 0; i < 4; i++) {
      assertThat(standing(NOW)).isEqualTo(Standing.ESTABLISHED);
      abort(next(ALICE), refusal(VoteRefusal.Cause.EXECUTION_FAILED));
    }

    assertThat(standing(NOW)).isEqualTo(Standing.NEW);
  }

  @Test
  void failuresThrottleAndThenBanButNotForLong() {
    IntStream.range(0, 10).forEach(_ -> happen(next(ALICE, BOB), FAILED_SIMULATION));
    assertThat(standing(NOW)).isEqualTo(Standing.NEW);
    happen(next(ALICE, BOB), FAILED_SIMULATION);
    assertThat(standing(NOW)).isEqualTo(Standing.THROTTLED);
    IntStream.range(0, 40).forEach(_ -> happen(next(ALICE, BOB), FAILED_SIMULATION));
    assertThat(standing(NOW)).isEqualTo(Standing.BANNED);

    assertThat(standing(NOW.plusSeconds(60))).isEqualTo(Standing.THROTTLED);
    assertThat(standing(NOW.plusSeconds(30 * 60))).isEqualTo(Standing.NEW);
  }

  @Test
  void anXtCountsOnceHoweverOftenItIsSentAndIsNotTrustedAgain() {
    commit(16);
    var xt = next(ALICE);

    IntStream.range(0, 100).forEach(_ -> abort(xt, refusal(VoteRefusal.Cause.EXECUTION_FAILED)));

    assertThat(standing(NOW)).isEqualTo(Standing.ESTABLISHED);
    assertThat(book.laneOf(xt, NOW)).isEqualTo(Lane.NEWCOMER);
  }

  @Test
  void aTimeoutCountsOnlyIfAllRollupsWereAnswering() {
    commit(1);

    abort(next(ALICE), new AbortReason.TimedOut(new TreeSet<>(List.of(A))));
    abort(next(ALICE), refusal(VoteRefusal.Cause.NODE_UNAVAILABLE));
    abort(next(ALICE), new AbortReason.CutOff());
    assertThat(standing(NOW)).isEqualTo(Standing.GOOD);

    abort(next(ALICE), new AbortReason.TimedOut(new TreeSet<>()));
    assertThat(standing(NOW)).isEqualTo(Standing.NEW);
  }

  @Test
  void changingAMessageCostsCreditOnlyWhenTheXtRanAlone() {
    commit(1);
    var xt = next(ALICE);
    var changed = refusal(VoteRefusal.Cause.HEAD_MOVED);

    happen(
        xt,
        new XtEvent.PutOff(
            nextRun(), new Decision.Abort(changed, List.of(new XtId(xt.binding())))));
    assertThat(standing(NOW)).isEqualTo(Standing.GOOD);

    abort(xt, changed);
    assertThat(standing(NOW)).isEqualTo(Standing.NEW);
  }

  @Test
  void anXtThatHasConflictedPaysOnceIfItLeavesWithoutACommit() {
    for (var end : List.of(new XtStatus.Withdrawing(0), new XtStatus.Replaced(), EXPIRED)) {
      commit(32);
      var xt = next(ALICE);
      var blame = List.of(new XtId(xt.binding()));
      var conflict = new Decision.Abort(refusal(VoteRefusal.Cause.HEAD_MOVED), blame);
      happen(xt, new XtEvent.PutOff(nextRun(), conflict));
      assertThat(credit(xt)).isEqualTo(32);
      assertThat(book.laneOf(xt, NOW)).isEqualTo(Lane.ESTABLISHED);

      leave(xt, 0, end);
      leave(xt, 0, end);

      assertThat(credit(xt)).as("%s", end).isEqualTo(24);
    }
  }

  @Test
  void takingAnXtBackCostsCreditOnlyAfterAnAttempt() {
    commit(1);

    leave(next(ALICE), 0, new XtStatus.Replaced());
    leave(next(ALICE), 5, EXPIRED);
    assertThat(standing(NOW)).isEqualTo(Standing.GOOD);

    leave(next(ALICE), 1, new XtStatus.Replaced());
    assertThat(standing(NOW)).isEqualTo(Standing.NEW);
  }

  @Test
  void aBlameCostsASignerOnceForABundleAndItsNeighboursNothing() {
    commit(16);
    var blamed = List.of(next(ALICE), next(ALICE), next(ALICE));
    var ids = blamed.stream().map(xt -> new XtId(xt.binding())).toList();
    var abort = new Decision.Abort(refusal(VoteRefusal.Cause.EXECUTION_FAILED), ids);

    happen(next(ALICE), new XtEvent.PutOff(nextRun(), abort));
    assertThat(book.newPenalties()).isEmpty();

    var putOff = new XtEvent.PutOff(nextRun(), abort);
    blamed.forEach(xt -> happen(xt, putOff));
    assertThat(standing(NOW)).isEqualTo(Standing.ESTABLISHED);
    assertThat(book.newPenalties()).hasSize(1);
  }

  @Test
  void aNonceGapCostsCreditButNeverBans() {
    commit(1);

    IntStream.range(0, 100)
        .forEach(_ -> abort(next(ALICE), refusal(VoteRefusal.Cause.NONCE_TOO_HIGH)));

    assertThat(standing(NOW)).isEqualTo(Standing.NEW);
  }

  @Test
  void standingIsNeitherLentToACoSignerNorToOtherRollups() {
    commit(8);
    var elsewhere = new TreeSet<>(List.of(A, new ChainId(3)));

    assertThat(book.laneOf(next(ALICE, BOB), NOW)).isEqualTo(Lane.NEWCOMER);
    assertThat(book.laneOf(new SignedXt(Hash32.ZERO, List.of(ALICE), elsewhere), NOW))
        .isEqualTo(Lane.NEWCOMER);
  }

  private Standing standing(Instant at) {
    return book.standingOf(next(ALICE), at);
  }

  private SignedXt next(Address... signers) {
    return new SignedXt(AbiWord.of(++xts), List.of(signers), CHAINS);
  }

  private InstanceId nextRun() {
    return new InstanceId(new Slot(1), new SequenceNumber(runs++));
  }

  private void commit(int count) {
    for (var i = 0; i < count; i++) {
      var xt = next(ALICE);
      var started = entry(xt, new XtStatus.Started(1, nextRun()));
      var committed = started.with(new XtStatus.Committed(XtStatus.XtBlocks.none(nextRun())));
      book.apply(new XtEventApplier.XtChange(started, committed, List.of()), xt, NOW);
    }
  }

  private void abort(SignedXt xt, AbortReason reason) {
    happen(xt, new XtEvent.DecidedAs(nextRun(), Decision.abort(reason)));
  }

  private void happen(SignedXt xt, XtEvent event) {
    var entry = entry(xt, new XtStatus.Queued(0));
    var transitions = List.of(new XtTransition(entry, event, NOW));
    book.apply(new XtEventApplier.XtChange(entry, entry, transitions), xt, NOW);
  }

  private void leave(SignedXt xt, int attempts, XtStatus end) {
    var before = entry(xt, new XtStatus.Queued(attempts));
    var event =
        end.equals(EXPIRED)
            ? new XtEvent.ExpiryPassed(false)
            : new XtEvent.WithdrawalRequested(end instanceof XtStatus.Withdrawing);
    var transitions = List.of(new XtTransition(before.with(end), event, NOW));
    var change = new XtEventApplier.XtChange(before, before.with(end), transitions);
    if (ReputationBook.counts(change)) {
      book.apply(change, xt, NOW);
    }
  }

  private double credit(SignedXt xt) {
    return book.changed().getOrDefault(xt.keys().getFirst(), Reputation.NONE).credit();
  }

  private static XtEntry entry(SignedXt xt, XtStatus status) {
    var constraints = new XtLifecycle.XtConstraints(CHAINS, Instant.MAX);
    return new XtEntry(1, new XtId(xt.binding()), constraints, status, Optional.empty(), false);
  }

  private static AbortReason refusal(VoteRefusal.Cause cause) {
    return new AbortReason.VotedDown(A, new VoteRefusal(cause, ""));
  }
}
