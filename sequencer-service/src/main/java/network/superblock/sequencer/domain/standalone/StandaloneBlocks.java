package network.superblock.sequencer.domain.standalone;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.block.WaitingTransaction;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.sequencer.domain.api.JournalEntry;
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
import network.superblock.sequencer.domain.chain.RollupBlocks;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.ClientCommand.Adopt;
import network.superblock.sequencer.domain.client.ClientCommand.Build;
import network.superblock.sequencer.domain.client.ClientCommand.ReadBlock;
import network.superblock.sequencer.domain.client.ClientCommand.Restore;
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
import network.superblock.sequencer.domain.voting.BundleParticipation.Voted;
import network.superblock.sequencer.domain.voting.BundleParticipation.Withdrawn;

/**
 * The chain of a standalone rollup, whose head the sequencer chooses. This class gives each part of
 * the package its inputs, and decides whose command the execution client gets next.
 */
public final class StandaloneBlocks implements RollupBlocks {

  private final SequencerRules rules;
  private final KnownBlocks known = new KnownBlocks();
  private final BlockRestorer restoration = new BlockRestorer(known);
  private final WithdrawnVote vote = new WithdrawnVote();
  private final NextBlock next;
  private final BlockProduction production;
  private final BlockOutbox outbox;
  private final BlockJournal journal;
  private final SentChain chain;
  private final CandidateAdoption candidate;
  private final LostBlocks lost;

  /**
   * Whether the last command was a build that failed. One read then precedes the next build, so
   * that a client that builds no more blocks, as at an unsupported fork, still delivers its xTs.
   */
  private boolean hasBuildFailed;

  public StandaloneBlocks(
      SequencerRules rules,
      NextBlock next,
      RecentHeads sent,
      List<JournalEntry> stored,
      OutstandingXts outstanding,
      Consumer<ProtocolMessage> topics,
      Consumer<SequencerEffect> effects) {
    Consumer<SequencerAlert> alerts = alert -> effects.accept(new SequencerEffect.Report(alert));
    this.rules = rules;
    this.next = next;
    this.production = new BlockProduction(rules, next, effects);
    this.outbox = new BlockOutbox(next.head());
    this.journal = new BlockJournal(stored, effects);
    this.chain = new SentChain(rules, next.head(), outbox, known, restoration, topics, alerts);
    this.candidate = new CandidateAdoption(rules, outstanding, next, outbox, chain, journal);
    this.lost = new LostBlocks(sent, next, production, journal, restoration, alerts);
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
    return chain.isJoined();
  }

  @Override
  public Optional<WaitReason> waitReason(Instant now) {
    return chain.waitReason();
  }

