package network.superblock.sequencer.domain.standalone;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.block.WaitingTransaction;
import network.superblock.protocol.message.BlockRequest;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.sequencer.domain.api.RecentHeads;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerEffect;
import network.superblock.sequencer.domain.api.SequencerRules;
import network.superblock.sequencer.domain.api.SequencerState;
import network.superblock.sequencer.domain.api.SequencerState.BuildingLocked;
import network.superblock.sequencer.domain.api.SequencerState.WaitReason;
import network.superblock.sequencer.domain.chain.BlockOutbox;
import network.superblock.sequencer.domain.chain.KnownBlocks;
import network.superblock.sequencer.domain.chain.NextBlock;
import network.superblock.sequencer.domain.chain.OutstandingXts;
import network.superblock.sequencer.domain.chain.OutstandingXts.Outstanding;
import network.superblock.sequencer.domain.chain.RollupBlocks;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.ClientCommand.Adopt;
import network.superblock.sequencer.domain.client.ClientCommand.Build;
import network.superblock.sequencer.domain.client.ClientCommand.ReadBlock;
import network.superblock.sequencer.domain.client.ClientCommand.Trace;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.sequencer.domain.client.CommandResponse.BlockRead;
import network.superblock.sequencer.domain.client.CommandResponse.Built;
import network.superblock.sequencer.domain.client.CommandResponse.Failed;
import network.superblock.sequencer.domain.client.CommandResponse.HeadIs;
import network.superblock.sequencer.domain.client.CommandResponse.NoBlock;
import network.superblock.sequencer.domain.client.CommandResponse.ParentMissing;
import network.superblock.sequencer.domain.client.CommandResponse.TopRefused;
import network.superblock.sequencer.domain.client.CommandResponse.Traced;
import network.superblock.sequencer.domain.client.CommandResponse.Unrepeatable;
import network.superblock.sequencer.domain.voting.BundleParticipation.PendingCancellation;
import network.superblock.sequencer.domain.voting.BundleParticipation.Voted;
import network.superblock.sequencer.domain.voting.BundleParticipation.Withdrawn;

/**
 * The chain of a standalone rollup. The sequencer chooses its head, so it also restores lost
 * blocks. The publisher cannot replace a sent block: see docs/spec/recovery.md, "Sent blocks stay".
 *
 * <p>Invariant: a block is sent only if it is the child of the last sent block, and no restoration
 * is in progress. The rollup produces blocks in every {@link Phase}.
 */
public final class StandaloneBlocks implements RollupBlocks {

  /**
   * The maximum depth of a reorg that discards blocks built, but apparently never sent, before a
   * restart. The depth is capped because the evidence may come only from untrusted Kafka brokers.
   */
  private static final int MAX_INHERITED_REPLACED = 256;

  /**
   * How long before a due block stops waiting for the response to a vote withdrawal it is built
   * again without mempool transactions, so that it is ready if no response arrives.
   */
  private static final Duration REBUILD_LEAD = Duration.ofMillis(100);

  private enum Phase {
    /**
     * The publisher has not yet listed the rollup as a member of the network, so this process sends
     * and restores no blocks. Any verdict that arrives is for a block sent before it started.
     */
    UNJOINED,

    /**
     * The normal phase: the sequencer sends the block store the blocks after the last accepted one.
     */
    JOINED,

    /**
     * The publisher reports an accepted head that this sequencer does not recognize. Until a
     * reported head is verified as this rollup's block, the sequencer sends no blocks, refuses xTs
     * and makes no candidate block canonical.
     */
    DIVERGED
  }

  private final SequencerRules rules;
  private final OutstandingXts outstanding;
  private final Consumer<ProtocolMessage> topics;
  private final KnownBlocks known = new KnownBlocks();
  private final BlockRestorer restoration = new BlockRestorer(known);
  private final NextBlock next;
  private final BlockProduction production;
  private final BlockOutbox outbox;
  private final ForeignHeadCheck foreign;

