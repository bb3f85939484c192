package network.superblock.slot.domain;

import static network.superblock.protocol.Fixtures.A;
import static network.superblock.protocol.Fixtures.B;
import static network.superblock.protocol.Fixtures.SCHEDULE;
import static network.superblock.protocol.Fixtures.aborts;
import static network.superblock.protocol.Fixtures.accepted;
import static network.superblock.protocol.Fixtures.accepts;
import static network.superblock.protocol.Fixtures.commits;
import static network.superblock.protocol.Fixtures.instance;
import static network.superblock.protocol.Fixtures.offer;
import static network.superblock.protocol.Fixtures.startSc;
import static network.superblock.protocol.Fixtures.votesFor;
import static network.superblock.protocol.Fixtures.xt;
import static network.superblock.slot.domain.SlotFixtures.RULES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.superblock.protocol.Fixtures;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.protocol.message.XtCancellation;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.slot.domain.PublisherInput.LogCaughtUp;
import network.superblock.slot.domain.PublisherInput.TimePassed;
import network.superblock.slot.domain.leadership.LeadershipRules;
import network.superblock.slot.domain.leadership.LeadershipState.FollowerState;
import network.superblock.slot.domain.leadership.LeadershipState.LeaderState;
import org.junit.jupiter.api.Test;

class PublisherTest {

  private static final Slot FIRST_SLOT = new Slot(1);
  private static final InstanceId FIRST = instance(FIRST_SLOT, 0);
  private static final XtRequest AB = xt("ab", A, B);

  private final PublisherWorld world =
      new PublisherWorld(RULES, _ -> Optional.of(SlotFixtures.rollups(A, B)));

  /** One replica leads, and an xT is being voted on. */
  private PublisherWorld.Replica voting() {
    var replica = world.start("one");
    world.run(Duration.ofSeconds(2));
    world.inputs.add(accepted(A, 1, world.now()));
    world.inputs.add(accepted(B, 1, world.now()));
    world.inputs.add(offer(FIRST_SLOT, AB, 0));
    world.run(Duration.ofMillis(200));
    assertThat(world.logged(StartSc.class)).containsExactly(startSc(FIRST, AB));
    return replica;
  }

  @Test
  void decidesAnXtFromItsInputs() {
    voting();
    for (var chain : List.of(A, B)) {
      world.inputs.add(votesFor(FIRST, AB, chain, 1));
      world.inputs.add(accepts(FIRST, chain, 1));
    }
    world.run(Duration.ofMillis(200));
    assertThat(world.logged(Decided.class)).containsExactly(commits(FIRST, AB));
  }

  @Test
  void theNextSlotStartsAtTheCutoverWithTheSeal() {
    world.start("one");
    world.run(Duration.between(world.now(), SCHEDULE.cutoverOf(FIRST_SLOT)));
    assertThat(world.logged(RequestSeal.class))
        .containsExactly(new RequestSeal(FIRST_SLOT, List.of()));
    var starts = world.logged(StartSlot.class);
    assertThat(starts).extracting(StartSlot::slot).containsExactly(FIRST_SLOT, FIRST_SLOT.next());
  }

  @Test
  void repeatsItsClaimBeforeEachSlotAndWritesNoHeartbeatIntoTheLog() {
    world.start("one");
    world.run(Duration.ofSeconds(2));
    var follower = world.start("two");
    world.log.clear();

    world.run(SCHEDULE.duration());

    assertThat(world.logged(LeaderClaim.class))
        .containsExactly(new LeaderClaim(new Term(1), "one"));
    assertThat(world.log.subList(world.log.size() - 2, world.log.size()))
        .hasExactlyElementsOfTypes(LeaderClaim.class, StartSlot.class);
    assertThat(follower.publisher.leadershipState()).isInstanceOf(FollowerState.class);
  }

  @Test
  void measuresTheScpTimerOnItsLocalClock() {
    voting();
    world.run(SCHEDULE.scpTimer().minusMillis(200));
    assertThat(world.logged(Decided.class)).isEmpty();
    world.run(Duration.ofMillis(300));
    assertThat(world.logged(Decided.class))
        .extracting(Decided::decision)
        .allMatch(decision -> !decision.isCommit());
  }

  @Test
  void anotherReplicaTakesOverAndFirstEndsWhatRuns() {
    voting().isPaused = true;
    world.start("two");
    world.run(Duration.ofSeconds(2));
    assertThat(world.leader()).isPresent();
    assertThat(
            world.log.subList(
                world.log.indexOf(new LeaderClaim(new Term(2), "two")), world.log.size()))
        .startsWith(
            new LeaderClaim(new Term(2), "two"),
            aborts(FIRST, AB, new AbortReason.LeaderChanged()));
    world.inputs.add(offer(FIRST_SLOT, AB, 1));
    world.run(Duration.ofMillis(200));
    assertThat(world.logged(StartSc.class)).endsWith(startSc(instance(FIRST_SLOT, 1), AB));
  }

