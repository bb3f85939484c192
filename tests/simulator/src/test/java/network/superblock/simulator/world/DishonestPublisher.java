package network.superblock.simulator.world;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.LostBundle;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.settlement.RollBacks;
import network.superblock.protocol.message.settlement.RollupLedger;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CommitProof;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.Decision.CountedVote;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerEffect;
import network.superblock.sequencer.domain.api.SequencerInput;
import network.superblock.sequencer.domain.api.SequencerInput.BlockFetched;
import network.superblock.sequencer.domain.api.SequencerInput.SlotRecordRead;
import network.superblock.sequencer.domain.api.SequencerInput.VerdictRead;
import network.superblock.simulator.Dice;
import network.superblock.simulator.kafka.Signed;
import network.superblock.simulator.queue.PlanForgery;
import network.superblock.simulator.sequencer.SequencerBrain;

/**
 * Holds all of the publisher's keys, and changes what each sequencer reads of the log and the
 * verdicts. It can use whatever the sequencers have written, but cannot sign for them.
 */
final class DishonestPublisher {

  enum Lie {
    /**
     * It decides 1 for an instance that has aborted, with the votes that it has, and invents the
     * rest.
     */
    COMMIT,
    /** It releases a vote, and then commits with it. */
    COMMIT_AFTER_RELEASE,
    /** It tells one rollup 0 where the others read 1. */
    SPLIT,
    /** It tells one rollup of only the first xT of a bundle. */
    OTHER_BUNDLE,
    /** It shows a rollup other messages, or another order, and commits if that rollup votes. */
    OTHER_PLAN,
    /** It names a candidate block or an old block as accepted, and hands it out. */
    OPENING,
    /** It goes back in the ledger to before a candidate block, and lists its xTs as outstanding. */
    LEDGER,
    /** It rejects a sound block. */
    REJECTION,
    /** It says that a rewind has taken the xTs of an aborted candidate block. */
    REWIND
  }

  private static final double HOW_OFTEN = 0.25;

  private final World world;
  private final Dice dice;
  private final Set<Lie> lies;
  private final Set<Lie> told = EnumSet.noneOf(Lie.class);
  private final Set<SequencerAlert> alarms = new HashSet<>();
  private final Map<InstanceId, Bundle> bundles = new HashMap<>();
  private final Set<InstanceId> forged = new HashSet<>();
  private final Map<InstanceId, SortedMap<ChainId, CountedVote>> votes = new HashMap<>();
  private final Map<ChainId, List<CandidateBlock>> candidates = new HashMap<>();

  DishonestPublisher(World world, Dice dice, Set<Lie> lies) {
    this.world = world;
    this.dice = dice;
    this.lies = lies;
    var topics = world.stage().topics();
    topics
        .slot()
        .watch(entry -> {
          if (entry.record() instanceof StartSc(var instance, var bundle, _)) {
            bundles.put(instance, bundle);
          }
        });
    topics.votes().all().forEach(partition -> partition.watch(this::collect));
    topics.blocks().all().forEach(partition -> partition.watch(this::collect));
    // It can also wait until a sequencer restarts, and remembers nothing.
    for (var rollup : world.rollups()) {
      world
          .stage()
          .clock()
          .after(
              dice.between(6_000, 15_000),
              () -> {
                world
                    .invariants()
                    .excuseDelay(rollup.chain(), world.stage().clock().now().plusSeconds(5));
                rollup.sequencer().crashFor(dice.between(0, 1_000));
              });
    }
  }

  /** The lies for which there was an occasion. */
  Set<Lie> told() {
    return told;
  }

  /** The alarms that the sequencers have raised. */
  Set<SequencerAlert> alarms() {
    return alarms;
  }

