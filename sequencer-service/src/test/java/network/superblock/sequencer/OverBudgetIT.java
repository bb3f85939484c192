package network.superblock.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A running sequencer blames a leg for the work that it causes, and raises no alarm. */
@Timeout(300)
@Tag("acceptance")
class OverBudgetIT {

  private static final int MAP_TO_CURVE = 0x10;

  @AutoClose private final TestNetwork network = TestNetwork.start();

  @Test
  void refusesEachHostileLegAtItsFirstAttemptAndThenVotesForAnHonestOne() {
    var publisher = ScriptedPublisher.start(network.inRealTime(ScriptedPublisher.longSlots()));
    try (var rollup = TestRollup.onGeth(71_273);
        var sequencer = RunningSequencer.start(network, rollup)) {
      publisher.open(rollup);
      sequencer.awaitInSync();
      var legs = new TestLegs(rollup);
      var largeInputs = legs.program().calls(0xeeee, 150, 500_000).revert();
      var slowGas = legs.program().calls(MAP_TO_CURVE, 5_000, 64);
      // Only a tracer copies inputs, so in a trial the first leg is one that reverts.
      var causes =
          List.of(
              Map.entry(largeInputs, VoteRefusal.Cause.EXECUTION_FAILED),
              Map.entry(slowGas, VoteRefusal.Cause.OVER_BUDGET));

      for (var each : causes) {
        var program = each.getKey();
        var xt =
            rollup
                .newXt()
                .add(
                    rollup.chain(),
                    TestRollup.BOB,
                    TestLegs.creation(0, LegBudget.GAS_LIMITS, TestLegs.FEE, program))
                .add(
                    PingPongXts.PEER,
                    TestRollup.BOB,
                    TestLegs.creation(0, 100_000, TestLegs.FEE, legs.program()))
                .sign();
        var vote = publisher.anyVote(publisher.start(xt), VoteNumber.NONE.next());
        publisher.abort(xt, vote.instance());

        // On a busy machine the voting time ends first. HostileLegsOnGethIT has no such clock.
        assertThat(vote.ballot())
            .isInstanceOfSatisfying(
                Ballot.Abort.class,
                it ->
                    assertThat(it.refusal().cause())
                        .isIn(each.getValue(), VoteRefusal.Cause.TOO_SLOW));
      }

      assertThat(publisher.startAndAwaitVote(PingPongXts.next(rollup), rollup).ballot())
          .isInstanceOf(Ballot.Commit.class);
      assertThat(sequencer.alarms()).isEmpty();
    }
  }
}
