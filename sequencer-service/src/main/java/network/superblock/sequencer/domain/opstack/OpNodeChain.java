package network.superblock.sequencer.domain.opstack;

import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.RewindReport;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerInput.HeadChosen;
import network.superblock.sequencer.domain.api.SequencerRules;
import network.superblock.sequencer.domain.chain.BlockOutbox;
import network.superblock.sequencer.domain.chain.KnownBlocks;
import network.superblock.sequencer.domain.chain.OutstandingXts;
import network.superblock.sequencer.domain.client.ClientCommand.ReadBlock;
import network.superblock.sequencer.domain.client.ClientCommand.Repeat;
import network.superblock.sequencer.domain.client.CommandResponse.BlockRead;

/**
 * Follows an OP rollup's chain as op-node chooses it. Sends each block to the block store, reports
 * reorgs and finality, and tracks which committed xTs the chain lacks. It never moves the execution
 * client's head.
 *
 * <p>Invariant: a block is sent only while the last processed block is known to be canonical. If it
 * replaces blocks that were sent earlier, their {@link RewindReport} is sent first.
 */
final class OpNodeChain {

  private sealed interface Phase {

    /**
     * The publisher has not yet listed the rollup as a member of the network, so this process
     * reads, fetches and sends no blocks. Any verdict that arrives is for a block sent before it
     * started.
     */
    record Unjoined() implements Phase {}

    /**
     * The normal phase: new blocks are read from the execution client and sent to the block store.
     */
    record Following() implements Phase {}

    /**
     * The rollup's start block in the L1 registry has changed, and is being compared with the
     * execution client's block at that height. No other block is read or sent meanwhile. Invariant:
     * the start block is above all sent blocks, and not above op-node's head.
     */
    record CheckingAnchor(BlockRef anchor) implements Phase {}
  }

  private sealed interface StoreRewind {

    /**
     * The block store has revoked no accepted block since this process began sending, or since the
     * rollup's start block last changed.
     */
    record None() implements StoreRewind {}

    /**
     * The block store has applied a reorg and revoked accepted blocks, so sending resumes from its
     * new head. Blocks that were already in flight may still be accepted.
     *
     * @param last the highest block that may be in flight; a later op-node reorg lowers it to the
     *     common ancestor
     */
    record Revoked(BlockRef last) implements StoreRewind {}
  }

  private final SequencerRules rules;
  private final Consumer<ProtocolMessage> topics;
  private final Consumer<SequencerAlert> alerts;
  private final KnownBlocks known = new KnownBlocks();
  private final BlockOutbox outbox;
  private final FollowedChain followed;
  private final OutstandingXts outstanding;
  private final OwedXts owed;

  /** Candidate blocks, cached separately so that they survive until a late decision. */
  private final KnownBlocks candidates = new KnownBlocks();

  /** Reorged-out blocks with xTs that may need restoring. The block store may lack them. */
  private final KnownBlocks dropped = new KnownBlocks();

  private final PendingReports reports = new PendingReports();
  private final BlockFetcher fetcher;
  private final FinalityReporter finality;

  private Phase phase = new Phase.Unjoined();
  private StoreRewind storeRewind = new StoreRewind.None();

  /**
   * How often the block store has rewound this chain, according to its verdicts. A head that the
   * publisher reports with a lower count is stale.
   */
  private long storeRewinds;

  private BlockNumber highestSent = new BlockNumber(0);

  private final SequencedSet<BlockRef> abandoned = new LinkedHashSet<>();

  /**
   * The last block that re-executed committed xTs, mapped to the command that built it. It stays
   * here, and pauses further re-execution, until the execution client has supplied its proofs.
   */
  private Map<BlockRef, Repeat> unread = Map.of();

