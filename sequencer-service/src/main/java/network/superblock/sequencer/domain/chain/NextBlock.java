package network.superblock.sequencer.domain.chain;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.transaction.Deposit;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.sequencer.domain.client.ClientCommand.Build;
import network.superblock.sequencer.domain.client.ClientCommand.Pool;
import network.superblock.sequencer.domain.client.TopXt;
import network.superblock.sequencer.domain.voting.VotingTime;

/** Tracks the rollup's head, and the attributes and draft of the block that will follow it. */
public final class NextBlock {

  private final Duration lead;
  private BlockRef head;
  private Instant timestamp;
  private Optional<BlockAttributes> attributes = Optional.empty();

  /** Whether the next block's final build has started, so that it can take no more bundles. */
  private boolean isClosed;

  private Optional<Instant> dueSince = Optional.empty();
  private boolean hasMoved;
  private Optional<InstanceId> postponed = Optional.empty();

  private Duration headStart = Duration.ZERO;

  /** The committed xTs that the next block must include, if this process has their legs. */
  private final List<TopXt> draft = new ArrayList<>();

  /** How long the last trial build of this block took, for each number of xTs in it. */
  private final Map<Integer, Duration> trialTimes = new HashMap<>();

  /** Creates the tracker at {@code head}. Each block is due {@code lead} before its timestamp. */
  public NextBlock(BlockRef head, Instant timestamp, Duration lead) {
    this.head = head;
    this.timestamp = timestamp;
    this.lead = lead;
  }

  public BlockRef head() {
    return head;
  }

  /** Returns the timestamp of the rollup's head block. */
  public Instant timestamp() {
    return timestamp;
  }

  public Optional<BlockAttributes> attributes() {
    return attributes;
  }

  /** Returns the next block's attributes, or empty once its final build has started. */
  public Optional<BlockAttributes> open() {
    return attributes.filter(_ -> !isClosed);
  }

  /** Returns when the block is due; empty if it is not planned, or is being built. */
  public Optional<Instant> dueAt() {
    return open().map(planned -> planned.timestamp().minus(lead));
  }

  public Optional<Instant> dueSince() {
    return dueSince;
  }

  /**
   * Returns a lower bound for the timestamp of the block that would include a new bundle. This is
   * the next block's timestamp if that block is open to bundles, and otherwise the head's.
   */
  public Instant earliestTimestamp() {
    return open().map(BlockAttributes::timestamp).orElse(timestamp);
  }

  /** Moves to the client's new head, and discards the planned block and the draft. */
  public void moveTo(BlockRef newHead, Instant newTimestamp) {
    head = newHead;
    timestamp = newTimestamp;
    attributes = Optional.empty();
    isClosed = false;
    dueSince = Optional.empty();
    hasMoved = true;
    postponed = Optional.empty();
    draft.clear();
    trialTimes.clear();
  }

  /** Returns whether the head has moved since the last call, and resets that flag. */
  public boolean pollHeadMoved() {
    var moved = hasMoved;
    hasMoved = false;
    return moved;
  }

  public void plan(BlockAttributes planned) {
    if (attributes.isEmpty() && planned.parent().equals(head)) {
      attributes = Optional.of(planned);
    }
  }

  /** Returns whether these attributes describe a child of the current head that is not due yet. */
  public boolean awaits(BlockAttributes block) {
    return block.parent().equals(head) && dueSince.isEmpty();
  }

  public void markDue(BlockAttributes block, Instant now) {
    plan(block);
    dueSince = Optional.of(now);
  }

  /** Closes the next block to further bundles. */
  public void close() {
    isClosed = true;
  }

  /** Sets how long before its due time a block starts building. */
  public void noteHeadStart(Duration time) {
    headStart = time;
  }

  /** Returns when to build the block, so that it is ready when it is due. */
  public Optional<Instant> buildAt() {
    return dueAt().filter(_ -> headStart.isPositive()).map(due -> due.minus(headStart));
  }

  public List<TopXt> draft() {
    return List.copyOf(draft);
  }

  /** Records how long the execution client took for a trial build of the next block. */
  public void noteTrial(Build trial, Duration time) {
    trialTimes.put(trial.top().size(), time);
  }

  /** Returns how long the trial build with the draft's xTs took; zero without a draft. */
  public Duration draftTime() {
    return trialTimes.getOrDefault(draft.size(), Duration.ZERO);
  }

  /** Appends a committed bundle to the draft. */
  public void commit(List<TopXt> bundle) {
    draft.addAll(bundle);
  }

  public void clearDraft() {
    draft.clear();
  }

  public boolean drafts(XtId xt) {
    return draft.stream().anyMatch(entry -> entry.leg().xt().equals(xt));
  }

  /**
   * Returns the window for voting on the next block; empty if that block is not scheduled yet, or
   * its final build has started.
   */
  public Optional<VotingTime> votingTime() {
    return dueAt().map(due -> new VotingTime(timestamp, due.minus(VotingTime.MARGIN)));
  }

  public boolean acceptsVotes(Instant now) {
    return votingTime().filter(time -> now.isBefore(time.end())).isPresent();
  }

  /**
   * Returns whether a candidate block can be built without delaying the next block. There must be
   * time to execute the block's L1 deposits twice, because their execution cannot be cancelled.
   */
  public boolean hasTimeFor(Build trial, Instant now) {
    var block = trial.attributes();
    var ofUsers = block.op().stream().flatMap(op -> op.deposits().stream().skip(1));
    var once = LegBudget.longestExecution(ofUsers.mapToLong(NextBlock::gasLimitOf).sum());
    return acceptsVotes(now) && !now.plus(once.multipliedBy(2)).isAfter(block.timestamp());
  }

  private static long gasLimitOf(Bytes deposit) {
    try {
      return Deposit.decode(deposit).gasLimit();
    } catch (MalformedRlpException _) {
      // A malformed deposit takes no time to execute, because the client rejects the whole block.
      return 0;
    }
  }

  /** Defers executing this instance's bundle until the rollup has a new head. */
  public void postpone(InstanceId instance) {
    postponed = Optional.of(instance);
  }

  /** Returns whether the next block is scheduled for later than {@code time}. */
  public boolean isDueAfter(Instant time) {
    return dueAt().filter(due -> due.isAfter(time)).isPresent();
  }

  /** Returns a bundle's trial build: the next block with the bundle appended to the draft. */
  public Optional<Build> candidateWith(List<TopXt> bundle) {
    var top = new ArrayList<>(draft);
    top.addAll(bundle);
    var isPostponed = postponed.equals(Optional.of(bundle.getFirst().leg().instance()));
    return open()
        .filter(_ -> !isPostponed)
        .map(planned -> new Build(planned, top, new Pool.Empty()));
  }
}
