package network.superblock.simulator;

import static network.superblock.simulator.sequencer.SequencerBrain.changed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import network.superblock.blockstore.domain.validation.BlockCheck;
import network.superblock.blockstore.domain.validation.BlockValidity.Invalid;
import network.superblock.blockstore.domain.validation.BlockValidity.Valid;
import network.superblock.blockstore.domain.validation.ExpectedBlock;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.LegBinding;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.message.BlockVerdict.CandidateAccepted;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.Outcome.Built;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.sequencer.domain.Sequencer;
import network.superblock.sequencer.domain.api.SequencerEffect;
import network.superblock.sequencer.domain.api.SequencerInput;
import network.superblock.sequencer.domain.api.SequencerInput.SlotRecordRead;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.simulator.invariant.Violation;
import network.superblock.simulator.publisher.PublisherBrain;
import network.superblock.simulator.sequencer.FalseReceipts;
import network.superblock.simulator.sequencer.SequencerBrain;
import network.superblock.slot.domain.PublisherEffect;
import network.superblock.slot.domain.PublisherEffect.Append;
import network.superblock.slot.domain.PublisherInput.InputRead;
import org.junit.jupiter.api.Test;

/**
 * Each invariant is broken on purpose: a simulation that cannot find a planted fault proves nothing
 * about its absence.
 */
class PlantedFaultsTest {

  private static final int SEEDS = 1_000;

  @Test
  void thePublisherDecidesTwice() {
    writing(record -> record instanceof Decided ? List.of(record, record) : List.of(record))
        .isCaughtAs("one decision for an instance");
  }

  @Test
  void thePublisherDoesNotWaitForTheVerdictOnACandidateBlock() {
    planted(Parts.SOUND.withPublisher(PlantedFaultsTest::trustingEveryVote))
        .isCaughtAs("decided 1 only by current votes for it");
  }

  @Test
  void aSuperblockLacksARollup() {
    writing(record ->
            List.of(
                record instanceof SlotClosed(var slot, Built built, var leftOut)
                        && built.heads().size() > 1
                    ? new SlotClosed(slot, withoutLastHead(built), leftOut)
                    : record))
        .isCaughtAs("every superblock is a consistent cut");
  }

  @Test
  void aSuperblockHasAnotherParent() {
    writing(record ->
            List.of(
                record instanceof SlotClosed(var slot, Built built, var leftOut)
                    ? new SlotClosed(slot, orphaned(built), leftOut)
                    : record))
        .isCaughtAs("superblocks follow one another without a gap");
  }

  @Test
  void thePublisherStartsNothingAnyMore() {
    planted(
            Parts.SOUND.withPublisher(brain ->
                (input, now) ->
                    input instanceof InputRead read && read.message() instanceof XtOffer
                        ? List.of()
                        : brain.on(input, now)))
        .isCaughtAs("a good xT that meets no fault is settled");
  }

  @Test
  void aBlockWithoutItsXtsIsAccepted() {
    planted(
            Parts.SOUND
                .withSequencer(PlantedFaultsTest::forgetting)
                .withCheck(PlantedFaultsTest::lenient))
        .isCaughtAs("each committed xT is in one block of each participant, in the log's order");
  }

  @Test
  void nobodyChecksTheBinding() {
    var good =
        new LegBinding.Valid(new XtBinding(Hash32.ZERO, Instant.parse("2026-01-01T01:00:00Z")));
    planted(Parts.SOUND.withBindings(_ -> (_, _) -> good))
        .isCaughtAs("each xT in a block is bound and in time");
  }

  @Test
  void aBlockIsNeverSent() {
    sequencer((_, effect) ->
            effect instanceof SequencerEffect.Send(var _, L2Block block)
                    && block.number().value() == 5
                ? Optional.empty()
                : Optional.of(effect))
        .isCaughtAs("no sent block is replaced but by the rollup's own fault");
  }

  @Test
  void aDueBlockIsForgotten() {
    planted(
            Parts.SOUND.withSequencer(sequencer ->
                changed(
                    sequencer,
                    input ->
                        input instanceof SequencerInput.BlockDue(var attributes)
                                && attributes.number().value() == 7
                            ? new SequencerInput.Ticked()
                            : input,
                    (_, effect) -> Optional.of(effect))))
        .isCaughtAs("no block is more than 250 ms late");
  }

  @Test
  void theMempoolIsForgotten() {
    sequencer((_, effect) ->
            Optional.of(
                effect
                        instanceof
                        SequencerEffect.IssueCommand(
                            var number,
                            ClientCommand.Build(var attributes, var top, var _))
                    ? new SequencerEffect.IssueCommand(
                        number,
                        new ClientCommand.Build(attributes, top, new ClientCommand.Pool.Empty()))
                    : effect))
        .isCaughtAs("no local transaction is lost");
  }

