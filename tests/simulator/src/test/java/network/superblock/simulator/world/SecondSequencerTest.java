package network.superblock.simulator.world;

import static network.superblock.simulator.world.Scene.A;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.Vote;
import org.junit.jupiter.api.Test;

/**
 * A second process starts while the first one still runs. The invariants check that no transaction
 * leaves its block. See docs/spec/recovery.md, "One process a rollup".
 */
class SecondSequencerTest {

  /** The scene's xT is submitted soon after so many milliseconds. */
  private static final int BEFORE_THE_XT = 5_100;

  private static final int DOWNTIME = 4_000;

  /** The first process cannot read a claim, so it would fill the block of the second one's vote. */
  @Test
  void aProcessOnTheSameDiskWaitsForOneThatCannotReachKafka() {
    playWithFirstCutOff(s -> s.rollup(A).sequencer().startSecondFor(DOWNTIME));
  }

  @Test
  void aProcessOnAnotherDiskWaitsForOneThatCannotReachKafka() {
    playWithFirstCutOff(s -> s.world().sequencerElsewhere(s.rollup(A)).runFor(DOWNTIME));
  }

  /** The new process has started before the vote, and cannot read the vote from Kafka. */
  @Test
  void aVoteOfTheFirstProcessKeepsTransactionsOutOfTheBlockThatItReplaces() {
    play(s ->
        s.upon(
            StartSc.class::isInstance,
            () -> {
              s.excuse(A);
              s.rollup(A).sequencer().startSecondFor(100);
              s.rollup(A).sequencer().cutOffFor(DOWNTIME);
              s.world().users().sendLocal(s.rollup(A));
            }));
  }

  @Test
  void soDoesAVoteThatIsOnlyOnTheFirstMachinesDisk() {
    play(s ->
        s.upon(
            message -> message instanceof Vote vote && vote.from().equals(A),
            () -> {
              s.excuse(A);
              s.rollup(A).sequencer().crashFor(DOWNTIME);
              s.world().sequencerElsewhere(s.rollup(A)).runFor(DOWNTIME);
              s.world().users().sendLocal(s.rollup(A));
            }));
  }

  /** The first process is paused with a block that it has built, but not yet adopted. */
  @Test
  void aProcessThatResumesLeavesItsSuccessorsBlocksAlone() {
    for (var pausedAt = 5_980; pausedAt < 6_000; pausedAt += 3) {
      playAt(
          pausedAt,
          s -> {
            s.rollup(A).sequencer().pauseFor(DOWNTIME);
            s.rollup(A).sequencer().cutOffFor(DOWNTIME + 500);
            s.world().sequencerElsewhere(s.rollup(A)).runFor(DOWNTIME + 500);
            s.after(100, () -> s.world().users().sendLocal(s.rollup(A)));
          });
    }
  }

  private static void playWithFirstCutOff(Consumer<Scene> startSecond) {
    playAt(
        BEFORE_THE_XT,
        s -> {
          s.rollup(A).sequencer().cutOffFor(DOWNTIME);
          startSecond.accept(s);
          s.world().users().sendLocal(s.rollup(A));
        });
  }

  private static void playAt(int millis, Consumer<Scene> fault) {
    play(s ->
        s.after(
            millis,
            () -> {
              s.excuse(A);
              s.fault(() -> fault.accept(s));
            }));
  }

  private static void play(Consumer<Scene> fault) {
    Scene.playFor(DOWNTIME, fault, s -> assertThat(s.status()).matches(FinalChecks::isSettled));
  }
}
