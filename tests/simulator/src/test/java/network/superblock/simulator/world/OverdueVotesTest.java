package network.superblock.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.Vote;
import org.junit.jupiter.api.Test;

/** The leader commits no vote whose block is overdue, and needs no common clock for that. */
class OverdueVotesTest {

  /** The leader wakes up to all votes and verdicts, and the withdrawals stand behind them. */
  @Test
  void aPausedLeaderCommitsNoVoteWhoseBlockHasGone() {
    Scene.playOnOpStack(
        7_000,
        s ->
            s.upon(
                Vote.class::isInstance,
                () -> s.world().replicas().forEach(replica -> replica.pauseFor(s.downtime()))),
        s -> {
          assertThat(s.said(Decided.class).getFirst().decision().isCommit()).isFalse();
          assertThat(s.status()).matches(FinalChecks::isSettled);
        });
  }

  @Test
  void aLeaderWhoseClockIsMoreThanABlockAheadStillCommits() {
    Scene.playFor(
        0,
        s -> s.fault(() -> s.world().replicas().forEach(it -> it.clock().goAheadBy(1_500))),
        s -> assertThat(s.status()).matches(FinalChecks::isSettled));
  }
}
