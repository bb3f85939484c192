package network.superblock.simulator.world;

import static network.superblock.simulator.world.Scene.A;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.sequencer.domain.Sequencer;
import network.superblock.sequencer.domain.api.SequencerEffect;
import network.superblock.sequencer.domain.api.SequencerInput.SlotRecordRead;
import network.superblock.simulator.Parts;
import network.superblock.simulator.Simulation;
import network.superblock.simulator.coverage.Coverage;
import network.superblock.simulator.coverage.PublisherRow;
import network.superblock.simulator.coverage.SequencerRow;
import network.superblock.simulator.ethereum.ExecutedBlock;
import network.superblock.simulator.ethereum.PlanningNode;
import network.superblock.simulator.sequencer.SequencerBrain;
import network.superblock.xtqueue.domain.status.XtStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random histories take the common rows of both tables. Each rare row has a scene, because any
 * change to the protocol shifts what a seed does.
 */
class RowCoverageIT {

  private static final int SEEDS = 1_000;

  private static final int OP_SEEDS = 60;

  /** These rows need an OP Stack rollup. */
  private static final Set<SequencerRow> TERMINATION =
      EnumSet.range(SequencerRow.T3_ACK, SequencerRow.PRE_ABORT);

  private final Coverage coverage = new Coverage();
  private final Parts watched = coverage.of(Parts.SOUND);

  @Test
  @Tag("acceptance")
  void randomHistoriesTakeEveryRowThatHasNoScene() {
    LongStream.rangeClosed(1, SEEDS).forEach(seed -> Simulation.run(seed, watched));

    var rareOfPublisher =
        EnumSet.of(PublisherRow.XTS_OVERDUE, PublisherRow.P3_MISMATCH, PublisherRow.T1_PRE_COMMIT);
    var rareOfSequencer =
        EnumSet.of(
            SequencerRow.Q1_FETCH_BLOCK,
            SequencerRow.Q8_DECIDED_AFTER_ALL,
            SequencerRow.REPLACED_BY_ANOTHER_PROCESS);
    rareOfSequencer.addAll(TERMINATION);
    assertThat(coverage.publisherRows().keySet())
        .containsAll(EnumSet.complementOf(rareOfPublisher));
    assertThat(coverage.sequencerRows().keySet())
        .containsAll(EnumSet.complementOf(rareOfSequencer));
  }

  @Test
  @Tag("acceptance")
  void randomHistoriesWithOpRollupsTakeEveryRowOfTermination() {
    LongStream.rangeClosed(1, OP_SEEDS)
        .forEach(seed -> Simulation.runOnOpStack(seed, watched, Optional.empty()));

    assertThat(coverage.publisherRows()).containsKey(PublisherRow.T1_PRE_COMMIT);
    assertThat(coverage.sequencerRows().keySet()).containsAll(TERMINATION);
  }

  @Test
  void aPausedSequencerReadsTheClaimOfItsSuccessorOnAnotherDisk() {
    afterTheDecision(
        4_000,
        s -> {
          s.excuse(A);
          s.rollup(A).sequencer().pauseFor(s.downtime());
          s.world().sequencerElsewhere(s.rollup(A)).runFor(s.downtime() + 500L);
        });

    assertThat(coverage.sequencerRows()).containsKey(SequencerRow.REPLACED_BY_ANOTHER_PROCESS);
  }

  /** The new process reads its own topics only back to its last accepted block. */
  @Test
  void aRollupThatLosesOldBlocksAndItsJournalFetchesThem() {
    afterTheDecision(
        4_000,
        s -> {
          s.excuse(A);
          s.rollup(A).sequencer().crashFor(s.downtime());
          s.rollup(A).journal().delete();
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

  /** Rollups that follow one plan agree, so A must deliver another message than it signs. */
  @Test
  void aRollupThatLeavesThePlanInSecretMismatchesItsPartner() {
    var chosen = new HashSet<XtId>();
    Scene.playWith(
        coverage.of(Parts.SOUND.withSequencer(sequencer -> leavingThePlan(sequencer, chosen))),
        0,
        s -> {
          chosen.add(s.xt());
          s.fault(() -> s.world().users().kinds().remove(s.xt()));
        },
        s -> assertThat(s.status()).isInstanceOf(XtStatus.Aborted.class));

    assertThat(coverage.publisherRows()).containsKey(PublisherRow.P3_MISMATCH);
  }

  /** A's sequencer gives the chosen xTs other data, and votes for the true plan. */
  private static SequencerBrain leavingThePlan(Sequencer sequencer, Set<XtId> chosen) {
    if (!sequencer
        .status(Instant.EPOCH)
        .head()
        .equals(ExecutedBlock.genesis(A, Instant.EPOCH).ref())) {
      return SequencerBrain.of(sequencer);
    }
    var plans = new HashMap<InstanceId, Hash32>();
    return SequencerBrain.changed(
        sequencer,
        input -> {
          if (input instanceof SlotRecordRead(StartSc(var instance, var bundle, _))
              && chosen.contains(bundle.firstId())) {
            plans.put(instance, bundle.planHash());
            return new SlotRecordRead(new StartSc(instance, withOtherInbox(bundle)));
          }
          return input;
        },
        (_, effect) -> {
          if (effect instanceof SequencerEffect.Send(var term, Vote vote)
              && vote.ballot() instanceof Ballot.Commit it) {
            var plan = plans.getOrDefault(vote.instance(), it.plan());
            var ballot =
                new Ballot.Commit(it.candidate(), it.digests(), it.roots(), it.bundle(), plan);
            return Optional.of(new SequencerEffect.Send(term, vote.with(ballot)));
          }
          return Optional.of(effect);
        });
  }

  private static Bundle withOtherInbox(Bundle lone) {
    var messages =
        lone.messages().getFirst().stream()
            .map(it ->
                it.header().destination().equals(A)
                    ? new MailboxMessage(it.header(), PlanningNode.INVENTION)
                    : it)
            .toList();
    return new Bundle(lone.xts(), List.of(messages), lone.bases());
  }

  private void afterTheDecision(int downtime, Consumer<Scene> fault) {
    Scene.playWith(
        watched,
        downtime,
        s -> s.upon(Decided.class::isInstance, () -> fault.accept(s)),
        s -> assertThat(FinalChecks.isSettled(s.status())).isTrue());
  }
}
