package network.superblock.sequencer.domain.opstack;

import static java.util.stream.Collectors.toSet;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.block.L1Depth;
import network.superblock.protocol.block.OpAttributes;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.sequencer.domain.api.OpRules;
import network.superblock.sequencer.domain.api.PayloadResponse;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerEffect;
import network.superblock.sequencer.domain.api.SequencerEffect.HeadMoved;
import network.superblock.sequencer.domain.api.SequencerEffect.Report;
import network.superblock.sequencer.domain.api.SequencerEffect.ReturnPayload;
import network.superblock.sequencer.domain.api.SequencerEffect.WriteNote;
import network.superblock.sequencer.domain.api.SequencerEvent;
import network.superblock.sequencer.domain.api.SequencerEvent.NewHead;
import network.superblock.sequencer.domain.api.SequencerInput.BlockDue;
import network.superblock.sequencer.domain.api.SequencerInput.HeadChosen;
import network.superblock.sequencer.domain.api.SequencerInput.PayloadRequested;
import network.superblock.sequencer.domain.api.SequencerRules;
import network.superblock.sequencer.domain.api.SequencerState;
import network.superblock.sequencer.domain.api.SequencerState.BuildingLocked;
import network.superblock.sequencer.domain.api.SequencerState.WaitReason;
import network.superblock.sequencer.domain.chain.BlockOutbox;
import network.superblock.sequencer.domain.chain.NextBlock;
import network.superblock.sequencer.domain.chain.OpNodeBlocks;
import network.superblock.sequencer.domain.chain.OutstandingXts;
import network.superblock.sequencer.domain.chain.RollupBlocks;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.ClientCommand.Build;
import network.superblock.sequencer.domain.client.ClientCommand.ReadBlock;
import network.superblock.sequencer.domain.client.ClientCommand.Repeat;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.sequencer.domain.client.CommandResponse.BlockRead;
import network.superblock.sequencer.domain.client.CommandResponse.TopRefused;
import network.superblock.sequencer.domain.voting.BundleParticipation.Inherited;
import network.superblock.sequencer.domain.voting.BundleParticipation.Withdrawn;

/**
 * The blocks of an OP rollup. op-node chooses each head and each block's attributes; we choose only
 * the response to its getPayload. See docs/spec/op-stack.md, "OP Stack rollups".
 */
public final class OpBlocks implements RollupBlocks, OpNodeBlocks {

  /** How long before a block's timestamp op-node calls getPayload. */
  private static final Duration REQUEST_LEAD = Duration.ofMillis(50);

  /**
   * How long before its timestamp a block is due. This leaves time to withdraw a pending vote and
   * to add mempool transactions before op-node calls getPayload.
   */
  public static final Duration LEAD = Duration.ofMillis(250);

  private static final String REMEDY =
      ". Look at Kafka and the publisher; `rollup mode off --force` goes on, and may break xTs";

  /** Tells an operator why a restarted sequencer produces no blocks, and how to fix it. */
  static final String WITHHOLDING =
      "the sequencer gives op-node no block until it has recovered its outstanding xTs" + REMEDY;

  private record Request(PayloadRequested call, Instant at) {}

  private record ReturnedPayload(L2Block block, Optional<Repeat> repeat) {}

  private final OpRules limits;
  private final Consumer<SequencerEffect> effects;
  private final NextBlock next;
  private final OpNodeChain chain;
  private final OpPlanner planner;
  private final OpProduction production;
  private final PayloadHold hold;

  /** The payload attributes that op-node sent last. A vote may be based on earlier ones. */
  private Optional<BlockAttributes> job = Optional.empty();

  private Optional<Request> request = Optional.empty();

  /** The blocks returned by getPayload since the head last moved. */
  private final Map<BlockRef, ReturnedPayload> returnedPayloads = new HashMap<>();

  /**
   * Whether getPayload has returned the next block to op-node. The head is then about to move, so
   * another build on the old head would fail.
   */
  private boolean isPayloadReturned;

  private boolean hasVotedOnHead;
  private Duration safeLag = Duration.ZERO;

  /**
   * The sequencer does not vote before this time, because the next block's L1 origin is too new.
   */
  private Instant shallowUntil = Instant.MIN;

  private OpRecoveryState recovery = OpRecoveryState.atStart();

  /**
   * The last value written to the on-disk "vote may be pending" marker, kept to skip duplicate
   * writes. It is forgotten when the head moves, because a new head can also change the marker.
   */
  private Optional<WriteNote> written = Optional.empty();

  /** When op-node first requested a build on this head. Used to detect a late block. */
  private Optional<Instant> awaitedSince = Optional.empty();

