package network.superblock.slot.domain;

import static java.util.Objects.requireNonNull;
import static network.superblock.protocol.Fixtures.A;
import static network.superblock.protocol.Fixtures.B;
import static network.superblock.protocol.Fixtures.C;
import static network.superblock.protocol.Fixtures.SCHEDULE;
import static network.superblock.protocol.Fixtures.SLOT;
import static network.superblock.protocol.Fixtures.aborts;
import static network.superblock.protocol.Fixtures.accepted;
import static network.superblock.protocol.Fixtures.accepts;
import static network.superblock.protocol.Fixtures.acceptsHavingSent;
import static network.superblock.protocol.Fixtures.candidate;
import static network.superblock.protocol.Fixtures.commits;
import static network.superblock.protocol.Fixtures.instance;
import static network.superblock.protocol.Fixtures.offer;
import static network.superblock.protocol.Fixtures.rejects;
import static network.superblock.protocol.Fixtures.startSc;
import static network.superblock.protocol.Fixtures.votesAgainst;
import static network.superblock.protocol.Fixtures.votesFor;
import static network.superblock.protocol.Fixtures.votesHavingSent;
import static network.superblock.protocol.Fixtures.withdraws;
import static network.superblock.protocol.Fixtures.xt;
import static network.superblock.slot.domain.SlotFixtures.RULES;
import static network.superblock.slot.domain.SlotFixtures.rules;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Fixtures;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.protocol.message.SettlementEvent;
import network.superblock.protocol.message.SettlementEvent.RollBackFinalized;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.RollBackAndStartSlot;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.protocol.message.SlotRecord.XtsOverdue;
import network.superblock.protocol.message.XtCancellation;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.settlement.ChainPair;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.slot.domain.SlotEvent.CutoverNear;
import network.superblock.slot.domain.SlotEvent.CutoverReached;
import network.superblock.slot.domain.SlotEvent.TookLead;
import network.superblock.slot.domain.SlotEvent.VotingTimedOut;
import network.superblock.slot.domain.SlotState.Free;
import network.superblock.slot.domain.SlotState.Sealing;
import network.superblock.slot.domain.SlotState.StartingSlot;
import org.junit.jupiter.api.Test;

/** Each row of docs/spec/publisher.md, "The publisher". */
class SlotProtocolTest {

  private static final XtRequest AB = xt("ab", A, B);
  private static final XtRequest BC = xt("bc", B, C);
  private static final InstanceId FIRST = instance(SLOT, 0);
  private static final InstanceId SECOND = instance(SLOT, 1);

  private static SlotScenario opened() {
    return SlotScenario.opened(RULES, A, B, C);
  }

  private static SlotScenario voting() {
    return opened().when(offer(SLOT, AB, 0)).then(startSc(FIRST, AB));
  }

  /** Both participants have voted for the xT, and their candidate blocks are valid. */
  private static SlotScenario commit(SlotScenario scenario, InstanceId instance, XtRequest xt) {
    for (var chain : xt.chains()) {
      scenario.when(votesFor(instance, xt, chain, 1)).when(accepts(instance, chain, 1));
    }
    return scenario.then(commits(instance, xt));
  }

  private static SlotScenario seal(SlotScenario scenario, Slot slot) {
    return scenario.at(SCHEDULE.cutoverOf(slot)).when(new CutoverReached(slot));
  }

  @Test
  void p0ANewLeaderDecidesEverythingThatRuns() {
    voting()
        .when(new TookLead())
        .then(aborts(FIRST, AB, new AbortReason.LeaderChanged()))
        .endsIn(Free.class);
  }

  @Test
  void p1ASlotStartsWithTheLastAcceptedBlocks() {
    var scenario = seal(opened(), SLOT).opens(SLOT.next(), A, B);
    var opening = scenario.written(StartSlot.class).opening();
    assertThat(opening.heads()).containsOnlyKeys(A, B).containsEntry(A, Fixtures.block(A, 1));
    assertThat(opening.ledger().sealed()).isEqualTo(SLOT);
  }