  private final ReplacedBlocks replaced = new ReplacedBlocks();

  private Phase phase = Phase.UNJOINED;
  private Optional<CandidateBlock> lastVote = Optional.empty();
  private Optional<UndecidedBundle> undecided = Optional.empty();

  /** When the withdrawn vote's bundle starts to count as undecided, if that is still ahead. */
  private Optional<Instant> undecidedFrom = Optional.empty();

  /** Whether recovery has yet to show that the client's chain will not be replaced. */
  private boolean isUnverified;

  /** The highest block that may have been sent to the block store. No later block was sent. */
  private BlockNumber floor;

  public StandaloneBlocks(
      SequencerRules rules,
      BlockRef head,
      Instant timestamp,
      RecentHeads stored,
      OutstandingXts outstanding,
      Consumer<ProtocolMessage> topics,
      Consumer<SequencerEffect> effects) {
    Consumer<SequencerAlert> alerts = alert -> effects.accept(new SequencerEffect.Report(alert));
    this.rules = rules;
    this.outstanding = outstanding;
    this.topics = topics;
    this.next = new NextBlock(head, timestamp, Duration.ZERO);
    this.production = new BlockProduction(rules, next, effects);
    this.outbox = new BlockOutbox(head);
    this.foreign = new ForeignHeadCheck(rules, topics, alerts);
    this.floor = head.number();
    this.isUnverified = stored.mayReplace(head);
  }

  @Override
  public NextBlock next() {
    return next;
  }

  @Override
  public BlockOutbox outbox() {
    return outbox;
  }

  @Override
  public boolean isJoined() {
    return phase != Phase.UNJOINED;
  }

  @Override
  public Optional<WaitReason> waitReason(Instant now) {
    return Optional.of(WaitReason.FOREIGN_HEAD).filter(_ -> foreign.isActive());
  }

  @Override
  public boolean canVote() {
    return restoration.isIdle()
        && outbox.sent().equals(head())
        && missing().isEmpty()
        && replaced.after(head()).isEmpty();
  }

  /**
   * Returns false: if a bundle commits after the sequencer withdrew its vote, a standalone rollup
   * does not add it to the draft. It adopts the bundle's candidate block as its next block instead.
   */
  @Override
  public boolean acceptsLateCommit(Decided commit) {
    return false;
  }

  @Override
  public void onBlockFetched(L2Block block) {
    known.add(block);
  }

  @Override
  public void votedWith(CandidateBlock candidate) {
    lastVote = Optional.of(candidate);
    known.add(candidate.block());
    outbox.history().votedWith(candidate.block());
  }

  @Override
  public void inherit(L2Block block) {
    known.add(block);
    outbox.inherit(block);
  }

  @Override
  public void join(BlockRef accepted) {
    phase = Phase.JOINED;
    outbox.join(accepted);
    restoration.verify(outbox.sent());
  }

  @Override
  public void reconcile(BlockRef accepted, long rewinds) {
    accept(accepted);
    if (outbox.history().contradicts(accepted) && outbox.holds(accepted)) {
      foreign.start(accepted);
    } else if (outbox.holds(accepted) && phase == Phase.JOINED) {
      foreign.forget();
      outbox.probe().ifPresent(topics);
    } else if (restoration.isIdle()) {
      restoration.verify(accepted);
    }
  }

  @Override
  public void accept(BlockRef block) {
    if (isJoined()) {
      outbox.accept(block).forEach(topics);
    } else {
      outbox.start(block);
    }
  }

  /**
   * Withholds blocks after the block store has rejected one. The rollup keeps its chain regardless
   * of the reason; only an operator can discard a block (Q9).
   */
  @Override
  public void reject(Rejected verdict) {
    if (!isJoined()) {
      outbox.markRejected(verdict.block());
      return;
    }
    outbox
        .parentOfRejected(verdict.block())
        .ifPresent(parent -> {
          outbox.withhold(verdict);
          // Do not import blocks into the execution client that the block store has rejected: they
          // may be invalid.
          if (!restoration.isIdle()) {
            restoration.verify(parent);
          }
        });
  }

