package network.superblock.slot.domain;

import static network.superblock.protocol.Fixtures.A;
import static network.superblock.protocol.Fixtures.B;
import static network.superblock.protocol.Fixtures.C;
import static network.superblock.protocol.Fixtures.SLOT;
import static network.superblock.protocol.Fixtures.accepted;
import static network.superblock.protocol.Fixtures.accepts;
import static network.superblock.protocol.Fixtures.commits;
import static network.superblock.protocol.Fixtures.instance;
import static network.superblock.protocol.Fixtures.startSc;
import static network.superblock.protocol.Fixtures.votesFor;
import static network.superblock.protocol.Fixtures.xt;
import static network.superblock.slot.domain.SlotFixtures.RULES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.PreCommitResponse.Ack;
import network.superblock.protocol.message.PreCommitResponse.PreAbort;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.PreCommit;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.termination.PartnerStatement;
import network.superblock.protocol.message.termination.PartnerStatement.Kind;
import network.superblock.protocol.message.termination.TerminationRole;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.slot.domain.SlotEvent.TookLead;
import network.superblock.slot.domain.scheduling.Ruling;
import network.superblock.slot.domain.scheduling.SlotRules;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader's rules of docs/spec/termination.md. */
class PreCommitTest {

  private static final XtRequest AB = xt("ab", A, B);
  private static final XtRequest BC = xt("bc", B, C);
  private static final InstanceId FIRST = instance(SLOT, 0);

  private SlotScenario scenario = SlotScenario.opened(RULES, A, B, C).whenOffered(AB);

  @ParameterizedTest
  @CsvSource({
    "CALLS, CALLS, true",
    "CALLS, RESPONDS, true",
    "RESPONDS, RESPONDS, false",
    "CALLS, NONE, false"
  })
  void t1ACommitNeedsAnAckOnlyIfAPartnersWordCouldContradictIt(
      TerminationRole ofA, TerminationRole ofB, boolean needsAck) {
    vote(ofA, ofB);

    assertThat(scenario.written())
        .singleElement()
        .isInstanceOf(needsAck ? PreCommit.class : Decided.class);
  }

  @Test
  void t1NothingButAResponseEndsAPreCommit() {
    preCommit();

    scenario.when(new VoteWithdrawn(FIRST, A, new VoteNumber(1))).thenNothing();
    scenario.whenVotingTimedOut(FIRST).thenNothing();
    scenario.when(new TookLead()).thenNothing();
    scenario.whenOffered(BC).thenNothing();
    scenario.when(new Ack(FIRST, C)).thenNothing();

    scenario.when(new Ack(FIRST, B)).then(commits(FIRST, AB), startSc(instance(SLOT, 1), BC));
    scenario.when(new Ack(FIRST, A)).thenNothing();
  }

  @Test
  void t1APreCommitOutlastsItsSlotAndTheRollupThatLeaves() {
    var record = preCommit();

    scenario.whenCutoverReached(SLOT).opens(SLOT.next(), A, C);

    var opening = scenario.written(StartSlot.class).opening();
    assertThat(opening.heads()).containsKey(B);
    assertThat(opening.ledger().undecidedOn(B)).contains(record.asUndecided());
    assertThat(scenario.written().getLast()).isEqualTo(record);

    scenario.when(new Ack(FIRST, A)).then(commits(FIRST, AB));
    scenario.when(accepted(A, 2, scenario.now(), FIRST)).whenCutoverReached(SLOT.next());
    assertThat(scenario.written(SlotClosed.class).leftOut()).containsExactly(A, B);
  }

  @Test
  void t2APreAbortNeedsThePartnersPromiseForThisBundle() {
    preCommit();
    var bundle = Bundle.of(AB).hash();

    for (var word :
        List.of(
            new PartnerStatement(Kind.PROMISE, FIRST, bundle, A),
            new PartnerStatement(Kind.PROMISE, FIRST, bundle, C),
            new PartnerStatement(Kind.PROMISE, FIRST, Hash32.ZERO, B),
            new PartnerStatement(Kind.COMMITTED, FIRST, bundle, B))) {
      scenario.when(new PreAbort(A, word)).thenNothing();
    }
    scenario.when(new PreAbort(A, new PartnerStatement(Kind.PROMISE, FIRST, bundle, B)));

    assertAbortsWithoutBlame();
    assertThat(scenario.state().ledger().undecided()).isEmpty();
    assertThat(scenario.state().ledger().unsettled()).isEmpty();
  }

  @Test
  void t2BeforeThePreCommitAPreAbortIsAnAbortVote() {
    scenario.when(new Ack(FIRST, A)).thenNothing();

    scenario.when(
        new PreAbort(A, new PartnerStatement(Kind.PROMISE, FIRST, Bundle.of(AB).hash(), B)));

    assertAbortsWithoutBlame();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void t9TheOperatorDecidesAtTheNextOpening(boolean commits) {
    decideBy(new Ruling(FIRST, commits));
    preCommit();

    scenario.whenCutoverReached(SLOT).opens(SLOT.next(), A, B, C);

    assertThat(scenario.written(Decided.class).decision().isCommit()).isEqualTo(commits);
    assertThat(scenario.state().ledger().undecided()).isEmpty();
  }

  @Test
  void t9ARulingLeavesOtherInstancesUndecided() {
    decideBy(new Ruling(instance(SLOT, 1), false));
    var record = preCommit();

    scenario.whenCutoverReached(SLOT).opens(SLOT.next(), A, B, C);

    assertThat(scenario.written().getLast()).isEqualTo(record);
  }

  private void decideBy(Ruling ruling) {
    var rules =
        new SlotRules(
            RULES.schedule(),
            RULES.sealGrace(),
            RULES.maxUnsettled(),
            RULES.settleAfter(),
            RULES.maxMissedSeals(),
            Optional.of(ruling));
    scenario = SlotScenario.opened(rules, A, B, C).whenOffered(AB);
  }

  private void assertAbortsWithoutBlame() {
    assertThat(scenario.written(Decided.class).decision())
        .isInstanceOfSatisfying(
            Decision.Abort.class, abort -> assertThat(abort.isCausedByAnXt()).isFalse());
  }

  private PreCommit preCommit() {
    vote(TerminationRole.CALLS, TerminationRole.RESPONDS);
    return scenario.written(PreCommit.class);
  }

  private void vote(TerminationRole ofA, TerminationRole ofB) {
    scenario
        .when(votesFor(FIRST, AB, A, 1).with(ofA))
        .when(votesFor(FIRST, AB, B, 1).with(ofB))
        .when(accepts(FIRST, A, 1))
        .when(accepts(FIRST, B, 1));
  }
}
