package network.superblock.simulator.world;

import static network.superblock.simulator.world.Scene.A;
import static network.superblock.simulator.world.Scene.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.simulator.ethereum.PlanningNode;
import network.superblock.simulator.queue.PlanForgery;
import network.superblock.xtqueue.domain.status.XtStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A plan that is late, wrong or forged costs time or an abort, and never a promise. */
class PlanningFaultsTest {

  /** The xT is submitted a little later. */
  private static final int BEFORE_THE_XT = 5_200;

  @Test
  void withoutAPlanningNodeNothingIsOfferedAndNothingAborted() {
    Scene.play(s -> {
      inject(s, () -> s.rollup(A).planningNode().goAwayFor(s.downtime()));
      s.after(BEFORE_THE_XT + s.downtime() - 1, () -> assertThat(s.said(StartSc.class)).isEmpty());
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {90, 400, 5_000})
  void aSlowPlanningNodeOnlyDelaysTheXt(int millis) {
    Scene.play(
        s -> inject(s, () -> s.rollup(A).planningNode().becomeSlowerFor(s.downtime(), millis)));
  }

  @Test
  void aMessageThatAPlanningNodeInventsGetsAVoteZeroFromItsAllegedSource() {
    Scene.playFor(
        0,
        s -> inject(s, () -> s.world().liars().lie(s.rollup(A), PlanningNode.Claim.OTHER_DATA)),
        s -> {
          assertThat(votesOnTheXt(s))
              .filteredOn(vote -> vote.from().equals(A))
              .isNotEmpty()
              .allMatch(vote -> vote.ballot() instanceof Ballot.Abort);
          assertThat(s.status()).isNotInstanceOf(XtStatus.Final.class);
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"OTHER_DATA", "REVERSED", "DROPPED"})
  void aPlanThatTheQueueForgesRunsNowhere(PlanForgery lie) {
    Scene.playFor(
        0,
        s -> inject(s, () -> s.world().liars().forgePlans(lie)),
        s -> {
          assertThat(votesOnTheXt(s)).anyMatch(vote -> vote.ballot() instanceof Ballot.Abort);
          assertThat(s.status()).isNotInstanceOf(XtStatus.Final.class);
        });
  }

  /** The legs of the deadlock succeed, and their events equal the plan but for the order. */
  @Test
  void twoInventedMessagesDoNotJustifyEachOther() {
    assertVotedDown(
        XtKind.DEADLOCK,
        (s, xt) -> s.world().liars().smuggle(xt, Liars.Smuggling.SCRIPTED_MESSAGES));
  }

  @Test
  void anXtThatFailsOnlyInABlockIsVotedDownAlone() {
    assertVotedDown(XtKind.FAILING_IN_BLOCK, (_, _) -> {});
  }

  /** The bad xT comes together with the scene's good one, which must commit. */
  private static void assertVotedDown(XtKind kind, BiConsumer<Scene, XtRequest> prepare) {
    var bad = new ArrayList<XtId>();
    Scene.playFor(
        0,
        s -> {
          var xt = s.world().users().request(kind, List.of(A, B));
          bad.add(xt.id());
          prepare.accept(s, xt);
          s.after(5_299, () -> s.fault(() -> s.world().users().submit(xt, Duration.ofMinutes(5))));
        },
        s -> {
          assertThat(s.said(Decided.class))
              .anyMatch(end -> end.xts().equals(List.of(bad.getLast())) && !end.defersXts());
          assertThat(s.world().xts().statuses().get(bad.getLast()))
              .isInstanceOf(XtStatus.Aborted.class);
          assertThat(s.status()).matches(FinalChecks::isSettled);
        });
  }

  private static void inject(Scene s, Runnable fault) {
    s.after(BEFORE_THE_XT, () -> s.fault(fault));
  }

  private static List<Vote> votesOnTheXt(Scene s) {
    return s.said(Vote.class).stream().filter(vote -> vote.xt().equals(s.xt())).toList();
  }
}