  @Test
  void p2XtsOfDifferentRollupsRunSideBySide() {
    SlotScenario.opened(RULES, A, B, C, new ChainId(7))
        .when(offer(SLOT, AB, 0))
        .then(startSc(FIRST, AB))
        .when(offer(SLOT, BC, 1))
        .thenNothing()
        .when(offer(SLOT, xt("c7", C, new ChainId(7)), 0))
        .then(startSc(SECOND, xt("c7", C, new ChainId(7))))
        .when(votesAgainst(FIRST, AB, A, Fixtures.REVERTED))
        .then(aborts(FIRST, AB, new AbortReason.VotedDown(A, Fixtures.REVERTED)));
  }

  @Test
  void p2AnXtWaitsForARollupWithoutARecentBlock() {
    var scenario = opened();
    scenario
        .at(scenario.now().plus(SCHEDULE.duration()))
        .when(accepted(A, 2, scenario.now()))
        .when(offer(SLOT, AB, 0))
        .thenNothing();
  }

  @Test
  void p2ARecentBlockLetsAWaitingXtStart() {
    var scenario = new SlotScenario(RULES).opens(SLOT, A, B);
    scenario
        .when(offer(SLOT, AB, 0))
        .when(accepted(A, 1, scenario.now()))
        .thenNothing()
        .when(accepted(B, 1, scenario.now()))
        .then(startSc(FIRST, AB));
  }

  @Test
  void p2ARollupThatOwesAnXtOfASealedSlotStartsNone() {
    var scenario = seal(commit(voting(), FIRST, AB), SLOT).opens(SLOT.next(), A, B, C);
    scenario
        .when(accepted(A, 2, scenario.now(), FIRST))
        .when(accepted(C, 2, scenario.now()))
        .when(offer(SLOT.next(), BC, 0))
        .thenNothing()
        .when(accepted(B, 2, scenario.now(), FIRST));
    assertThat(scenario.written()).contains(startSc(instance(SLOT.next(), 0), BC));
  }

  @Test
  void p2AboveTheLimitNoXtStartsForTheRollupsThatCannotSettle() {
    var scenario =
        commit(SlotScenario.opened(rules(1), A, B, C).when(offer(SLOT, AB, 0)), FIRST, AB);
    // A delivers, B stays away: neither settles, although A alone could go on.
    seal(scenario, SLOT).opens(SLOT.next(), A, B, C);
    scenario.when(accepted(A, 2, scenario.now(), FIRST)).when(accepted(C, 2, scenario.now()));
    seal(scenario, SLOT.next()).opens(new Slot(7), A, B, C);
    scenario.when(accepted(A, 3, scenario.now())).when(accepted(C, 3, scenario.now()));
    scenario.when(offer(new Slot(7), xt("ac", A, C), 0)).thenNothing();
  }

  @Test
  void p2AnOfferReadTwiceRunsOnce() {
    voting()
        .when(votesAgainst(FIRST, AB, A, Fixtures.REVERTED))
        .when(offer(SLOT, AB, 0))
        .thenNothing()
        .when(offer(SLOT, AB, 1))
        .then(startSc(SECOND, AB));
  }

  @Test
  void p2AnOfferOfAnotherSlotOrTakenBackDoesNotRun() {
    opened()
        .when(offer(SLOT.next(), AB, 0))
        .thenNothing()
        .when(offer(SLOT, xt("first", B, C), 0))
        .when(offer(SLOT, AB, 1))
        .when(new XtCancellation(SLOT, AB.id()))
        .when(votesAgainst(FIRST, xt("first", B, C), B, Fixtures.REVERTED))
        .then(aborts(FIRST, xt("first", B, C), new AbortReason.VotedDown(B, Fixtures.REVERTED)));
  }

  @Test
  void p3AnXtIsDecidedOnceAllVotedAndTheirBlocksAreValid() {
    voting()
        .when(accepts(FIRST, A, 1))
        .when(votesFor(FIRST, AB, A, 1))
        .when(votesFor(FIRST, AB, B, 1))
        .thenNothing()
        .when(accepts(FIRST, B, 1))
        .then(commits(FIRST, AB))
        .endsIn(Free.class);
  }