  /** Stands between the topics and one process of a sequencer. */
  SequencerBrain deceiving(ChainId chain, SequencerBrain brain) {
    // The brokers hide all of the rollup's earlier records, or only its blocks.
    var hidesHistory = lies.contains(Lie.LEDGER) && dice.chance(0.5);
    var showsVotes = dice.chance(0.5);
    return new SequencerBrain() {
      @Override
      public List<SequencerEffect> on(SequencerInput input, Instant now) {
        if (hidesHistory
            && input instanceof SequencerInput.OwnRecordRead own
            && (own.message() instanceof L2Block || !showsVotes)) {
          return List.of();
        }
        var effects =
            instead(chain, input).stream().flatMap(each -> brain.on(each, now).stream()).toList();
        for (var effect : effects) {
          if (effect instanceof SequencerEffect.Report(var alarm)) {
            alarms.add(alarm);
          }
        }
        return effects;
      }

      @Override
      public Optional<Instant> wakeAt() {
        return brain.wakeAt();
      }
    };
  }

  private void collect(Signed signed) {
    if (signed.message() instanceof Vote vote && vote.ballot() instanceof Ballot.Commit ballot) {
      votes
          .computeIfAbsent(vote.instance(), _ -> new TreeMap<>())
          .put(vote.from(), new CountedVote(vote.number(), ballot));
    }
    if (signed.message() instanceof CandidateBlock candidate) {
      candidates.computeIfAbsent(signed.signer(), _ -> new ArrayList<>()).add(candidate);
    }
  }

  private List<SequencerInput> instead(ChainId chain, SequencerInput honest) {
    var hasVoted = candidates.containsKey(chain);
    return switch (honest) {
      case SlotRecordRead(Decided(var instance, _, Decision.Abort _))
          when canCommit(instance, chain) && (forged.contains(instance) || tells(Lie.COMMIT)) ->
          List.of(new SlotRecordRead(commit(instance)));
      case SlotRecordRead(VoteReleased(var instance, _, _))
          when canCommit(instance, chain) && tells(Lie.COMMIT_AFTER_RELEASE) ->
          List.of(honest, new SlotRecordRead(commit(instance)));
      case SlotRecordRead(Decided(var instance, var xts, Decision.Commit _))
          when tells(Lie.SPLIT) ->
          List.of(
              new SlotRecordRead(
                  new Decided(instance, xts, Decision.abort(new AbortReason.CutOff()))));
      case SlotRecordRead(SlotRecord.PreCommit record) when tells(Lie.SPLIT) ->
          List.of(
              new SlotRecordRead(
                  new Decided(
                      record.instance(), record.xts(), Decision.abort(new AbortReason.CutOff()))));
      case SlotRecordRead(StartSc(var instance, var bundle, _))
          when bundle.size() > 1 && tells(Lie.OTHER_BUNDLE) ->
          List.of(new SlotRecordRead(new StartSc(instance, firstOf(bundle))));
      case SlotRecordRead(StartSc(var instance, var bundle, _)) when tells(Lie.OTHER_PLAN) -> {
        forged.add(instance);
        var forgery = dice.pick(List.of(PlanForgery.values()));
        var other = forgery.applyTo(bundle, _ -> true, world.stage().transactions());
        yield List.of(new SlotRecordRead(new StartSc(instance, other)));
      }
      case SlotRecordRead(StartSlot(var opening)) when hasVoted && tells(Lie.OPENING) ->
          naming(opening, anyCandidateOf(chain).block());
      case SlotRecordRead(StartSlot(var opening)) when hasVoted && tells(Lie.LEDGER) ->
          owing(opening, anyCandidateOf(chain));
      case VerdictRead(BlockVerdict.Accepted block) when tells(Lie.REJECTION) ->
          List.of(
              new VerdictRead(
                  new BlockVerdict.Rejected(
                      chain,
                      block.head().ref(),
                      dice.pick(List.of(BlockFault.values())).label(),
                      "")));
      case VerdictRead(BlockVerdict.Accepted block) when hasVoted && tells(Lie.REWIND) ->
          rewinding(block, anyCandidateOf(chain));
      default -> List.of(honest);
    };
  }

  private static Bundle firstOf(Bundle bundle) {
    return new Bundle(bundle.xts().subList(0, 1), bundle.messages().subList(0, 1), bundle.bases());
  }