  public OpBlocks(
      SequencerRules rules,
      BlockRef head,
      Instant timestamp,
      OutstandingXts outstanding,
      Consumer<ProtocolMessage> topics,
      Consumer<SequencerEffect> effects) {
    this.limits = rules.op().orElseThrow();
    this.effects = effects;
    this.next = new NextBlock(head, timestamp, LEAD);
    this.chain =
        new OpNodeChain(
            rules, head, outstanding, topics, alert -> effects.accept(new Report(alert)));
    this.planner = new OpPlanner(rules, next, chain);
    this.production = new OpProduction(rules, next, chain.owed(), effects);
    this.hold = new PayloadHold();
  }

  @Override
  public void onForkChoice(HeadChosen choice) {
    safeLag = Duration.between(choice.safeTimestamp(), choice.timestamp());
    chain.finalized(choice.finalized());
    var hasMoved = !choice.head().equals(head());
    if (hasMoved || recovery instanceof OpRecoveryState.NoForkChoice) {
      recovery = recovery.after(choice, moveOf(choice));
      written = Optional.empty();
    }
    if (hasMoved) {
      moveTo(choice);
    }
  }

  /**
   * Classifies op-node's new head by whether this or another sequencer may have produced it. A
   * block derived from L1 may come from another sequencer of the op-conductor cluster.
   */
  private OpRecoveryState.Move moveOf(HeadChosen choice) {
    var isDerived = job.isPresent() && !isSequencing();
    if (isOwn(choice) && !isDerived) {
      return OpRecoveryState.Move.OWN;
    }
    return isJoined() && !isMadeByAnother(choice)
        ? OpRecoveryState.Move.FOLLOWED
        : OpRecoveryState.Move.FOREIGN;
  }

  private void moveTo(HeadChosen choice) {
    var ours = Optional.ofNullable(returnedPayloads.get(choice.head()));
    chain.moveTo(choice, ours.map(ReturnedPayload::block), ours.flatMap(ReturnedPayload::repeat));
    next.moveTo(choice.head(), choice.timestamp());
    production.reset();
    job = Optional.empty();
    returnedPayloads.clear();
    hold.blockMade(hasVotedOnHead);
    hasVotedOnHead = false;
    effects.accept(new HeadMoved(choice.head(), choice.timestamp()));
    respond(new PayloadResponse.UnknownPayload());
  }

  /**
   * Plans the next block with op-node's payload attributes. Once the sequencer has voted on this
   * parent, it keeps the attributes that it voted with, which op-node still accepts.
   */
  @Override
  public void plan(BlockAttributes attributes, Instant now) {
    if (!attributes.parent().equals(head())) {
      return;
    }
    if (job.isEmpty()) {
      awaitedSince = Optional.of(now);
    }
    job = Optional.of(attributes);
    isPayloadReturned = false;
    if (!allowsTransactions(attributes)) {
      return;
    }
    if (!hasVotedOnHead && next.attributes().filter(old -> !old.equals(attributes)).isPresent()) {
      next.moveTo(head(), next.timestamp());
    }
    next.plan(attributes);
    shallowUntil = shallowUntil(attributes);
  }

  /**
   * Returns the earliest time at which the sequencer may vote on xTs for this block. Voting waits
   * until the block's L1 origin has a minimum age, which makes an L1 reorg of it unlikely.
   */
  private Instant shallowUntil(BlockAttributes block) {
    var depth = L1Depth.of(block.op().orElseThrow().deposits(), block.timestamp());
    var missing = limits.minL1Depth().minus(depth);
    return missing.isPositive() ? block.timestamp().plus(missing) : Instant.MIN;
  }

  @Override
  public void request(PayloadRequested call, Instant now) {
    // op-node makes one call at a time, so it has abandoned any earlier getPayload.
    respond(new PayloadResponse.UnknownPayload());
    request = Optional.of(new Request(call, now));
    if (!allowsTransactions(call.job())) {
      respond(new PayloadResponse.ClientsOwn());
    } else if (call.job().parent().equals(head())) {
      planner.noteClientsBlock(call.clients());
      plan(call.job(), now);
    } else {
      // op-node calls getPayload for a block on an old parent only to cancel that build.
      respond(new PayloadResponse.UnknownPayload());
    }
  }

  /**
   * Returns whether we may add transactions to the block. noTxPool forbids it; op-node sets that
   * flag to derive a block from L1 or to activate a fork.
   */
  private static boolean allowsTransactions(BlockAttributes attributes) {
    return attributes.op().filter(OpAttributes::noTxPool).isEmpty();
  }

  @Override
  public boolean isSequencing() {
    return job.filter(OpBlocks::allowsTransactions).isPresent();
  }