  @Test
  void aConflictCountsAgainstTheXt() {
    var blamed = new HashSet<XtId>();
    var against = new Ballot.Abort(new VoteRefusal(VoteRefusal.Cause.EXECUTION_FAILED, ""));
    sequencer(
            (_, effect) -> {
              if (!(effect instanceof SequencerEffect.Send(var term, Vote vote))) {
                return Optional.of(effect);
              }
              var ballot = blamed.contains(vote.xt()) ? against : vote.ballot();
              if (vote.ballot() instanceof Ballot.Abort abort) {
                blamed.addAll(abort.blamed());
              }
              return Optional.of(new SequencerEffect.Send(term, vote.with(ballot)));
            })
        .isCaughtAs("the decision on an xT does not depend on its bundle");
  }

  /** The sequencer takes each write for earlier than all reads, so a deadlock can commit. */
  @Test
  void nobodyChecksThatAMessageIsWrittenBeforeItIsRead() {
    UnaryOperator<List<MailboxAccess>> writesFirst =
        accesses ->
            accesses.stream()
                .sorted(Comparator.comparing(MailboxAccess.Consumed.class::isInstance))
                .toList();
    Function<Sequencer, SequencerBrain> careless =
        it -> SequencerBrain.of(it).reading(input -> FalseReceipts.in(input, writesFirst));
    planted(Parts.SOUND.withSequencer(careless)).isCaughtAs("no forged message runs");
  }

  /** A vote counts as if its candidate block had been accepted. */
  private static PublisherBrain trustingEveryVote(PublisherBrain brain) {
    return (input, now) -> {
      var effects = new ArrayList<>(brain.on(input, now));
      if (input instanceof InputRead(var term, var partition, var offset, Vote vote)
          && vote.ballot() instanceof Ballot.Commit commit) {
        var verdict =
            new CandidateAccepted(
                vote.from(),
                vote.instance(),
                vote.number(),
                commit.candidate().hash(),
                commit.digests(),
                CheckedBy.EVIDENCE);
        effects.addAll(brain.on(new InputRead(term, partition, offset, verdict), now));
      }
      return effects;
    };
  }

  /** A sequencer that does not read what was decided. */
  private static SequencerBrain forgetting(Sequencer sequencer) {
    return changed(
        sequencer,
        input ->
            input instanceof SlotRecordRead(Decided decided) && decided.decision().isCommit()
                ? new SequencerInput.Ticked()
                : input,
        (_, effect) -> Optional.of(effect));
  }

  /** Takes a block without the xTs that it must hold, and says that it holds them. */
  private static BlockCheck lenient(BlockCheck check) {
    var votedOn = new HashMap<ChainId, SortedMap<InstanceId, Digests>>();
    return (expected, block) -> {
      var digests = votedOn.computeIfAbsent(expected.chain(), _ -> new TreeMap<>());
      var validity = check.check(expected, block);
      if (validity instanceof Valid valid) {
        digests.putAll(valid.digests());
      }
      var nothing =
          new ExpectedBlock(
              expected.chain(), expected.parent(), new TreeMap<>(), expected.latest());
      return validity instanceof Invalid
              && check.check(nothing, block) instanceof Valid(var head, var _, var _)
          ? new Valid(head, digests)
          : validity;
    };
  }

  private static Built withoutLastHead(Built built) {
    var heads = new TreeMap<>(built.heads());
    heads.pollLastEntry();
    return new Built(built.number(), built.hash(), built.parentHash(), heads, built.xts());
  }

  private static Built orphaned(Built built) {
    return new Built(built.number(), built.hash(), built.hash(), built.heads(), built.xts());
  }

  /** A publisher whose records are replaced before they are written. */
  private static Planted writing(Function<SlotRecord, List<SlotRecord>> change) {
    UnaryOperator<PublisherBrain> publisher =
        brain ->
            (input, now) -> {
              var effects = new ArrayList<PublisherEffect>();
              for (var effect : brain.on(input, now)) {
                effects.add(
                    effect instanceof Append(var term, var records)
                        ? new Append(
                            term, records.stream().flatMap(r -> change.apply(r).stream()).toList())
                        : effect);
              }
              return effects;
            };
    return planted(Parts.SOUND.withPublisher(publisher));
  }

  private static Planted sequencer(
      BiFunction<SequencerInput, SequencerEffect, Optional<SequencerEffect>> effects) {
    return planted(
        Parts.SOUND.withSequencer(
            sequencer -> changed(sequencer, UnaryOperator.identity(), effects)));
  }

  private static Planted planted(Parts parts) {
    return new Planted(parts);
  }

  private record Planted(Parts parts) {

    void isCaughtAs(String invariant) {
      for (long seed = 1; seed <= SEEDS; seed++) {
        try {
          Simulation.run(seed, parts);
        } catch (SimulationFailedException found) {
          if (!(found.getCause() instanceof Violation violation)) {
            throw found;
          }
          assertThat(violation.invariant()).isEqualTo(invariant);
          return;
        }
      }
      fail("not found by " + SEEDS + " seeds");
    }
  }
}