  private boolean tells(Lie lie) {
    if (!lies.contains(lie) || !dice.chance(HOW_OFTEN)) {
      return false;
    }
    world.tell("the publisher lies: " + lie);
    told.add(lie);
    return true;
  }

  private CandidateBlock anyCandidateOf(ChainId chain) {
    return dice.pick(requireNonNull(candidates.get(chain)));
  }

  private boolean canCommit(InstanceId instance, ChainId chain) {
    return votes.getOrDefault(instance, Collections.emptySortedMap()).containsKey(chain);
  }

  private Decided commit(InstanceId instance) {
    var bundle = requireNonNull(bundles.get(instance));
    var all = new TreeMap<>(votes.getOrDefault(instance, Collections.emptySortedMap()));
    var real = new TreeMap<>(all);
    if (!real.isEmpty()) {
      bundle.chains().forEach(chain -> all.putIfAbsent(chain, invent(chain, real)));
    }
    return new Decided(instance, bundle.ids(), new Decision.Commit(all));
  }

  /** The vote agrees with the real ones, so only its signature gives it away. */
  private static CountedVote invent(ChainId chain, SortedMap<ChainId, CountedVote> real) {
    var roots = new TreeMap<ChainId, PairRoots>();
    real.forEach((peer, vote) -> roots.put(peer, vote.ballot().roots().towards(chain).mirrored()));
    var copied = real.firstEntry().getValue();
    var ballot = copied.ballot();
    return new CountedVote(
        copied.number(),
        new Ballot.Commit(
            ballot.candidate(),
            ballot.digests(),
            new MailboxRoots(roots),
            ballot.bundle(),
            ballot.plan(),
            ballot.signature()));
  }

  private List<SequencerInput> naming(SlotOpening honest, L2Block block) {
    return List.of(
        new BlockFetched(block), opening(honest, block.chain(), block.ref(), honest.ledger()));
  }

  private List<SequencerInput> owing(SlotOpening honest, CandidateBlock candidate) {
    var block = candidate.block();
    var instance = candidate.instance();
    var parent = world.stage().blocks().of(block.parentHash());
    var head =
        new ChainHead(parent.number(), parent.hash(), parent.timestamp(), MailboxRoots.EMPTY);
    var rollup =
        new RollupLedger(
            head.ref(),
            RollupLedger.Membership.ACTIVE,
            head,
            new TreeMap<>(),
            new TreeMap<>(Map.of(instance, block.hash())),
            0);
    var commit = commit(instance);
    var proof = CommitProof.of((Decision.Commit) commit.decision());
    var old = honest.ledger();
    var ledger =
        new Ledger(
            old.number(),
            old.hash(),
            old.built(),
            old.sealed(),
            old.closed(),
            new TreeMap<>(Map.of(block.chain(), rollup)),
            new TreeMap<>(
                Map.of(
                    instance,
                    new CommittedBundle(commit.xts(), new TreeSet<>(proof.votes().keySet())))),
            RollBacks.NONE,
            new TreeMap<>(),
            new TreeMap<>(Map.of(instance, proof)),
            new TreeMap<>());
    return List.of(opening(honest, block.chain(), head.ref(), ledger), new BlockFetched(block));
  }

  private static SequencerInput opening(
      SlotOpening honest, ChainId chain, BlockRef head, Ledger ledger) {
    var heads = new TreeMap<>(honest.heads());
    heads.put(chain, head);
    return new SlotRecordRead(
        new StartSlot(
            new SlotOpening(
                honest.slot(),
                honest.version(),
                heads,
                honest.l1Block(),
                honest.inputs(),
                ledger)));
  }

  private static List<SequencerInput> rewinding(
      BlockVerdict.Accepted honest, CandidateBlock candidate) {
    var block = candidate.block();
    var lost = Map.of(candidate.instance(), new LostBundle(block.ref(), block.includedXts()));
    return List.of(
        new VerdictRead(honest),
        new VerdictRead(
            new BlockVerdict.Rewound(
                honest.chain(), honest.head(), 1, new TreeMap<>(lost), new TreeSet<>())),
        new BlockFetched(block));
  }
}