  OpNodeChain(
      SequencerRules rules,
      BlockRef head,
      OutstandingXts outstanding,
      Consumer<ProtocolMessage> topics,
      Consumer<SequencerAlert> alerts) {
    this.rules = rules;
    this.topics = topics;
    this.alerts = alerts;
    this.outbox = new BlockOutbox(head);
    this.followed = new FollowedChain(head);
    this.outstanding = outstanding;
    this.owed = new OwedXts(outstanding, followed, this::find);
    this.fetcher = new BlockFetcher(rules, topics, alerts);
    this.finality = new FinalityReporter(rules.chain(), topics);
  }

  BlockOutbox outbox() {
    return outbox;
  }

  OwedXts owed() {
    return owed;
  }

  boolean isJoined() {
    return !(phase instanceof Phase.Unjoined);
  }

  /** Returns whether all blocks up to op-node's head have been processed. */
  boolean isRead() {
    return followed.isAtHead();
  }

  /** Returns whether the blocks read from the execution client are known to be still canonical. */
  boolean isChecked() {
    return followed.isTipInChain();
  }

  /** Returns whether the search for the common ancestor is waiting for the block store. */
  boolean isRewinding() {
    return isJoined() && followed.isTipDropped();
  }

  /**
   * Finds a cached block whose xTs may be re-executed. A candidate block qualifies only if signed
   * votes prove its commit, because a dishonest publisher could name an aborted one.
   */
  Optional<L2Block> find(BlockRef block) {
    return candidates
        .find(block)
        .filter(_ -> outstanding.isCommittedCandidate(block))
        .or(() -> dropped.find(block))
        .or(() -> known.find(block));
  }

  boolean lacksCandidateOn(BlockRef parent) {
    return isJoined()
        && outstanding.candidateOn(parent).filter(it -> find(it).isEmpty()).isPresent();
  }

  /** Caches a fetched block if the rollup signed it, or it is a committed candidate block. */
  void onBlockFetched(L2Block block) {
    if (outstanding.isCommittedCandidate(block.ref()) || rules.signatures().isSignedHead(block)) {
      known.add(block);
    }
  }

  void votedWith(L2Block candidate) {
    candidates.add(candidate);
  }

  void inherit(L2Block block) {
    known.add(block);
    outbox.inherit(block);
  }

  void join(BlockRef named) {
    phase = new Phase.Following();
    outbox.join(storeRewinds > 0 ? outbox.accepted() : named);
    followed.startAt(outbox.accepted());
    outbox.awaitingVerdict().forEach(followed::append);
    highestSent = Collections.max(List.of(named.number(), outbox.sent().number()));
  }

  /**
   * Handles the rollup's last accepted block, which the publisher reports when a slot starts. If it
   * is higher than any block that this sequencer sent, it may be a new start block from the L1
   * registry, so it is compared with the execution client's chain.
   *
   * @param rewinds how many of the rollup's reorgs the publisher knew of when it reported the block
   */
  void reconcile(BlockRef accepted, long rewinds, BlockRef head) {
    if (rewinds >= storeRewinds) {
      accept(accepted);
    }
    phase =
        accepted.number().compareTo(highestSent) > 0
            ? new Phase.CheckingAnchor(accepted)
            : new Phase.Following();
    refuseAnchorAbove(head);
    // The block store may have missed our reports of reorgs. Resend them, or it keeps rejecting new
    // blocks at heights where it still has the old ones.
    if (outbox.rejection().isPresent()) {
      reports.forEach(topics);
      reportIfDropped(accepted);
    }
    if (phase instanceof Phase.CheckingAnchor) {
      return;
    }
    outbox
        .probe()
        .ifPresent(block -> {
          reports.forEach(topics);
          topics.accept(block);
        });
  }

  /**
   * Reports a reorg to the block store again if its last accepted block is one that op-node has
   * reorged out. This happens when the store has ignored the first report.
   */
  private void reportIfDropped(BlockRef accepted) {
    if (followed.isTipInChain()
        && followed.contradicts(accepted)
        && !reports.endWith(accepted)
        && isAbove(accepted, outbox.accepted())) {
      topics.accept(new RewindReport(rules.chain(), outbox.accepted(), accepted.hash()));
    }
  }