  @Test
  void p3AVoteCountsUntilItsBlockIsOverdue() {
    withTheLastVerdictAfter(999).then(commits(FIRST, AB));
    withTheLastVerdictAfter(1_000).thenNothing();
  }

  @Test
  void p3TheNextVoteReplacesAnOverdueOne() {
    var scenario =
        withTheLastVerdictAfter(1_100)
            .when(withdraws(FIRST, A, 1))
            .then(new VoteReleased(FIRST, A, new VoteNumber(1)))
            .when(votesFor(FIRST, AB, A, 2).withLifetime(Duration.ofSeconds(2)))
            .when(accepts(FIRST, A, 2));

    assertThat(scenario.written(Decided.class).decision().isCommit()).isTrue();
  }

  @Test
  void p5TheTimerNamesTheRollupThatLeftAnOverdueVote() {
    withTheLastVerdictAfter(1_100)
        .when(new VotingTimedOut(FIRST))
        .then(aborts(FIRST, AB, new AbortReason.TimedOut(new TreeSet<>(List.of(A)))));
  }

  /** The vote of A lasts one second, and that of B four. */
  private static SlotScenario withTheLastVerdictAfter(int millis) {
    var scenario = voting();
    return scenario
        .when(votesFor(FIRST, AB, A, 1).withLifetime(Duration.ofSeconds(1)))
        .when(accepts(FIRST, A, 1))
        .when(votesFor(FIRST, AB, B, 1).withLifetime(Duration.ofSeconds(4)))
        .at(scenario.now().plusMillis(millis))
        .when(accepts(FIRST, B, 1));
  }

  @Test
  void p3DigestsThatDifferAbort() {
    voting()
        .when(votesHavingSent(FIRST, AB, A, B))
        .when(acceptsHavingSent(FIRST, A, B))
        .when(votesFor(FIRST, AB, B, 1))
        .when(accepts(FIRST, B, 1))
        .then(aborts(FIRST, AB, new AbortReason.MailboxMismatch(A, B)));
  }

  @Test
  void p3AVoteWithOtherMessagesThanItsCandidateBlockAborts() {
    voting()
        .when(votesFor(FIRST, AB, A, 1))
        .when(acceptsHavingSent(FIRST, A, B))
        .then(
            aborts(
                FIRST,
                AB,
                new AbortReason.CandidateRejected(A, candidate(A, 1), "wrong_messages")));
  }

  @Test
  void p3RootsThatDifferInOnePairAbortWithoutBlame() {
    var abc = xt("abc", A, B, C);
    var roots = new PairRoots(Fixtures.hash("in"), Fixtures.hash("out"));
    var scenario = opened().when(offer(SLOT, abc, 0));
    voteWithRoots(scenario, abc, A, Map.of(B, roots, C, roots));
    voteWithRoots(scenario, abc, B, Map.of(A, roots.mirrored(), C, roots));
    voteWithRoots(scenario, abc, C, Map.of(A, roots.mirrored(), B, roots));

    var reason = new AbortReason.RootsDiffer(B, C);
    scenario.then(aborts(FIRST, abc, reason));
    assertThat(new Decision.Abort(reason, List.of()).isCausedByAnXt()).isFalse();
    assertThat(scenario.state().ledger().suspensions().pairs())
        .containsOnlyKeys(ChainPair.of(B, C));
  }

  /** Otherwise a rollup could fill the ledger with them. */
  @Test
  void p3RootsTowardsAChainThatTakesNoPartAbort() {
    var scenario = voting();
    voteWithRoots(scenario, AB, A, Map.of(B, PairRoots.NONE));
    voteWithRoots(scenario, AB, B, Map.of(A, PairRoots.NONE, C, PairRoots.NONE));

    scenario.then(aborts(FIRST, AB, new AbortReason.RootsDiffer(B, C)));
    assertThat(scenario.state().ledger().suspensions().pairs()).isEmpty();
  }