  @Override
  public boolean canVote() {
    return restoration.isIdle()
        && outbox.sent().equals(head())
        && candidate.missing().isEmpty()
        && journal.lastAbove(head()).isEmpty();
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
  public void votedWith(CandidateBlock voted) {
    vote.votedWith(voted);
    known.add(voted.block());
    outbox.history().votedWith(voted.block());
  }

  @Override
  public void inherit(L2Block block) {
    known.add(block);
    outbox.inherit(block);
  }

  @Override
  public void join(BlockRef accepted) {
    chain.join(accepted);
  }

  @Override
  public void reconcile(BlockRef accepted, long rewinds) {
    chain.reconcile(accepted);
  }

  @Override
  public void accept(BlockRef block) {
    chain.accept(block);
  }

  @Override
  public void reject(Rejected verdict) {
    chain.reject(verdict);
  }

  @Override
  public boolean maySend(SequencerState state) {
    return chain.isInSync() && candidate.pending().isEmpty() && RollupBlocks.super.maySend(state);
  }

  @Override
  public boolean willRestore(BlockRef block) {
    return RollupBlocks.super.willRestore(block)
        || (journal.holds(block)
            && journal.tipAfter(head()).number().compareTo(block.number()) >= 0);
  }

  @Override
  public void finishRecovery(SequencerState state, Instant now) {
    lost.finishRecovery();
  }

  @Override
  public List<WaitingTransaction> waiting() {
    return vote.undecided().map(UndecidedBundle::waiting).orElse(List.of());
  }

  @Override
  public void advance(SequencerState state, Instant now) {
    // Q6: do not start the next block early while a vote is pending, because the block must include
    // the bundle if it commits.
    if (production.mayBuildAhead(now) && !(state instanceof BuildingLocked(Voted _))) {
      next.close();
    }
    production.expire(now);
    chain.checkHead(now);
    // A lost block may contain the committed xTs, so restore it before a candidate takes its place.
    if (restoration.isIdle() && lost.restorable().isEmpty()) {
      candidate.ready().filter(it -> production.isDue(it.number())).ifPresent(restoration::adopt);
    }
    if (maySend(state)) {
      chain.send(head());
    }
    vote.follow(state, outbox.sent(), now);
    lost.report();
    if (!lost.holdProduction()) {
      production.follow(mempoolRule(), state.withheld(), now);
    }
    chain.requestMissing(now);
  }

  private MempoolRule mempoolRule() {
    var replay = journal.replayAfter(head());
    if (replay.isPresent()) {
      return replay.get();
    }
    if (lost.mayReplaceHead() || candidate.pending().isPresent()) {
      return new MempoolRule.Closed();
    }
    return vote.undecided().map(it -> it.ruleAfter(head())).orElseGet(MempoolRule.Open::new);
  }

  @Override
  public Optional<ClientCommand> command(SequencerState state, Instant now) {
    return lost.restorable()
        .<ClientCommand>map(Restore::new)
        .or(restoration::command)
        .or(() -> vote.undecided().flatMap(it -> it.command(head(), rules.buildsAhead())))
        .or(() -> blockToRead(state).filter(_ -> hasBuildFailed).map(ReadBlock::new))
        .or(() -> produce(state, now))
        .or(() -> blockToRead(state).map(ReadBlock::new));
  }

  /** Returns the next block's command. A block is in the journal before users can see it. */
  private Optional<ClientCommand> produce(SequencerState state, Instant now) {
    // Q7: briefly delay the block so that the publisher can respond to our vote withdrawal.
    var mayAdopt = !(state instanceof BuildingLocked(Withdrawn it) && now.isBefore(it.until()));
    var command = production.command(mayAdopt).filter(_ -> !lost.holdProduction());
    if (command.orElse(null) instanceof Adopt(var block)) {
      journal.addBuilt(block, production.timestamp());
    }
    return command;
  }

  private Optional<BlockNumber> blockToRead(SequencerState state) {
    return candidate
        .unread()
        .or(() -> outbox.next(head()).filter(_ -> maySend(state)))
        .filter(_ -> restoration.isIdle());
  }

  @Override
  public boolean isBuilding(Build command) {
    return production.isBuilding(command);
  }

  @Override
  public Stream<Instant> wakeTimes() {
    return Stream.of(chain.wakeTimes(), production.wakeTimes(), vote.wakeAt().stream())
        .flatMap(alarms -> alarms);
  }

  @Override
  public Optional<String> onResponse(ClientCommand command, CommandResponse response, Instant now) {
    hasBuildFailed = command instanceof Build && response instanceof Failed;
    switch (response) {
      case Built a -> production.build(a, now);
      case TopRefused a -> {
        production.fallBack(a.refusal().detail());
        return Optional.of(a.refusal().detail());
      }
      case HeadIs a when command instanceof Adopt(var block) -> {
        return adopted(block, a);
      }
      case HeadIs a when command.equals(new Restore(a.head())) -> {
        production.moveTo(a.head(), a.timestamp());
        chain.restored(a.head());
      }
      case HeadIs a -> moveTo(a.head(), a.timestamp());
      case ParentMissing a -> {
        return parentMissing(command, a);
      }
      case BlockRead a -> read(a);
      case NoBlock _ -> {
        return notFound(command);
      }
      case Traced(var transactions) ->
          vote.tracedBy(command)
              .ifPresentOrElse(
                  it -> it.traced(transactions), () -> production.traced(transactions, now));
      case Failed(var detail) -> {
        failed(command, detail);
        return Optional.of(detail);
      }
      case Unrepeatable _, CommandResponse.TooSlow _ ->
          throw new IllegalArgumentException(response + " to " + command);
    }
    return Optional.empty();
  }

  private Optional<String> adopted(L2Block block, HeadIs response) {
    if (!response.head().equals(block.ref())) {
      return Optional.of("its head is %s and not %s".formatted(response.head(), block.ref()));
    }
    production.moveTo(response.head(), response.timestamp());
    chain.adopted(block);
    // An imported block is stored only now, because its chain might have been refused.
    journal.add(block, response.timestamp());
    candidate.pruneJournal();
    return Optional.empty();
  }

  private Optional<String> parentMissing(ClientCommand command, ParentMissing response) {
    var isImport = command instanceof Adopt(var block) && restoration.isAdopting(block.ref());
    if (!response.head().equals(head())) {
      moveTo(response.head(), response.timestamp());
    } else if (!isImport) {
      return Optional.of("the client is syncing, or lacks the state of block " + head());
    }
    if (command instanceof Adopt(var block)) {
      restoration.parentMissing(block);
    }
    return Optional.empty();
  }

  /** Falls back to the execution client's head after it has lost blocks. */
  private void moveTo(BlockRef head, Instant timestamp) {
    production.moveTo(head, timestamp);
    chain.movedTo(head);
    if (isJoined() || journal.lastAbove(journal.tipAfter(head)).isPresent()) {
      lost.distrustHead();
    }
  }

  private void read(BlockRead response) {
    var number = response.block().ref().number();
    if (restoration.checking().isEmpty() && candidate.unread().equals(Optional.of(number))) {
      candidate.read(response);
    } else {
      chain.read(response);
    }
  }

  private Optional<String> notFound(ClientCommand command) {
    if (command instanceof Restore(var block)) {
      journal.delete(block.number());
      lost.distrustHead();
    } else if (restoration.checking().isPresent()) {
      chain.restoreOrVerify(restoration.checking().get());
    } else {
      // The next build finds the client's head. Going back to the last sent block instead would
      // drop the withheld blocks that the client still has.
      return Optional.of("it has lost block " + head());
    }
    return Optional.empty();
  }

  private void failed(ClientCommand command, String detail) {
    var traced = vote.tracedBy(command);
    if (traced.isPresent()) {
      traced.get().traceFailed(head());
    } else if (command instanceof Build || command instanceof Trace) {
      production.fallBack(detail);
    }
  }
}