  @Override
  public boolean maySend(SequencerState state) {
    return phase == Phase.JOINED && replacement().isEmpty() && RollupBlocks.super.maySend(state);
  }

  @Override
  public void finishRecovery(SequencerState state, Instant now) {
    isUnverified &= !restoration.isIdle();
  }

  @Override
  public List<WaitingTransaction> waiting() {
    return undecided.map(UndecidedBundle::waiting).orElse(List.of());
  }

  @Override
  public void advance(SequencerState state, Instant now) {
    // Q6: do not start the next block early while a vote is pending, because the block must include
    // the bundle if it commits.
    if (production.mayBuildAhead(now) && !(state instanceof BuildingLocked(Voted _))) {
      next.close();
    }
    production.expire(now);
    foreign.proven(known, floor, outbox.history().rewinds(), now).ifPresent(this::restore);
    refuseFork();
    include();
    if (maySend(state)) {
      send();
    }
    replaced.forgetUpTo(outbox.sent());
    trackUndecided(state, now);
    production.follow(mempoolRule(), state.withheld(), now);
    restoration
        .request(now)
        .ifPresent(block -> topics.accept(new BlockRequest(rules.chain(), block)));
  }

  /** Tracks the bundle of a withdrawn vote, for as long as its commit could replace blocks. */
  private void trackUndecided(SequencerState state, Instant now) {
    undecidedFrom =
        state instanceof BuildingLocked(Withdrawn vote)
            ? Optional.of(vote.until().minus(REBUILD_LEAD)).filter(now::isBefore)
            : Optional.empty();
    if (!(state instanceof BuildingLocked(PendingCancellation vote)) || undecidedFrom.isPresent()) {
      undecided = Optional.empty();
      return;
    }
    undecided =
        lastVote
            .filter(last -> last.instance().equals(vote.instance()))
            .map(CandidateBlock::block)
            .filter(block -> block.number().compareTo(outbox.sent().number()) > 0)
            .map(block ->
                undecided
                    .filter(bundle -> bundle.isOf(block))
                    .orElseGet(() -> new UndecidedBundle(block, vote.xt())));
  }

  private MempoolRule mempoolRule() {
    var replay = replaced.after(head());
    if (replay.isPresent()) {
      return replay.get();
    }
    if (isUnverified || restoration.isImporting() || replacement().isPresent()) {
      return new MempoolRule.Closed();
    }
    return undecided.map(it -> it.ruleAfter(head())).orElseGet(MempoolRule.Open::new);
  }

  /**
   * Stops importing a chain that would replace a block that the rollup has sent. An attacker with a
   * stolen, still valid key can sign a longer fork, which the publisher may report as accepted.
   */
  private void refuseFork() {
    var history = outbox.history();
    var parent = restoration.next().map(L2Block::parent);
    if (restoration.leadsTo(outbox.sent())
        && !history.holds(outbox.sent())
        && parent.filter(history::contradicts).isPresent()) {
      restoration.clear();
      phase = Phase.DIVERGED;
      foreign.refuse(outbox.sent());
    }
  }

  /**
   * Makes the committed candidate block the head at its scheduled time, unless the draft or a
   * canonical block already contains its xTs.
   */
  private void include() {
    if (restoration.isIdle() && unread().isEmpty()) {
      replacement()
          .filter(owed -> production.isDue(owed.candidate().number()))
          .ifPresent(owed -> restoration.adopt(owed.candidate()));
    }
  }

  /** Returns the committed bundle whose candidate block must follow the last sent block. */
  private Optional<Outstanding> replacement() {
    return missing().filter(owed -> phase == Phase.JOINED && replacesNoSentBlock(owed));
  }

  /** Returns the next withheld block to read before a candidate block replaces it. */
  private Optional<BlockNumber> unread() {
    return replacement().flatMap(owed -> replaced.unread(owed.candidate(), head()));
  }