  private static void voteWithRoots(
      SlotScenario scenario, XtRequest xt, ChainId from, Map<ChainId, PairRoots> pairs) {
    var vote = votesFor(FIRST, xt, from, 1);
    var plain = (Ballot.Commit) vote.ballot();
    var roots = new MailboxRoots(new TreeMap<>(pairs));
    scenario
        .when(accepts(FIRST, from, 1))
        .when(
            vote.with(
                new Ballot.Commit(plain.candidate(), plain.digests(), roots, plain.bundle())));
  }

  @Test
  void p3AnInvalidCandidateBlockAborts() {
    voting()
        .when(rejects(A, 1))
        .thenNothing()
        .when(votesFor(FIRST, AB, A, 1))
        .then(
            aborts(FIRST, AB, new AbortReason.CandidateRejected(A, candidate(A, 1), "STATE_ROOT")));
  }

  @Test
  void p4AWithdrawnVoteCountsNoMore() {
    var scenario = voting();
    scenario
        .when(votesFor(FIRST, AB, A, 1))
        .when(accepts(FIRST, A, 1))
        .when(withdraws(FIRST, A, 1))
        .then(new VoteReleased(FIRST, A, new VoteNumber(1)))
        .when(withdraws(FIRST, A, 1))
        .thenNothing()
        .when(votesFor(FIRST, AB, B, 1))
        .when(accepts(FIRST, B, 1))
        .thenNothing()
        .when(votesFor(FIRST, AB, A, 2))
        .when(accepts(FIRST, A, 1))
        .thenNothing()
        .when(accepts(FIRST, A, 2));
    var decided = (Decision.Commit) scenario.written(Decided.class).decision();
    assertThat(requireNonNull(decided.votes().get(A)).number()).isEqualTo(new VoteNumber(2));
    assertThat(requireNonNull(decided.votes().get(B)).number()).isEqualTo(new VoteNumber(1));
  }

  @Test
  void p4ADecisionIsTheResponseToALateWithdrawal() {
    commit(voting(), FIRST, AB).when(withdraws(FIRST, A, 1)).thenNothing();
  }

  @Test
  void p5TheTimerNamesWhoWasMissing() {
    voting()
        .when(votesFor(FIRST, AB, A, 1))
        .when(accepts(FIRST, A, 1))
        .when(new VotingTimedOut(FIRST))
        .then(aborts(FIRST, AB, new AbortReason.TimedOut(new TreeSet<>(List.of(B)))));
  }

  @Test
  void p6ShortlyBeforeTheCutoverNoXtStarts() {
    var scenario = voting();
    scenario
        .when(new CutoverNear(SLOT))
        .when(offer(SLOT, xt("c", C, A), 1))
        .thenNothing()
        .endsIn(Sealing.class);
  }

  @Test
  void p7TheLastDecisionSealsTheSlot() {
    var scenario = voting().when(new CutoverNear(SLOT));
    for (var chain : List.of(A, B)) {
      scenario.when(votesFor(FIRST, AB, chain, 1)).when(accepts(FIRST, chain, 1));
    }
    scenario
        .then(commits(FIRST, AB), new RequestSeal(SLOT, List.of(AB.id())))
        .endsIn(StartingSlot.class);
  }

  @Test
  void p7TheCutoverEndsWhatStillRuns() {
    seal(voting(), SLOT)
        .then(
            aborts(FIRST, AB, new AbortReason.CutOff()),
            new RequestSeal(SLOT, List.of()),
            new SlotClosed(SLOT, new Outcome.NothingToSettle(), new TreeSet<>()))
        .endsIn(StartingSlot.class);
  }

  @Test
  void p8ASlotClosesWithTheLastBlockThatIsOwed() {
    var scenario = seal(commit(voting(), FIRST, AB), SLOT);
    scenario.when(accepted(A, 2, scenario.now(), FIRST)).thenNothing();
    scenario.when(accepted(B, 2, scenario.now(), FIRST));
    var built = (Outcome.Built) scenario.written(SlotClosed.class).outcome();
    assertThat(built.xts()).containsOnlyKeys(FIRST);
    assertThat(built.heads()).containsOnlyKeys(A, B, C);
  }

