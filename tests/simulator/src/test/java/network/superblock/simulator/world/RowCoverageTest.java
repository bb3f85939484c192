package network.superblock.simulator.world;

import static network.superblock.simulator.world.Scene.A;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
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

    assertThat(coverage.publisherRows().keySet())
        .containsAll(EnumSet.complementOf(EnumSet.of(PublisherRow.ADOPT_CANDIDATE)));
    assertThat(coverage.sequencerRows().keySet())
        .containsAll(EnumSet.complementOf(EnumSet.of(SequencerRow.Q1_FETCH_BLOCK)));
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
  void aRollupThatStaysAwayHasItsCandidateAdopted() {
    afterTheDecision(0, s -> s.world().abandon(s.rollup(A)));

    assertThat(coverage.publisherRows()).containsKey(PublisherRow.ADOPT_CANDIDATE);
  }

  private void afterTheDecision(int downtime, Consumer<Scene> fault) {
    Scene.playWith(
        watched,
        downtime,
        s -> s.upon(Decided.class::isInstance, () -> fault.accept(s)),
        s -> assertThat(FinalChecks.isSettled(s.status())).isTrue());
  }
}