  private boolean replacesNoSentBlock(Outstanding owed) {
    var inherited = floor.value() - owed.candidate().number().value() + 1;
    return owed.parentHash().equals(outbox.sent().hash())
        && (inherited <= 0
            || (inherited <= MAX_INHERITED_REPLACED && outbox.history().isOpen(owed.candidate())));
  }

  /** Returns the last committed bundle if it is in neither the draft nor a block. */
  private Optional<Outstanding> missing() {
    return outstanding
        .owedAfter(outbox.sent().number())
        .filter(owed -> !next.drafts(owed.xts().getLast()) && !isAdopted(owed));
  }

  private boolean isAdopted(Outstanding owed) {
    var number = owed.candidate().number();
    return number.compareTo(head().number()) <= 0 && outbox.hasUnsent(number, owed.xts().getLast());
  }

  /** Sends queued blocks to the block store in order, as far as flow control allows. */
  private void send() {
    while (restoration.isIdle()) {
      var block = outbox.next(head()).flatMap(outbox::find);
      if (block.isEmpty()) {
        return;
      }
      if (!block.get().parentHash().equals(outbox.sent().hash())) {
        outbox.forgetUnsent();
        restoration.verify(outbox.sent());
        return;
      }
      var sent = outbox.send(block.get());
      topics.accept(sent);
      known.add(sent);
      floor = Collections.max(List.of(floor, sent.number()));
    }
  }

  @Override
  public Optional<ClientCommand> command(SequencerState state, Instant now) {
    // Q7: briefly delay the block so that the publisher can respond to our vote withdrawal.
    var mayAdopt = !(state instanceof BuildingLocked(Withdrawn vote) && now.isBefore(vote.until()));
    return restoration
        .command()
        .or(() -> undecided.flatMap(it -> it.command(head(), rules.buildsAhead())))
        .or(() -> production.command(mayAdopt))
        .or(() -> unread().filter(_ -> restoration.isIdle()).map(ReadBlock::new))
        .or(() ->
            maySend(state) && restoration.isIdle()
                ? outbox.next(head()).map(ReadBlock::new)
                : Optional.empty());
  }

  @Override
  public boolean isBuilding(Build command) {
    return production.isBuilding(command);
  }

  @Override
  public Stream<Instant> wakeTimes() {
    return Stream.of(
            restoration.wakeAt().stream(),
            production.wakeTimes(),
            foreign.wakeTimes(),
            undecidedFrom.stream())
        .flatMap(alarms -> alarms);
  }

  @Override
  public Optional<String> onResponse(ClientCommand command, CommandResponse response, Instant now) {
    return switch (response) {
      case Built a -> {
        production.build(a, now);
        yield Optional.empty();
      }
      case TopRefused a -> {
        production.fallBack(a.refusal().detail());
        yield Optional.of(a.refusal().detail());
      }
      case HeadIs a when command instanceof Adopt(var block) -> adopted(block, a);
      case HeadIs a -> {
        moveTo(a.head(), a.timestamp());
        yield Optional.empty();
      }
      case ParentMissing a when command instanceof Adopt(var block) -> parentMissing(block, a);
      case BlockRead a -> {
        read(a);
        yield Optional.empty();
      }
      case NoBlock _ -> {
        restoreOrVerify(restoration.checking().orElse(outbox.sent()));
        yield Optional.empty();
      }
      case Traced(var transactions) -> {
        tracedBundle(command)
            .ifPresentOrElse(
                bundle -> bundle.traced(transactions), () -> production.traced(transactions, now));
        yield Optional.empty();
      }
      case Failed a -> {
        if (tracedBundle(command).isPresent()) {
          undecided.orElseThrow().traceFailed(head());
        } else if (command instanceof Build || command instanceof Trace) {
          production.fallBack(a.detail());
        }
        yield Optional.of(a.detail());
      }
      case ParentMissing _, Unrepeatable _, CommandResponse.TooSlow _ ->
          throw new IllegalArgumentException(response + " to " + command);
    };
  }

