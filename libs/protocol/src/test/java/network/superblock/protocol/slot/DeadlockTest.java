package network.superblock.protocol.slot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.protocol.slot.Fixtures.A;
import static network.superblock.protocol.slot.Fixtures.B;
import static network.superblock.protocol.slot.Fixtures.C;
import static network.superblock.protocol.slot.Fixtures.accepts;
import static network.superblock.protocol.slot.Fixtures.votesFor;
import static network.superblock.protocol.slot.Fixtures.xt;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.IdleReport;
import network.superblock.protocol.message.IdleReport.Counts;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.ScpLeader;
import org.junit.jupiter.api.Test;

/** The leader's rules of docs/protocol.md, "Deadlock", and whom a timeout names (P5). */
class DeadlockTest {

  private static final InstanceId RUN = Fixtures.instance(Fixtures.SLOT, 0);
  private static final Address CONTRACT = Address.fromHex("11".repeat(20));
  private static final XtRequest X = xt("x", A, B);
  private static final XtRequest Y = xt("y", A, B);
  private static final XtRequest Z = xt("z", A, B);
  private static final XtRequest WIDE = xt("wide", A, B, C);
  private static final ScpLeader ALONE = ScpLeader.of(Bundle.of(X));

  @Test
  void anXtWhoseLegsAllWaitAbortsForGoodAndNamesTheMessages() {
    var leader = ALONE.reported(waits(A, B, Map.of(), X));
    assertThat(leader.decision(Duration.ZERO)).isEmpty();

    var reason = abortOf(leader.reported(waits(B, A, Map.of(), X))).reason();

    assertThat(reason.mayRunAgain()).isFalse();
    assertThat(((AbortReason.VotedDown) reason).refusal().detail())
        .contains(message(B, A).text(), message(A, B).text());
  }

  @Test
  void theReasonNamesTheRollupThatWaitsForOneThatHasFinished() {
    var leader =
        ScpLeader.of(Bundle.of(WIDE))
            .voted(votesFor(RUN, WIDE, C, 1))
            .reported(waits(A, B, Map.of(), WIDE))
            .reported(waits(B, C, Map.of(), WIDE))
            .reported(done(C, Map.of()));

    var reason = (AbortReason.VotedDown) abortOf(leader).reason();

    assertThat(reason.chain()).isEqualTo(B);
    assertThat(reason.refusal().missingMessage()).hasValue(message(C, B));
  }

  @Test
  void aMessageUnderWayIsNoDeadlock() {
    var leader = ALONE.reported(waits(A, B, counts(B, 1, 0), X)).reported(waits(B, A, Map.of(), X));

    assertThat(leader.decision(Duration.ZERO)).isEmpty();
  }

  @Test
  void equalSumsAreNoDeadlockIfAReportIsOld() {
    var leader = ALONE.reported(waits(A, B, Map.of(), X)).reported(waits(B, A, counts(A, 1, 1), X));

    assertThat(leader.decision(Duration.ZERO)).isEmpty();
  }

  @Test
  void anOvertakenReportDoesNotHideADeadlock() {
    var leader =
        ALONE
            .reported(waits(B, A, counts(A, 0, 1), X))
            .reported(waits(B, A, Map.of(), X))
            .reported(done(A, counts(B, 1, 0)));

    assertThat(leader.decision(Duration.ZERO)).isPresent();
  }

  @Test
  void anOldReportDoesNotAbortWhatAllHaveVotedFor() {
    var leader =
        ALONE
            .reported(waits(A, B, Map.of(), X))
            .voted(votesFor(RUN, X, A, 1))
            .voted(votesFor(RUN, X, B, 1))
            .reported(done(B, Map.of()));

    assertThat(leader.decision(Duration.ZERO)).isEmpty();
  }

  @Test
  void aBundleBlamesTheXtsThatWaitAndInTurnOnlyTheFirst() {
    for (var inTurn : List.of(false, true)) {
      var leader =
          ScpLeader.of(new Bundle(List.of(X, Y, Z), inTurn))
              .reported(waits(A, B, Map.of(), Z))
              .reported(waits(B, A, Map.of(), Y));

      assertThat(abortOf(leader).blamed())
          .isEqualTo(inTurn ? List.of(Y.id()) : List.of(Y.id(), Z.id()));
    }
  }

  @Test
  void aLiarHarmsNoXtInWhichItTakesNoPart() {
    var leader = ALONE.reported(done(A, Map.of())).reported(done(B, Map.of()));

    assertThat(leader.reported(waits(C, A, Map.of(), X)).decision(Duration.ZERO)).isEmpty();
    assertThat(leader.reported(waits(B, A, Map.of(), WIDE)).decision(Duration.ZERO)).isEmpty();
  }

  @Test
  void aTimeoutIsTheXtsFaultOnlyAfterManyRoundsInWhichAllAnswered() {
    var fewRounds = afterRounds(ALONE, 3).reported(waits(B, A, Map.of(), X));
    var oneIsSilent = afterRounds(ALONE, 4);
    var allAnswer = oneIsSilent.reported(waits(B, A, Map.of(), X));
    var verdictIsLate =
        allAnswer
            .voted(votesFor(RUN, X, A, 1))
            .accepted(accepts(RUN, A, 1))
            .withdrawn(Fixtures.withdraws(RUN, B, 1));

    assertThat(Stream.of(fewRounds, oneIsSilent, allAnswer, verdictIsLate))
        .map(leader -> ((AbortReason.TimedOut) leader.timedOut(Duration.ZERO)).isOwnFault())
        .containsExactly(false, false, true, false);
  }

  private static ScpLeader afterRounds(ScpLeader before, int rounds) {
    var leader = before;
    for (var round = 0; round < rounds; round++) {
      leader = leader.reported(waits(A, B, counts(B, round + 1, round), X));
    }
    return leader;
  }

  private static Decision.Abort abortOf(ScpLeader leader) {
    return (Decision.Abort) leader.decision(Duration.ZERO).orElseThrow();
  }

  private static Map<ChainId, Counts> counts(ChainId peer, int sent, int received) {
    return Map.of(peer, new Counts(sent, received));
  }

  private static IdleReport done(ChainId from, Map<ChainId, Counts> counts) {
    return new IdleReport(RUN, from, new TreeMap<>(counts), new IdleReport.Succeeded());
  }

  private static IdleReport waits(
      ChainId from, ChainId source, Map<ChainId, Counts> counts, XtRequest xt) {
    var refusal = VoteRefusal.waitingFor(message(source, from));
    return new IdleReport(
        RUN, from, new TreeMap<>(counts), new IdleReport.Waiting(List.of(xt.id()), refusal));
  }

  private static MailboxHeader message(ChainId source, ChainId destination) {
    var label = Bytes.of("PING".getBytes(UTF_8));
    return new MailboxHeader(source, destination, CONTRACT, CONTRACT, Hash32.ZERO, label);
  }
}
