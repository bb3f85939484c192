package network.superblock.protocol.sequencer.opstack;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.sequencer.api.OpRules;
import network.superblock.protocol.sequencer.api.PayloadAnswer;
import network.superblock.protocol.sequencer.api.SequencerEffect;
import network.superblock.protocol.sequencer.api.SequencerEffect.AnswerPayload;
import network.superblock.protocol.sequencer.api.SequencerEffect.HeadMoved;
import network.superblock.protocol.sequencer.api.SequencerEffect.Report;
import network.superblock.protocol.sequencer.api.SequencerInput.HeadChosen;
import network.superblock.protocol.sequencer.api.SequencerInput.PayloadRequested;
import network.superblock.protocol.sequencer.api.SequencerRules;
import network.superblock.protocol.sequencer.api.SequencerState;
import network.superblock.protocol.sequencer.api.SequencerState.BuildingLocked;
import network.superblock.protocol.sequencer.api.SequencerState.WaitReason;
import network.superblock.protocol.sequencer.api.SequencerStatus;
import network.superblock.protocol.sequencer.chain.BlockOutbox;
import network.superblock.protocol.sequencer.chain.NextBlock;
import network.superblock.protocol.sequencer.chain.OutstandingXts;
import network.superblock.protocol.sequencer.chain.RollupBlocks;
import network.superblock.protocol.sequencer.client.BlockAttributes;
import network.superblock.protocol.sequencer.client.ClientAnswer;
import network.superblock.protocol.sequencer.client.ClientAnswer.BlockRead;
import network.superblock.protocol.sequencer.client.ClientAnswer.TopRefused;
import network.superblock.protocol.sequencer.client.ClientCommand;
import network.superblock.protocol.sequencer.client.ClientCommand.Build;
import network.superblock.protocol.sequencer.client.ClientCommand.ReadBlock;
import network.superblock.protocol.sequencer.client.ClientCommand.Repeat;
import network.superblock.protocol.sequencer.client.OpAttributes;
import network.superblock.protocol.sequencer.voting.BundleParticipation.Unanswered;
import network.superblock.protocol.sequencer.voting.BundleParticipation.Withdrawn;

/**
 * The blocks of an OP rollup. op-node chooses each head and each block's attributes, and we choose
 * only the answer to its getPayload. See docs/protocol.md, "OP Stack rollups".
 */
public final class OpBlocks implements RollupBlocks {

  /**
   * A block is due this long before its timestamp. op-node asks for it 50 ms before, and the rest
   * is for the answer to a withdrawal and for the pool part.
   */
  static final Duration LEAD = Duration.ofMillis(250);

  private record Request(PayloadRequested call, Instant at) {}

  private record Offer(L2Block block, Optional<Repeat> repeat) {}

  private final OpRules limits;
  private final Consumer<SequencerEffect> effects;
  private final NextBlock next;
  private final OpNodeChain chain;
  private final OpPlanner planner;
  private final OpProduction production;
  private final PayloadHold hold;

  /** The attributes of op-node's last job on the head. Votes may rest on earlier ones. */
  private Optional<BlockAttributes> job = Optional.empty();

  private Optional<Request> request = Optional.empty();

  /** We have answered getPayload with these blocks since the head last moved. */
  private final List<Offer> offers = new ArrayList<>();

  private boolean hasVotedOnHead;
  private Duration safeLag = Duration.ZERO;

  /** The block with this number takes no xT, because the one before it had no pool part. */
  private BlockNumber forUsers = new BlockNumber(0);

  private History history = History.UNREAD;

