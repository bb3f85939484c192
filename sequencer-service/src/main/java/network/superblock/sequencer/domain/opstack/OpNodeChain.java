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
import network.superblock.sequencer.domain.client.ClientAnswer.BlockRead;
import network.superblock.sequencer.domain.client.ClientCommand.ReadBlock;
import network.superblock.sequencer.domain.client.ClientCommand.Repeat;

/**
 * An OP rollup's chain as op-node chooses it. It sends each block, reports rewinds and finality,
 * and knows which xTs the chain lacks. It never moves the client's head.
 *
 * <p>Invariant: a block goes out only while the followed tip is known to be in op-node's chain, and
 * only after the {@link RewindReport} for the sent blocks that it replaces.
 *
 * <p>Two kinds of rewind can overlap, and both can overlap with the check of an anchor. So neither
 * is a {@link Phase}: {@link FollowedChain} tracks op-node's, and {@link StoreRewind} the block
 * store's.
 */
final class OpNodeChain {

  private sealed interface Phase {

    /**
     * No slot has named the rollup. Invariant: this process has read, fetched and sent no block,
     * and verdicts concern the blocks of earlier processes. {@link #join} ends this phase for good.
     */
    record Unjoined() implements Phase {}

    /** The client hands out the blocks up to op-node's head, and they go out in order. */
    record Following() implements Phase {}

    /**
     * An opening has named a new anchor, and the client must show its block of that height before
     * any other. No block goes out. Invariant: the anchor lies above {@code highestSent}, and not
     * above op-node's head. The client's answer, a lower head or the next opening ends the check.
     */
    record CheckingAnchor(BlockRef anchor) implements Phase {}
  }

  private sealed interface StoreRewind {

    /** No verdict has taken an accepted block back since the join or the last new anchor. */
    record None() implements StoreRewind {}

    /**
     * A verdict has taken sent blocks back. It may be older than their sending, so the block store
     * may still accept all blocks up to {@code last}. Invariant: each finished rewind of op-node
     * leaves {@code last} at or below the common block.
     */
    record TakenBack(BlockRef last) implements StoreRewind {}
  }

  private final SequencerRules rules;
  private final Consumer<ProtocolMessage> topics;
  private final Consumer<SequencerAlert> alerts;
  private final KnownBlocks known = new KnownBlocks();
  private final BlockOutbox outbox;
  private final FollowedChain followed;
  private final OutstandingXts outstanding;
  private final OwedXts owed;

  /** A long doubt must not push the candidate blocks out, so they are kept apart. */
  private final KnownBlocks candidates = new KnownBlocks();

  /**
   * These dropped blocks hold xTs that may have to be put back, and the block store may lack them.
   */
  private final KnownBlocks dropped = new KnownBlocks();

  private final PendingReports reports = new PendingReports();
  private final BlockFetcher fetcher;
  private final FinalityReporter finality;

  private Phase phase = new Phase.Unjoined();
  private StoreRewind storeRewind = new StoreRewind.None();

  /** The count of the last verdict that has dropped blocks. An opening may not know of it yet. */
  private long storeRewinds;

  private BlockNumber highestSent = new BlockNumber(0);

  /** The search for the last common block has passed these blocks, from the old tip down. */
  private final SequencedSet<BlockRef> abandoned = new LinkedHashSet<>();

  /**
   * The last block that has put xTs back without proofs, with its command. No other is built before
   * it is read.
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

  /** Says whether all blocks up to the head are read. */
  boolean isRead() {
    return followed.isAtHead();
  }

  /** Says whether it is certain that the blocks read so far are still in the chain. */
  boolean isChecked() {
    return followed.isTipInChain();
  }

  /** Says whether the search for the last common block waits for the block store. */
  boolean isRewinding() {
    return isJoined() && followed.isTipDropped();
  }

  /** Finds a block whose xTs may run again. The publisher could name an aborted candidate block. */
  Optional<L2Block> find(BlockRef block) {
    return candidates
        .find(block)
        .filter(_ -> outstanding.restsOn(block))
        .or(() -> dropped.find(block))
        .or(() -> known.find(block));
  }

  /** Says whether an xT has committed on this parent, and its candidate block is not at hand. */
  boolean lacksCandidateOn(BlockRef parent) {
    return isJoined()
        && outstanding.candidateOn(parent).filter(it -> find(it).isEmpty()).isPresent();
  }