  private void refuseAnchorAbove(BlockRef head) {
    if (phase instanceof Phase.CheckingAnchor(var anchor) && isAbove(anchor, head)) {
      refuseAnchor(anchor, "the rollup's chain has not reached it");
    }
  }

  private void refuseAnchor(BlockRef anchor, String reason) {
    alerts.accept(new SequencerAlert.HeadRefused(anchor, reason));
    phase = new Phase.Following();
  }

  /**
   * Resumes sending after the rollup's newly registered start block, if the execution client has
   * the same block at that height. Otherwise raises an alert.
   */
  private void checkAnchor(BlockRef anchor, BlockRef own) {
    if (!anchor.equals(own)) {
      refuseAnchor(anchor, "the rollup has another block of that height");
      return;
    }
    phase = new Phase.Following();
    outbox.restartAfter(own);
    followed.startAt(own);
    highestSent = own.number();
    storeRewind = new StoreRewind.None();
    reports.clear();
  }

  void accept(BlockRef block) {
    if (!isJoined()) {
      outbox.start(block);
      return;
    }
    var before = outbox.accepted();
    if (storeRewind instanceof StoreRewind.Revoked(var last) && !isAbove(block, last)) {
      outbox.skipTo(block);
    }
    outbox.accept(block).forEach(topics);
    if (!outbox.accepted().equals(before)) {
      reports.accept(block);
      followed.forgetOlderThan(block);
    }
  }

  /** Handles the block store's rewind to this block, and resends the blocks after it. */
  void rewound(BlockRef block, long rewinds) {
    storeRewinds = rewinds;
    reports.rewound(block);
    if (!isJoined()) {
      outbox.rewind(block);
      outbox.start(block);
    } else if (isAbove(outbox.accepted(), block)) {
      storeRewind = new StoreRewind.Revoked(furthestSent());
      outbox.rewind(block);
    }
  }

  /** Returns the highest block that the block store has, or may yet accept. */
  private BlockRef furthestSent() {
    return storeRewind instanceof StoreRewind.Revoked(var last) && isAbove(last, outbox.sent())
        ? last
        : outbox.sent();
  }

  private static boolean isAbove(BlockRef block, BlockRef other) {
    return block.number().compareTo(other.number()) > 0;
  }

  /**
   * Q9: withholds blocks after the block store has rejected one. op-node has already gossiped the
   * rejected block, so it stays in the chain regardless of the reason.
   */
  void reject(Rejected verdict) {
    if (!isJoined()) {
      outbox.markRejected(verdict.block());
    } else if (outbox.parentOfRejected(verdict.block()).isPresent()) {
      outbox.withhold(verdict);
    }
  }

  /**
   * Handles op-node's new head. If this sequencer built that block but has no storage proofs for
   * it, it is read from the execution client again: op-reth may prove only canonical blocks.
   *
   * @param ours the new head block, if this sequencer built it
   * @param repeat the command that built that block, if the block re-executes committed xTs
   */
  void moveTo(HeadChosen choice, Optional<L2Block> ours, Optional<Repeat> repeat) {
    followed.moveTo(choice.head(), choice.parentHash());
    refuseAnchorAbove(choice.head());
    if (isJoined() && ours.isPresent() && choice.parentHash().equals(followed.tip().hash())) {
      if (ours.get().evidence().lacksProofs()) {
        unread = repeat.map(it -> Map.of(choice.head(), it)).orElse(Map.of());
      } else {
        append(ours.get(), repeat);
      }
    }
  }

  void finalized(BlockRef block) {
    finality.note(block);
  }

  /**
   * Finds the common ancestor after a reorg, then sends the block store the reorg report and any
   * new blocks.
   */
  void advance(boolean maySend, Instant now) {
    if (!isJoined()) {
      return;
    }
    while (followed.isTipDropped() && stepBack()) {}
    if (maySend) {
      owed.forgetUnneededBlocks();
    }
    if (followed.isTipDropped()) {
      fetcher.fetchTip(followed.tip(), now);
    } else {
      owed.missing().ifPresentOrElse(block -> fetcher.fetchOwed(block, now), fetcher::stop);
    }
    if (!followed.isTipInChain()) {
      return;
    }
    endRewind();
    if (maySend && phase instanceof Phase.Following) {
      send();
    }
  }

