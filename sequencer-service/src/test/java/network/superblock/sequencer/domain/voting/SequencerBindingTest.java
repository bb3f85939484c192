package network.superblock.sequencer.domain.voting;

import static network.superblock.sequencer.domain.TestRollup.GENESIS;
import static network.superblock.sequencer.domain.TestRollup.until;
import static network.superblock.sequencer.domain.TestRollup.xt;
import static org.assertj.core.api.Assertions.assertThat;

import network.superblock.protocol.binding.LegBinding;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.VoteRefusal.Cause;
import network.superblock.sequencer.domain.TestRollup;
import org.junit.jupiter.api.Test;

/** The sequencer does not rely on the queue's checks. Its next block is due one second in. */
class SequencerBindingTest {

  private final TestRollup rollup = TestRollup.inSync();

  @Test
  void refusesAnUnboundXtForGoodWithoutRunningIt() {
    rollup.bindings.put(xt("cut").id(), new LegBinding.Invalid("it lacks a leg"));
    rollup.holdClient();

    rollup.start("cut");

    assertThat(abort().refusal().cause()).isEqualTo(Cause.BAD_BINDING);
    assertThat(abort().refusal().isTransient()).isFalse();
  }

  @Test
  void blamesOnlyTheXtsOfABundleThatMayNotRun() {
    rollup.bindings.put(xt("late").id(), until(GENESIS));
    rollup.bindings.put(xt("far").id(), until(GENESIS.plusSeconds(3661)));

    rollup.startBundle("good", "late", "far");

    assertThat(abort().refusal().cause()).isEqualTo(Cause.DEADLINE_PASSED);
    assertThat(abort().blamed()).containsExactly(xt("late").id(), xt("far").id());
    assertThat(rollup.sent).noneMatch(CandidateBlock.class::isInstance);
  }

  @Test
  void votesForTheLastBlockInTimeButNotAgainForTheNext() {
    rollup.bindings.put(xt("tight").id(), until(GENESIS.plusSeconds(1)));
    rollup.start("tight");
    assertThat(rollup.lastSent(Vote.class).ballot()).isInstanceOf(Ballot.Commit.class);

    rollup.blockDue();
    rollup.release();

    assertThat(abort().refusal().cause()).isEqualTo(Cause.DEADLINE_PASSED);
    assertThat(abort().refusal().isTransient()).isFalse();
  }

  private Ballot.Abort abort() {
    return (Ballot.Abort) rollup.lastSent(Vote.class).ballot();
  }
}