  @Test
  void p9TheNextSealClosesASlotWithoutWhoStaysAway() {
    var scenario = seal(commit(voting(), FIRST, AB), SLOT).opens(SLOT.next(), A, B, C);
    scenario.when(accepted(A, 2, scenario.now(), FIRST));
    seal(scenario, SLOT.next())
        .then(
            new SlotClosed(SLOT, new Outcome.NothingToSettle(), new TreeSet<>(List.of(A, B))),
            new RequestSeal(SLOT.next(), List.of()),
            new SlotClosed(
                SLOT.next(), new Outcome.NothingToSettle(), new TreeSet<>(List.of(A, B))));
  }

  @Test
  void thePartnersOfARollupThatMissesTooManySealsSettleWithoutIt() {
    var scenario = seal(commit(voting(), FIRST, AB), SLOT);
    var slot = SLOT;
    for (var missed = 1; missed <= RULES.maxMissedSeals(); missed++) {
      assertThat(scenario.written()).noneMatch(XtsOverdue.class::isInstance);
      slot = slot.next();
      scenario.opens(slot, A, B, C);
      if (missed == 1) {
        scenario.when(accepted(A, 2, scenario.now(), FIRST));
      }
      seal(scenario, slot);
    }
    assertThat(scenario.written()).contains(new XtsOverdue(FIRST, B, /* hasLeft= */ false));
    assertThat(scenario.written(SlotClosed.class).leftOut()).containsExactly(B);
    while (slot.value() < RULES.settleAfterSlots()) {
      slot = slot.next();
      seal(scenario.opens(slot, A, B, C), slot);
    }
    var without = (Outcome.Built) scenario.written(SlotClosed.class).outcome();
    assertThat(without.heads()).containsOnlyKeys(A, C);
    assertThat(without.xts()).isEmpty();
    assertThat(without.suspended()).containsExactly(ChainPair.of(A, B));

    scenario.opens(slot.next(), A, B, C);
    assertThat(scenario.written(StartSlot.class).opening().ledger().commits())
        .containsOnlyKeys(FIRST);
    seal(scenario.when(accepted(B, 2, scenario.now(), FIRST)), slot.next());

    assertThat(scenario.written()).noneMatch(XtsOverdue.class::isInstance);
    assertThat(((Outcome.Built) scenario.written(SlotClosed.class).outcome()).xts())
        .containsOnlyKeys(FIRST);
    assertThat(scenario.state().ledger().toLedger())
        .satisfies(ledger -> assertThat(ledger.suspended()).as("pairs that need a reset").isEmpty())
        .satisfies(ledger -> assertThat(ledger.commits()).isEmpty());
  }

  @Test
  void p3AVoteForAnotherBundleIsTheFaultOfItsSequencer() {
    var other = votesFor(FIRST, Fixtures.xt("other", A, B), A, 1);

    voting()
        .when(votesFor(FIRST, AB, A, 1).with(other.ballot()))
        .then(
            aborts(
                FIRST, AB, new AbortReason.CandidateRejected(A, candidate(A, 1), "wrong_bundle")));
  }

  @Test
  void p3AVoteForAnotherPlanIsTheFaultOfItsSequencer() {
    var planned = StartSc.of(FIRST, Fixtures.planned(AB, "ping", "pong"));
    var reordered = StartSc.of(FIRST, Fixtures.planned(AB, "pong", "ping"));

    opened()
        .whenOffered(planned.bundle())
        .then(planned)
        .when(votesFor(planned, A, 1))
        .thenNothing()
        .when(votesFor(reordered, B, 1))
        .then(
            aborts(
                FIRST, AB, new AbortReason.CandidateRejected(B, candidate(B, 1), "wrong_bundle")));
  }