  /**
   * Walks back one block in the search for a reorg's common ancestor. Returns false if that block
   * must be fetched first.
   */
  private boolean stepBack() {
    var tip = followed.tip();
    abandoned.add(tip);
    outbox.held(tip).filter(block -> !block.includedXts().isEmpty()).ifPresent(dropped::add);
    var link = followed.last().or(() -> find(tip).map(FollowedChain.Link::of));
    link.ifPresent(last -> {
      followed.stepBack(last);
      owed.drop(tip, last.held());
    });
    return link.isPresent();
  }

  /**
   * Finishes handling a reorg, if any, once the common ancestor is found. Notifies the block store
   * if blocks that were sent to it were reorged out.
   */
  private void endRewind() {
    if (abandoned.isEmpty()) {
      return;
    }
    var common = followed.tip();
    alerts.accept(new SequencerAlert.BlocksReplaced(abandoned.getFirst(), common));
    // A reorg report names the old head, and the block store ignores it if it has already dropped
    // that block. So prefer the last sent block to higher ones, which it may have dropped.
    var last = isAbove(outbox.sent(), common) ? outbox.sent() : furthestSent();
    if (isAbove(last, common)) {
      var report = new RewindReport(rules.chain(), common, last.hash());
      reports.add(report, abandoned);
      topics.accept(report);
    }
    abandoned.clear();
    if (isAbove(outbox.sent(), common)) {
      outbox.rewind(common);
    }
    if (storeRewind instanceof StoreRewind.Revoked(var block) && isAbove(block, common)) {
      storeRewind = new StoreRewind.Revoked(common);
    }
  }

  private void send() {
    for (var block = unsent(); block.isPresent(); block = unsent()) {
      topics.accept(outbox.send(block.get()));
      highestSent = Collections.max(List.of(highestSent, block.get().number()));
    }
    finality.reportUpTo(outbox.accepted().number());
  }

  private Optional<L2Block> unsent() {
    return outbox.next(followed.tip()).flatMap(outbox::find);
  }

  /** Returns the next block to read from the execution client. */
  Optional<ReadBlock> command(boolean maySend) {
    return switch (phase) {
      case Phase.Unjoined _ -> Optional.empty();
      case Phase.CheckingAnchor(var anchor) -> Optional.of(new ReadBlock(anchor.number()));
      case Phase.Following _ when maySend && followed.isAtHead() ->
          outbox.next(followed.tip()).map(ReadBlock::new);
      case Phase.Following _ -> followed.toRead().map(ReadBlock::new);
    };
  }

  /** Handles a block read from the client. Returns false if the chain has changed meanwhile. */
  boolean read(BlockRead response, BlockRef head) {
    var block = rules.blockWith(response.block(), response.xts());
    if (phase instanceof Phase.CheckingAnchor(var anchor)
        && anchor.number().equals(block.number())) {
      checkAnchor(anchor, block.ref());
      return true;
    }
    if (followed.contradicts(block.ref())
        || (block.number().equals(head.number()) && !block.ref().equals(head))) {
      return false;
    }
    if (block.number().compareTo(followed.tip().number()) <= 0) {
      outbox.fill(block);
    } else if (followed.leadsTo(block.parentHash())) {
      append(block, Optional.ofNullable(unread.get(block.ref())));
    }
    return true;
  }

  private void append(L2Block read, Optional<Repeat> repeat) {
    endRewind();
    var block = owed.applyBlock(read, repeat);
    followed.append(block);
    known.add(block);
    outbox.add(block);
  }

  Stream<Instant> wakeTimes() {
    return fetcher.wakeTimes();
  }
}