  /** Returns the undecided bundle if the command traces its candidate block. */
  private Optional<UndecidedBundle> tracedBundle(ClientCommand command) {
    return undecided.filter(it -> command instanceof Trace(var block) && it.isOf(block));
  }

  private Optional<String> adopted(L2Block block, HeadIs response) {
    if (!response.head().equals(block.ref())) {
      return Optional.of("its head is %s and not %s".formatted(response.head(), block.ref()));
    }
    production.moveTo(response.head(), response.timestamp());
    outbox.add(block);
    if (restoration.isAdopting(response.head())) {
      floor = block.number();
    }
    restoration.adopted(response.head());
    return Optional.empty();
  }

  private Optional<String> parentMissing(L2Block block, ParentMissing response) {
    if (!response.head().equals(head())) {
      moveTo(response.head(), response.timestamp());
    } else if (!restoration.isAdopting(block.ref())) {
      return Optional.of("the client is syncing, or lacks the parent of block " + block.ref());
    }
    restoration.parentMissing(block);
    return Optional.empty();
  }

  /**
   * Falls back to the execution client's head after it has lost blocks, and starts reimporting
   * those that were already sent to the block store.
   */
  private void moveTo(BlockRef head, Instant timestamp) {
    production.moveTo(head, timestamp);
    floor = head.number();
    isUnverified |= isJoined();
    outbox.forgetUnsent();
    if (isJoined() && restoration.isIdle()) {
      restoration.verify(outbox.sent());
    }
  }

  private void read(BlockRead response) {
    var block = response.block();
    var checked = restoration.checking();
    if (checked.isEmpty() && unread().equals(Optional.of(block.ref().number()))) {
      readWithheld(replacement().orElseThrow(), response);
    } else if (checked.isEmpty()) {
      outbox.fill(rules.blockWith(block, response.xts()));
      lowerFloorIfLost(block.ref());
    } else if (checked.get().equals(block.ref())) {
      restoration.found();
      // The block that the publisher reported is canonical, so resume sending after it. It may be
      // the rollup's registered start block, up to which the block store issues no verdicts.
      if (!outbox.holds(block.ref()) || phase == Phase.DIVERGED) {
        continueAfter(block.ref());
      }
    } else {
      restoreOrVerify(checked.get());
    }
  }

  /**
   * Lists a withheld block for replay, unless it already contains the committed xTs. An earlier
   * process may have adopted such a block without sending it, and it then needs no replacement.
   */
  private void readWithheld(Outstanding owed, BlockRead response) {
    var block = response.block();
    if (block.ref().number().equals(owed.candidate().number())
        && response.xts().contains(owed.xts().getLast())
        && !block.evidence().lacksProofs()) {
      outbox.fill(rules.blockWith(block, response.xts()));
    } else {
      replaced.read(owed.candidate(), block);
    }
  }

  /**
   * Checks whether the execution client's block differs from the one sent to the block store at
   * that height. If so, it and its descendants were never sent, and a reorg may now replace them.
   */
  private void lowerFloorIfLost(BlockRef own) {
    var above = floor.value() - own.number().value();
    if (outbox.history().contradicts(own) && above >= 0 && above < MAX_INHERITED_REPLACED) {
      floor = new BlockNumber(own.number().value() - 1);
    }
  }

  /**
   * Restores a block that the client's chain lacks, if the rollup sent it. Any other block is
   * verified first, because the client must import only blocks that the rollup has signed.
   */
  private void restoreOrVerify(BlockRef block) {
    if (outbox.history().holds(block)) {
      restore(block);
      return;
    }
    restoration.clear();
    if (block.equals(outbox.sent())) {
      phase = Phase.DIVERGED;
    }
    foreign.start(block);
  }

  private void restore(BlockRef block) {
    continueAfter(block);
    restoration.adopt(block);
  }

  private void continueAfter(BlockRef block) {
    outbox.restartAfter(block);
    foreign.forget();
    phase = Phase.JOINED;
  }
}