  @Test
  void p3DigestsThatDifferBlameOnlyTheirXt() {
    var scenario = opened().whenOffered(AB, xt("second", A, B));
    var running = scenario.written(StartSc.class);

    scenario
        .when(votesHavingSent(running, A, B))
        .when(acceptsHavingSent(FIRST, A, B))
        .when(votesFor(running, B, 1))
        .when(accepts(FIRST, B, 1));

    assertThat(scenario.written(Decided.class).decision())
        .isEqualTo(new Decision.Abort(new AbortReason.MailboxMismatch(A, B), List.of(AB.id())));
  }

  @Test
  void p3ASlowTrialKeepsItsBlameOfALoneXtAndOnlyPutsItOff() {
    var slow = new VoteRefusal(VoteRefusal.Cause.TOO_SLOW, "");
    var xts = List.of(AB.id());
    var decided =
        new Decided(FIRST, xts, new Decision.Abort(new AbortReason.VotedDown(A, slow), xts));

    voting().when(votesFor(FIRST, AB, A, 1).with(new Ballot.Abort(slow, xts))).then(decided);
    assertThat(decided.defersXts()).isTrue();
  }

  @Test
  void p3AVoteBlamesOnlyXtsOfTheBundle() {
    var second = xt("second", A, B);
    var against = new Ballot.Abort(Fixtures.REVERTED, List.of(BC.id(), second.id()));
    var reason = new AbortReason.VotedDown(A, Fixtures.REVERTED);

    opened()
        .whenOffered(AB, second)
        .when(votesFor(FIRST, AB, A, 1).with(against))
        .then(
            new Decided(
                FIRST,
                List.of(AB.id(), second.id()),
                new Decision.Abort(reason, List.of(second.id()))));
  }

  @Test
  void aRollupThatLeftStaysInTheSlotsUntilNothingIsOutstanding() {
    var scenario = seal(commit(voting(), FIRST, AB), SLOT).opens(SLOT.next(), A, C);
    assertThat(scenario.written(StartSlot.class).opening().heads()).containsOnlyKeys(A, B, C);
    scenario
        .when(accepted(A, 2, scenario.now(), FIRST))
        .when(accepted(B, 2, scenario.now(), FIRST))
        .when(offer(SLOT.next(), BC, 0))
        .thenNothing();
    seal(scenario, SLOT.next()).opens(new Slot(7), A, C);
    assertThat(scenario.written(StartSlot.class).opening().heads()).containsOnlyKeys(A, C);
  }

  @Test
  void p10TheNextSlotStartsFromTheLastValidSuperblockAndP11ItsXtsReturn() {
    var scenario = seal(commit(voting(), FIRST, AB), SLOT).opens(SLOT.next(), A, B, C);
    scenario
        .when(accepted(A, 2, scenario.now(), FIRST))
        .when(accepted(B, 2, scenario.now(), FIRST));
    var built = (Outcome.Built) scenario.written(SlotClosed.class).outcome();
    var genesis = Fixtures.GENESIS_LEDGER;
    var valid = new SettledState(genesis.number(), genesis.hash(), new Slot(0), new TreeMap<>());
    scenario.when(new RollBackFinalized(1, valid)).thenNothing();
    seal(scenario, SLOT.next()).opens(new Slot(7), A, B, C);
    var start = scenario.written(RollBackAndStartSlot.class);
    assertThat(start.lastVoid()).isEqualTo(built.number());
    assertThat(start.opening().heads()).containsEntry(A, Fixtures.block(A, 2));
    assertThat(start.opening().ledger().number()).isEqualTo(genesis.number());

    scenario.when(new SettlementEvent.VoidXts(0, 1, built.xts())).thenNothing();
    seal(scenario, new Slot(7)).opens(new Slot(8), A, B, C);
    var ledger = scenario.written(StartSlot.class).opening().ledger();
    assertThat(ledger.number()).isEqualTo(built.number());
    assertThat(ledger.unsettled()).containsOnlyKeys(FIRST);
    assertThat(ledger.rollBacks().returnedBundles()).isOne();
  }
}