  /** Takes a block from the block store, if the rollup has signed it or a commit rests on it. */
  void know(L2Block block) {
    if (outstanding.restsOn(block.ref()) || rules.signatures().isSignedHead(block)) {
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
    outbox.unjudged().forEach(followed::append);
    highestSent = Collections.max(List.of(named.number(), outbox.sent().number()));
  }

  /**
   * Takes a slot's accepted block. One above all that we have sent may be a new anchor.
   *
   * @param rewinds how many of the block store's rewinds the opening knows of
   */
  void hold(BlockRef accepted, long rewinds, BlockRef head) {
    if (rewinds >= storeRewinds) {
      accept(accepted);
    }
    phase =
        accepted.number().compareTo(highestSent) > 0
            ? new Phase.CheckingAnchor(accepted)
            : new Phase.Following();
    refuseAnchorAbove(head);
    // Without the report, the store rejects each new block because its height is taken.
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
   * Reports a rewind if the block store has accepted a block that op-node's chain has dropped. The
   * store ignores our report if it has dropped the named block before. It may then be on another
   * branch, or hold only the lower ones of the reported blocks.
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

  /** Goes on after the new anchor if that is the block which the client has at its height. */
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
    if (storeRewind instanceof StoreRewind.TakenBack(var last) && !isAbove(block, last)) {
      outbox.skipTo(block);
    }
    outbox.accept(block).forEach(topics);
    if (!outbox.accepted().equals(before)) {
      reports.accept(block);
      followed.forgetOlderThan(block);
    }
  }

  /** Notes that the block store has gone back to this earlier block, and sends from there on. */
  void rewound(BlockRef block, long rewinds) {
    storeRewinds = rewinds;
    reports.rewound(block);
    if (!isJoined()) {
      outbox.rewind(block);
      outbox.start(block);
    } else if (isAbove(outbox.accepted(), block)) {
      storeRewind = new StoreRewind.TakenBack(furthestSent());
      outbox.rewind(block);
    }
  }

  /** Returns the highest block that the block store has, or may yet accept. */
  private BlockRef furthestSent() {
    return storeRewind instanceof StoreRewind.TakenBack(var last) && isAbove(last, outbox.sent())
        ? last
        : outbox.sent();
  }

  private static boolean isAbove(BlockRef block, BlockRef other) {
    return block.number().compareTo(other.number()) > 0;
  }

  /**
   * Q9: keeps blocks back after the block store has rejected one. op-node has gossiped that block,
   * so it stays in the chain whatever the reason is.
   */
  void reject(Rejected verdict) {
    if (!isJoined()) {
      outbox.disown(verdict.block());
    } else if (outbox.parentOfRejected(verdict.block()).isPresent()) {
      outbox.keepBack(verdict);
    }
  }

  /**
   * Takes op-node's new head. op-reth proves some blocks only now, so those are read like any
   * other.
   *
   * @param ours the head, if it is a block with which we answered getPayload
   * @param repeat the command that built that block, if it puts xTs back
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

  /** Steps back over dropped blocks, and sends what the block store must learn. */
  void advance(boolean maySend, Instant now) {
    if (!isJoined()) {
      return;
    }
    while (followed.isTipDropped() && stepBack()) {}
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

  /** Returns false if the dropped tip is not at hand. */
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
   * Ends a rewind, if one was under way, with the tip as the last common block. Tells the block
   * store if sent blocks were dropped.
   */
  private void endRewind() {
    if (abandoned.isEmpty()) {
      return;
    }
    var common = followed.tip();
    alerts.accept(new SequencerAlert.BlocksReplaced(abandoned.getFirst(), common));
    // The store ignores a report whose block it has dropped, which a block taken back may be.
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
    if (storeRewind instanceof StoreRewind.TakenBack(var block) && isAbove(block, common)) {
      storeRewind = new StoreRewind.TakenBack(common);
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

  /** Returns the block that the client must hand out next. */
  Optional<ReadBlock> command(boolean maySend) {
    return switch (phase) {
      case Phase.Unjoined _ -> Optional.empty();
      case Phase.CheckingAnchor(var anchor) -> Optional.of(new ReadBlock(anchor.number()));
      case Phase.Following _ when maySend && followed.isAtHead() ->
          outbox.next(followed.tip()).map(ReadBlock::new);
      case Phase.Following _ -> followed.toRead().map(ReadBlock::new);
    };
  }

  /** Takes a block of the client's chain. Returns false if that chain has moved on meanwhile. */
  boolean read(BlockRead answer, BlockRef head) {
    var block = rules.blockWith(answer.block(), answer.xts());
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
    var block = owed.pass(read, repeat);
    followed.append(block);
    known.add(block);
    outbox.add(block);
  }

  Stream<Instant> alarms() {
    return fetcher.alarms();
  }
}