  @Override
  public void raiseEvents(SequencerState state, Consumer<SequencerEvent> table, Instant now) {
    if (next.pollHeadMoved()) {
      table.accept(new NewHead());
    }
    var buildsAhead =
        !(state instanceof BuildingLocked) && buildAt().filter(at -> !now.isBefore(at)).isPresent();
    // While catching up, op-node requests a block before the block is due.
    next.open()
        .filter(_ -> request.isPresent() || buildsAhead || !next.isDueAfter(now))
        .map(BlockDue::new)
        .ifPresent(table);
  }

  /**
   * Returns when a block with committed xTs must be built to be ready for op-node's getPayload.
   * This build time precedes the block's due time only if the xTs are slow. No further bundle can
   * join the block after it, because a new trial would have to execute the committed xTs again.
   */
  private Optional<Instant> buildAt() {
    return next.open().map(block -> block.timestamp().minus(REQUEST_LEAD).minus(next.draftTime()));
  }

  @Override
  public Set<BlockNumber> closedBlocks() {
    var coming = head().number().next();
    return Stream.of(coming, coming.next())
        .filter(it ->
            production.isReservedForMempool(it)
                || (it.equals(coming) && next.dueSince().isPresent()))
        .collect(toSet());
  }

  @Override
  public boolean isMadeByAnother(HeadChosen choice) {
    return !isOwn(choice) && choice.head().number().compareTo(head().number()) > 0;
  }

  @Override
  public void noteClaimOfAnother() {
    recovery = recovery.afterClaimOfAnother();
  }

  private static boolean isOwn(HeadChosen choice) {
    return choice.note().own().contains(choice.head().hash());
  }

  @Override
  public void notePartnersOutcome() {
    hold.cutShort();
  }

  @Override
  public boolean isSoleProducer() {
    return recovery.allowsVote();
  }

  @Override
  public boolean needsClientsBlock() {
    return !planner.mayOweXts();
  }

  @Override
  public void finishRecovery(SequencerState state, Instant now) {
    if (withholdsBlocks()
        && !(state instanceof BuildingLocked(Inherited _))
        && !chain.lacksCandidateOn(head())) {
      recovery = new OpRecoveryState.Complete(0);
      // Recovery is complete, so restart the timeout of op-node's pending getPayload call. The time
      // spent replaying Kafka must not reduce the time for building the block.
      request = request.map(open -> new Request(open.call(), now));
    }
  }

  /**
   * Returns whether getPayload must wait until recovery has found the committed xTs that the block
   * must include.
   */
  private boolean withholdsBlocks() {
    return isSequencing() && recovery instanceof OpRecoveryState.Missing;
  }

  @Override
  public Optional<String> whyHeld(SequencerState state, Instant now) {
    if (withholdsBlocks()) {
      return Optional.of(WITHHOLDING);
    }
    if (state instanceof BuildingLocked(Withdrawn vote) && hold.isLong(now)) {
      return Optional.of(
          "the sequencer gives op-node no block until the publisher or the partner responds on xT %s (instance %s)%s"
              .formatted(vote.xt(), vote.instance(), REMEDY));
    }
    return Optional.empty();
  }

  /**
   * Returns the update, if any, to the file that tells a restarted process whether a vote may be
   * pending. A withdrawn vote still counts as pending until the next block, because that block
   * could include the coordinator transaction that was signed for the vote.
   */
  @Override
  public Optional<WriteNote> noteToWrite(SequencerState state) {
    var wanted =
        Optional.of(
            new WriteNote(
                !recovery.allowsVote()
                    || hasVotedOnHead
                    || state instanceof BuildingLocked(Withdrawn _)
                    || planner.mayOweXts()));
    if (recovery instanceof OpRecoveryState.NoForkChoice || wanted.equals(written)) {
      return Optional.empty();
    }
    written = wanted;
    return wanted;
  }

  @Override
  public boolean isAtRest() {
    return request.isEmpty() && !withholdsBlocks() && !hasVotedOnHead && !planner.mayOweXts();
  }

  @Override
  public void advance(SequencerState state, Instant now) {
    chain.advance(maySend(state), now);
    if (state instanceof BuildingLocked(Withdrawn _)) {
      hold.update(request.isPresent(), now);
    } else {
      hold.end(now);
    }
    planner.advance(now);
    reportIfLate(state, now);
    var open = job.filter(OpBlocks::allowsTransactions);
    if (open.isEmpty() || withholdsBlocks()) {
      production.reset();
      return;
    }
    var call = request.map(Request::call);
    production.follow(
        planner.plan(open.get(), call, now),
        planner.fallback(open.get(), call, state),
        state.withheld(),
        now);
    if (request.isPresent() && !hold.holds()) {
      production.response(request.get().at(), now).ifPresent(this::returnPayload);
    }
  }