  /** Says how much this process knows of what earlier ones have voted for. */
  public enum History {
    UNREAD,
    /** The topics are read, but an earlier process may still vote until our claim has won. */
    UNCLAIMED,
    KNOWN
  }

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
    this.production = new OpProduction(rules, chain.owed());
    this.hold = new PayloadHold(limits);
  }

  // op-node's calls

  public void choose(HeadChosen choice) {
    safeLag = Duration.between(choice.safeTimestamp(), choice.timestamp());
    chain.finalized(choice.finalized());
    if (choice.head().equals(head())) {
      return;
    }
    var ours = offers.stream().filter(it -> it.block().ref().equals(choice.head())).findFirst();
    chain.moveTo(choice, ours.map(Offer::block), ours.flatMap(Offer::repeat));
    next.moveTo(choice.head(), choice.timestamp());
    production.reset();
    job = Optional.empty();
    offers.clear();
    hasVotedOnHead = false;
    effects.accept(new HeadMoved(choice.head(), choice.timestamp()));
    answer(new PayloadAnswer.UnknownPayload());
  }

  /** Once a vote rests on the attributes, they stay for this parent. op-node accepts that. */
  public void plan(BlockAttributes attributes) {
    if (!attributes.parent().equals(head())) {
      return;
    }
    job = Optional.of(attributes);
    if (!isOpenToUs(attributes)) {
      return;
    }
    if (!hasVotedOnHead && next.attributes().filter(old -> !old.equals(attributes)).isPresent()) {
      next.moveTo(head(), next.timestamp());
    }
    next.plan(attributes);
  }

  public void request(PayloadRequested call, Instant now) {
    // op-node makes one call at a time, so it has given up on an earlier one.
    answer(new PayloadAnswer.UnknownPayload());
    request = Optional.of(new Request(call, now));
    if (call.job().filter(it -> !isOpenToUs(it) || !it.parent().equals(head())).isPresent()) {
      answer(new PayloadAnswer.Untouched());
    } else {
      call.job().ifPresent(this::plan);
    }
  }

  /** With noTxPool, op-node derives a block from L1 or activates a fork. */
  private static boolean isOpenToUs(BlockAttributes attributes) {
    return attributes.op().filter(OpAttributes::noTxPool).isEmpty();
  }

  /** Says whether op-node makes a new block now. Under op-conductor only the leader's does. */
  public boolean isSequencing() {
    return job.filter(OpBlocks::isOpenToUs).isPresent();
  }

  /** Returns the next block once it is due. When op-node is behind, it asks before that time. */
  public Optional<BlockAttributes> due(Instant now) {
    return next.open().filter(_ -> request.isPresent() || !next.isDueAfter(now));
  }

  public void learn(History known) {
    history = known;
  }

  /** Says whether the chain lacks no xT, and op-node waits for no answer. */
  public boolean owesNothing() {
    return request.isEmpty() && !chain.isRewinding() && chain.owed().all().isEmpty();
  }

  public List<SequencerStatus.WaitingTransaction> waiting() {
    return planner.waiting();
  }

  // The next block

  @Override
  public void advance(SequencerState state, Instant now) {
    chain.advance(maySend(state), now);
    if (!(state instanceof BuildingLocked(Unanswered _)) && history == History.KNOWN) {
      hold.end(now);
    } else if (request.isPresent()) {
      hold.begin(state instanceof BuildingLocked(Withdrawn _), now);
    }
    planner.advance(state, hold.isInDoubt(now), now);
    var plan = planner.plan(job.filter(OpBlocks::isOpenToUs), offers.size(), now);
    production.follow(plan, state.withheld(), request.map(Request::at), now);
    request.flatMap(open -> answerTo(open, state, now)).ifPresent(this::answer);
  }

  private Optional<PayloadAnswer> answerTo(Request open, SequencerState state, Instant now) {
    if (open.call().job().isEmpty()) {
      return answerToUnknownJob(state, now);
    }
    if (hold.holds(now)) {
      return Optional.empty();
    }
    var answer = production.answer(state.withheld(), open.at(), now);
    if (answer.orElse(null) instanceof PayloadAnswer.Block(var block)) {
      offers.add(new Offer(block, production.repeat()));
      if (planner.candidate().equals(Optional.of(block)) && !production.hasBuilt()) {
        forUsers = block.number().next();
      }
    }
    return answer;
  }

  /**
   * The job began before this process did, and may derive a block from L1. So we must not answer
   * with another block. If an xT may be owed, op-node has to send its attributes again.
   */
  private Optional<PayloadAnswer> answerToUnknownJob(SequencerState state, Instant now) {
    if (history == History.UNREAD) {
      return hold.holds(now) ? Optional.empty() : Optional.of(new PayloadAnswer.Untouched());
    }
    var mayOwe =
        history == History.UNCLAIMED
            || state instanceof BuildingLocked
            || !chain.owed().all().isEmpty();
    hold.end(now);
    return Optional.of(mayOwe ? new PayloadAnswer.UnknownPayload() : new PayloadAnswer.Untouched());
  }

  private void answer(PayloadAnswer answer) {
    request.ifPresent(open -> effects.accept(new AnswerPayload(open.call().request(), answer)));
    request = Optional.empty();
  }

  @Override
  public Optional<ClientCommand> command(SequencerState state, Instant now) {
    return production.command(next.dueSince().isPresent()).or(() -> chain.command(maySend(state)));
  }

  @Override
  public boolean isBuilding(Build command) {
    return !command.isTrial();
  }

  @Override
  public Optional<String> answered(ClientCommand command, ClientAnswer answer, Instant now) {
    var leadsOn =
        command instanceof ReadBlock
            ? answer instanceof BlockRead read && chain.read(read, head())
            : !(command instanceof Build build && build.isTrial()) && production.answered(answer);
    if (leadsOn) {
      return Optional.empty();
    }
    return Optional.of(
        switch (answer) {
          case ClientAnswer.Failed(var why) -> why;
          case TopRefused refused -> refused.refusal().detail();
          default -> "its chain does not end with op-node's head " + head();
        });
  }

  @Override
  public Stream<Instant> alarms() {
    var deadline = request.map(open -> production.deadline(open.at()));
    return Stream.of(chain.alarms(), hold.alarms(), next.dueAt().stream(), deadline.stream())
        .flatMap(alarms -> alarms);
  }

  // The table's view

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
  public Optional<WaitReason> objection(Instant now) {
    if (planner.isRestoring()) {
      return Optional.of(WaitReason.RESTORING);
    }
    if (safeLag.compareTo(limits.maxSafeLag()) > 0) {
      return Optional.of(WaitReason.SAFE_HEAD_LAGS);
    }
    return hold.pausesVotes(now) ? Optional.of(WaitReason.PAUSED) : Optional.empty();
  }

  @Override
  public boolean canVote() {
    return isSequencing()
        && chain.isRead()
        && outbox().sent().equals(head())
        && !head().number().next().equals(forUsers)
        && planner.isDraftComplete();
  }

  @Override
  public boolean takesLate(Decided commit) {
    return commit.decision().isCommit() && hasVotedOnHead;
  }

  @Override
  public void start(BlockAttributes block, SortedSet<Bytes> withheld, Instant now) {
    next.markDue(block, now);
    next.close();
  }

  @Override
  public void know(L2Block block) {
    chain.know(block);
  }

  @Override
  public void votedWith(CandidateBlock candidate) {
    chain.votedWith(candidate.block());
    planner.votedWith(candidate);
    hasVotedOnHead = history == History.KNOWN;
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
  public void hold(BlockRef accepted, long rewinds) {
    chain.hold(accepted, rewinds, head());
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
