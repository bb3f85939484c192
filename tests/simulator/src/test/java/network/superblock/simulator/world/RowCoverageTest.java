package network.superblock.simulator.world;

import static network.superblock.simulator.world.Scene.A;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.simulator.Parts;
import network.superblock.simulator.Simulation;
import network.superblock.simulator.coverage.Coverage;
import network.superblock.simulator.coverage.PublisherRow;
import network.superblock.simulator.coverage.SequencerRow;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random histories take the common rows of both tables. Each rare row has a scene, because any
 * change to the protocol shifts what a seed does.
 */
class RowCoverageTest {

  private static final int SEEDS = 1_000;

  private final Coverage coverage = new Coverage();
  private final Parts watched = coverage.of(Parts.SOUND);

  @Test
  @Tag("acceptance")
  void randomHistoriesTakeEveryRowThatHasNoScene() {
    LongStream.rangeClosed(1, SEEDS).forEach(seed -> Simulation.run(seed, watched));

    var rareOfPublisher = EnumSet.of(PublisherRow.XTS_OVERDUE, PublisherRow.P2_START_IN_TURN);
    var rareOfSequencer =
        EnumSet.of(SequencerRow.Q1_FETCH_BLOCK, SequencerRow.Q8_DECIDED_AFTER_ALL);
    assertThat(coverage.publisherRows().keySet())
        .containsAll(EnumSet.complementOf(rareOfPublisher));
    assertThat(coverage.sequencerRows().keySet())
        .containsAll(EnumSet.complementOf(rareOfSequencer));
  }

  /** The new process reads its own topics only back to its last accepted block. */
  @Test
  void aRollupThatLosesOldBlocksFetchesThem() {
    afterTheDecision(
        4_000,
        s -> {
          s.excuse(A);
          s.rollup(A).sequencer().crashFor(s.downtime());
          s.rollup(A).client().loseBlocks(4);
        });

    assertThat(coverage.sequencerRows()).containsKey(SequencerRow.Q1_FETCH_BLOCK);
  }

  @Test
  void aRollupThatStaysAwayIsOverdue() {
    Scene.playWith(
        watched,
        0,
        s -> s.upon(Decided.class::isInstance, () -> s.world().abandon(s.rollup(A))),
        _ -> {});

    assertThat(coverage.publisherRows()).containsKey(PublisherRow.XTS_OVERDUE);
  }

  @Test
  void aSequencerThatIsCutOffLearnsOfTheCommitAfterItsNextBlock() {
    afterTheDecision(1_500, s -> s.rollup(A).sequencer().cutOffFor(s.downtime()));

    assertThat(coverage.sequencerRows()).containsKey(SequencerRow.Q8_DECIDED_AFTER_ALL);
  }

  @Test
  void requestsThatDependOnTheLastAnswerRunInTurn() {
    afterTheDecision(
        0,
        s -> {
          var users = s.world().users();
          for (var i = 0; i < 8; i++) {
            users.submit(users.request(XtKind.CHAINED, List.of(A, Scene.B)), Duration.ofMinutes(5));
          }
        });

    assertThat(coverage.publisherRows()).containsKey(PublisherRow.P2_START_IN_TURN);
  }

  private void afterTheDecision(int downtime, Consumer<Scene> fault) {
    Scene.playWith(
        watched,
        downtime,
        s -> s.upon(Decided.class::isInstance, () -> fault.accept(s)),
        s -> assertThat(FinalChecks.isSettled(s.status())).isTrue());
  }
}