  private void returnPayload(PayloadResponse respond) {
    isPayloadReturned = true;
    if (respond instanceof PayloadResponse.Block(var block)) {
      returnedPayloads.put(block.ref(), new ReturnedPayload(block, production.repeat()));
    }
    respond(respond);
  }

  /**
   * Returns when the block that op-node requested counts as late: one block time after its
   * timestamp, or after op-node first requested it if that was later.
   */
  private Optional<Instant> lateAt() {
    return job.filter(OpBlocks::allowsTransactions)
        .map(BlockAttributes::timestamp)
        .flatMap(due ->
            awaitedSince.map(since ->
                Collections.max(List.of(due, since))
                    .plus(Duration.between(next.timestamp(), due))));
  }

  private void reportIfLate(SequencerState state, Instant now) {
    if (lateAt().filter(at -> !now.isBefore(at)).isEmpty()) {
      return;
    }
    awaitedSince = Optional.empty();
    var reason =
        whyHeld(state, now).orElse("op-node, the execution client or this process is slow or down");
    effects.accept(new Report(new SequencerAlert.BlockLate(head().number().next(), reason)));
  }

  private void respond(PayloadResponse respond) {
    request.ifPresent(open -> effects.accept(new ReturnPayload(open.call().request(), respond)));
    request = Optional.empty();
  }

  @Override
  public Optional<ClientCommand> command(SequencerState state, Instant now) {
    return production
        .command(next.dueSince().isPresent())
        .filter(_ -> !isPayloadReturned)
        .or(() -> chain.command(maySend(state)));
  }

  @Override
  public boolean isBuilding(Build command) {
    return !command.isTrial();
  }

  @Override
  public Optional<String> onResponse(ClientCommand command, CommandResponse respond, Instant now) {
    var madeProgress =
        command instanceof ReadBlock
            ? respond instanceof BlockRead read && chain.read(read, head())
            : !(command instanceof Build build && build.isTrial())
                && production.onResponse(command, respond);
    if (madeProgress) {
      return Optional.empty();
    }
    return Optional.of(
        switch (respond) {
          case CommandResponse.Failed(var why) -> why;
          case TopRefused refused -> refused.refusal().detail();
          default -> "its chain does not end with op-node's head " + head();
        });
  }

  @Override
  public Stream<Instant> wakeTimes() {
    var deadline = request.map(open -> production.deadline(open.at()));
    return Stream.of(
            chain.wakeTimes(),
            hold.wakeTimes(),
            next.dueAt().stream(),
            buildAt().stream(),
            deadline.stream(),
            lateAt().stream())
        .flatMap(alarms -> alarms);
  }

  @Override
  public NextBlock next() {
    return next;
  }

  @Override
  public BlockOutbox outbox() {
    return chain.outbox();
  }

  @Override
  public boolean isJoined() {
    return chain.isJoined();
  }

  @Override
  public Optional<WaitReason> waitReason(Instant now) {
    if (planner.isRestoring()) {
      return Optional.of(WaitReason.RESTORING);
    }
    if (safeLag.compareTo(limits.maxSafeLag()) > 0) {
      return Optional.of(WaitReason.SAFE_HEAD_LAGS);
    }
    if (now.isBefore(shallowUntil)) {
      return Optional.of(WaitReason.SHALLOW_L1_ORIGIN);
    }
    return hold.pausesVotes(now) ? Optional.of(WaitReason.PAUSED) : Optional.empty();
  }

  @Override
  public boolean canVote() {
    return isSequencing()
        && recovery.allowsVote()
        && chain.isRead()
        && outbox().sent().equals(head())
        && !production.isReservedForMempool(head().number().next())
        && planner.isDraftComplete();
  }

  @Override
  public boolean acceptsLateCommit(Decided commit) {
    return commit.decision().isCommit() && hasVotedOnHead;
  }

  @Override
  public void onBlockFetched(L2Block block) {
    chain.onBlockFetched(block);
  }

  @Override
  public void votedWith(CandidateBlock candidate) {
    chain.votedWith(candidate.block());
    // Only votes cast after startup count here, not an earlier process's votes replayed from Kafka.
    hasVotedOnHead = isJoined();
  }

  @Override
  public void inherit(L2Block block) {
    chain.inherit(block);
  }

  @Override
  public void join(BlockRef accepted) {
    chain.join(accepted);
  }

  @Override
  public void reconcile(BlockRef accepted, long rewinds) {
    chain.reconcile(accepted, rewinds, head());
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
  public void rewound(BlockRef accepted, long rewinds) {
    chain.rewound(accepted, rewinds);
  }

  @Override
  public void broken(List<XtId> xts) {
    chain.owed().forget(xts);
  }
}