  @Test
  void aNewLeaderReadsTheOffersAgainAndStartsNoneThatWasUsed() {
    var one = voting();
    for (var chain : List.of(A, B)) {
      world.inputs.add(votesFor(FIRST, AB, chain, 1));
      world.inputs.add(accepts(FIRST, chain, 1));
    }
    world.run(Duration.ofMillis(200));

    takeOverFrom(one);

    assertThat(world.logged(StartSc.class)).containsExactly(startSc(FIRST, AB));
  }

  @Test
  void aNewLeaderStartsTheOfferThatWaitedAndNotTheOneThatItReplaced() {
    var one = voting();
    var waiting = xt("waiting", A, B);
    world.inputs.add(offer(FIRST_SLOT, xt("replaced", A, B), 1));
    world.inputs.add(offer(FIRST_SLOT, waiting, 1));
    world.run(Duration.ofMillis(200));

    takeOverFrom(one);

    assertThat(world.logged(StartSc.class))
        .containsExactly(startSc(FIRST, AB), startSc(instance(FIRST_SLOT, 1), waiting));
  }

  @Test
  void aNewLeaderStartsNoOfferThatWasCancelled() {
    var one = voting();
    var cancelled = xt("cancelled", A, B);
    world.inputs.add(offer(FIRST_SLOT, cancelled, 1));
    world.inputs.add(new XtCancellation(FIRST_SLOT, cancelled.id()));
    world.run(Duration.ofMillis(200));

    takeOverFrom(one);

    assertThat(world.logged(StartSc.class)).containsExactly(startSc(FIRST, AB));
  }

  private void takeOverFrom(PublisherWorld.Replica leader) {
    leader.isPaused = true;
    var next = world.start("two");
    world.run(Duration.ofSeconds(2));
    assertThat(next.publisher.leadershipState()).isInstanceOf(LeaderState.class);
  }

  @Test
  void aReplicaWhoseLeadershipEndedFollows() {
    var one = voting();
    one.isPaused = true;
    var two = world.start("two");
    world.run(Duration.ofSeconds(2));
    one.isPaused = false;
    world.run(Duration.ofSeconds(1));
    assertThat(one.publisher.leadershipState()).isInstanceOf(FollowerState.class);
    assertThat(two.publisher.leadershipState()).isInstanceOf(LeaderState.class);
    assertThat(SlotScenario.logged(one.publisher.state()))
        .isEqualTo(SlotScenario.logged(two.publisher.state()));
  }

  @Test
  void aFailedAppendEndsTheLeadership() {
    var one = voting();
    one.appendsOnly = Optional.of(0);
    world.run(Duration.ofSeconds(1));
    assertThat(one.publisher.leadershipState()).isInstanceOf(FollowerState.class);
    one.appendsOnly = Optional.empty();
    world.run(Duration.ofSeconds(2));
    assertThat(one.publisher.leadershipState()).isInstanceOf(LeaderState.class);
    assertThat(world.logged(Decided.class))
        .containsExactly(aborts(FIRST, AB, new AbortReason.LeaderChanged()));
  }

  @Test
  void afterAnOutageTheNextSlotIsTheFirstOneThatXtsCanStartIn() {
    var one = voting();
    one.isPaused = true;
    world.run(Duration.ofMinutes(2));
    one.isPaused = false;
    world.run(Duration.ofSeconds(3));
    assertThat(world.logged(StartSlot.class))
        .extracting(StartSlot::slot)
        .containsExactly(FIRST_SLOT, SCHEDULE.openAt(world.now()));
  }

  private static Publisher newReplica() {
    return new Publisher(
        RULES,
        new LeadershipRules("one", Duration.ofMillis(500), Duration.ofMillis(1500)),
        Fixtures.GENESIS_LEDGER,
        _ -> Optional.empty());
  }

  @Test
  void setsItsAlarmAgainWhenTheClockWasSetBack() {
    var publisher = newReplica();
    var alarm = new PublisherEffect.WakeAt(world.now().plusMillis(1500));
    assertThat(publisher.on(new LogCaughtUp(new Term(7)), world.now())).containsExactly(alarm);
    assertThat(publisher.on(new TimePassed(), alarm.at().minusMillis(400))).containsExactly(alarm);
  }

  @Test
  void refusesToLeadALogThatSaysNothingOfWhereTheNetworkStands() {
    var publisher = newReplica();
    publisher.on(new LogCaughtUp(new Term(7)), world.now());
    assertThatThrownBy(() -> publisher.on(new TimePassed(), world.now().plusSeconds(2)))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("restore the topic");
  }
}
