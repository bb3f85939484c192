package network.superblock.slot.domain.scheduling;

import static network.superblock.protocol.Fixtures.A;
import static network.superblock.protocol.Fixtures.B;
import static network.superblock.protocol.Fixtures.C;
import static network.superblock.protocol.Fixtures.SCHEDULE;
import static network.superblock.protocol.Fixtures.SLOT;
import static network.superblock.protocol.Fixtures.accepted;
import static network.superblock.protocol.Fixtures.accepts;
import static network.superblock.protocol.Fixtures.instance;
import static network.superblock.protocol.Fixtures.offer;
import static network.superblock.protocol.Fixtures.startSc;
import static network.superblock.protocol.Fixtures.votesFor;
import static network.superblock.protocol.Fixtures.xt;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Fixtures;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.XtCancellation;
import network.superblock.protocol.message.XtRequest;
import network.superblock.slot.domain.SlotFixtures;
import network.superblock.slot.domain.SlotScenario;
import org.junit.jupiter.api.Test;

/** Checks which offers the leader starts. See docs/spec/publisher.md, P2. */
class OffersTest {

  private static final ChainId D = new ChainId(7);
  private static final XtRequest AB = xt("ab", A, B);
  private static final XtRequest BC = xt("bc", B, C);
  private static final XtRequest CD = xt("cd", C, D);
  private static final XtRequest ALL = xt("all", A, B, C, D);

  private final SlotScenario leader = SlotScenario.opened(SlotFixtures.RULES, A, B, C, D);

  @Test
  void startsAnOfferAsItIs() {
    var bundle = Fixtures.planned(AB, "ping");

    leader.whenOffered(bundle).then(StartSc.of(instance(SLOT, 0), bundle));
  }

  @Test
  void offersWaitUntilTheirRollupsAreFreeAndThenStartTogether() {
    var running = start(ALL);
    leader.whenOffered(CD).thenNothing().whenOffered(AB).thenNothing();

    assertThat(commit(running))
        .containsExactly(startSc(instance(SLOT, 1), CD), startSc(instance(SLOT, 2), AB));
  }

  @Test
  void anOfferReplacesAllWaitingOnesThatShareARollup() {
    var running = start(ALL);
    leader.whenOffered(AB).whenOffered(CD).whenOffered(BC);

    var next = commit(running);

    assertThat(next).containsExactly(startSc(instance(SLOT, 1), BC));
    assertThat(commit(next.getFirst())).isEmpty();
  }

  @Test
  void anOfferIsVoidOnceOneOfItsRollupsHasRunAnInstanceThatTheQueueHadNotRead() {
    commit(start(AB));

    leader.when(offer(SLOT, BC, 0)).thenNothing();
    leader.when(offer(SLOT, CD, 0)).then(startSc(instance(SLOT, 1), CD));
  }

  @Test
  void aVoidOfferReplacesNone() {
    var running = start(AB);
    leader.whenOffered(BC).when(offer(SLOT, AB, 0));

    assertThat(commit(running)).containsExactly(startSc(instance(SLOT, 1), BC));
  }

  @Test
  void anOfferEndsWithItsSlot() {
    start(AB);
    leader.whenOffered(BC);

    leader.at(SCHEDULE.cutoverOf(SLOT)).whenCutoverReached(SLOT).opens(SLOT.next(), A, B, C, D);

    leader.when(accepted(B, 2, leader.now())).thenNothing().when(offer(SLOT, CD, 9)).thenNothing();
  }

  @Test
  void aCancellationOfAnyXtDropsItsWholeOfferAndNoOther() {
    var running = start(ALL);
    var second = xt("second", A, B);
    leader.whenOffered(AB, second).whenOffered(CD);

    leader
        .when(new XtCancellation(SLOT, second.id()))
        .when(new XtCancellation(SLOT.next(), CD.id()));

    assertThat(commit(running)).containsExactly(startSc(instance(SLOT, 1), CD));
  }

  @Test
  void aBundleThatIsDeferredRunsAgainOnlyWithANewOffer() {
    var running = start(AB, xt("second", A, B));

    leader.whenVotingTimedOut(running.instance());

    assertThat(started()).isEmpty();
  }

  @Test
  void nothingStartsWhileTheLedgerIsFull() {
    var bundles = 98;
    for (var i = 0; i < bundles - 1; i++) {
      commit(start(largest(i)));
    }
    var last = start(largest(bundles));

    leader.whenOffered(CD).thenNothing();
    assertThat(commit(last)).isEmpty();

    var owed =
        IntStream.range(0, bundles).mapToObj(i -> instance(SLOT, i)).toArray(InstanceId[]::new);
    leader.at(SCHEDULE.cutoverOf(SLOT)).whenCutoverReached(SLOT).opens(SLOT.next(), A, B, C, D);
    leader.whenOffered(CD).thenNothing().when(accepted(A, 2, leader.now(), owed)).thenNothing();
    leader.when(accepted(B, 2, leader.now(), owed));
    assertThat(started()).containsExactly(startSc(instance(SLOT.next(), 0), CD));
  }

  private static XtRequest[] largest(int salt) {
    return IntStream.range(0, Bundle.MAX_SIZE)
        .mapToObj(i -> xt(salt + "/" + i, A, B))
        .toArray(XtRequest[]::new);
  }

  private StartSc start(XtRequest... xts) {
    return leader.whenOffered(xts).written(StartSc.class);
  }

  /** Commits the instance, and returns those that start with its decision. */
  private List<StartSc> commit(StartSc running) {
    for (var chain : running.bundle().chains()) {
      leader.when(votesFor(running, chain, 1)).when(accepts(running.instance(), chain, 1));
    }
    return started();
  }

  private List<StartSc> started() {
    return leader.written().stream()
        .filter(StartSc.class::isInstance)
        .map(StartSc.class::cast)
        .toList();
  }
}
