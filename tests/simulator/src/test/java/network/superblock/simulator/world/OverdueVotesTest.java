package network.superblock.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.Vote;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The leader commits no vote whose block is overdue, and needs no common clock for that. */
class OverdueVotesTest {

  /**
   * The xT starts 400 ms before the blocks at 6 s, so its timer outlasts them. Each sequencer is
   * cut off after its vote, and cannot withdraw it.
   */
  @ParameterizedTest
  @CsvSource({"6000, true", "6250, false"})
  void aLateVerdictCommitsOnlyWhileTheBlocksCanWait(int validatedAt, boolean commits) {
    Scene.playFor(
        2_000,
        s -> {
          s.after(5_290, () -> s.world().queue().pauseFor(310));
          s.after(5_600, () -> s.world().store().pauseFor(validatedAt - 5_600L));
          for (var chain : List.of(Scene.A, Scene.B)) {
            s.upon(
                said -> said instanceof Vote vote && vote.from().equals(chain),
                () -> s.after(100, () -> s.rollup(chain).sequencer().cutOffFor(s.downtime())));
          }
        },
        s -> {
          assertThat(s.said(Decided.class).getFirst().decision().isCommit()).isEqualTo(commits);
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
