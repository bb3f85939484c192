package network.superblock.protocol.sequencer;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import network.superblock.protocol.BlockNumber;
import network.superblock.protocol.Bytes;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.BlockRef;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.scp.SimulationResult.Succeeded;
import network.superblock.protocol.sequencer.ClientAnswer.Built;
import network.superblock.protocol.sequencer.ClientOrder.Adopt;
import network.superblock.protocol.sequencer.ClientOrder.Build;
import network.superblock.protocol.sequencer.ClientOrder.Pool;

/** Makes the rollup's next block, from its attributes to its adoption. See docs/protocol.md, Q6. */
final class BlockProduction {

  /**
   * How long after it was due a block may wait for its part of the mempool. The one after it then
   * waits as long as it takes: else a slow client would never take anything from its mempool.
   */
  private static final Duration POOL_PATIENCE = Duration.ofMillis(500);

  /** With this much time left a trial always runs, so that one slow trial does not stop all. */
  private static final Duration LONGEST_GUESS = Duration.ofMillis(300);

  /** The next block. */
  private sealed interface Next {}

  /** Its attributes are not known yet. */
  private record Unplanned() implements Next {}

  /** It is not due yet. */
  private record Planned(BlockAttributes attributes) implements Next {}

  /** It is due and to be built. */
  private record Due(Build build, Instant since) implements Next {}

  /** It is due, built and to be adopted. */
  private record Executed(L2Block block) implements Next {}

  private final SequencerRules rules;
  private BlockRef head;
  private Instant timestamp;
  private Next next = new Unplanned();
  private boolean hasMoved;
  private boolean isFull;
  private Duration trialTimePerLeg = Duration.ZERO;

  /** The xTs that the next block must hold, as far as their legs are known. */
  private final List<TopXt> draft = new ArrayList<>();

  /** The number of the block that goes without the mempool, because its sibling was rejected. */
  private BlockNumber plain = new BlockNumber(0);

  /** Whether the last block went without the mempool, because that took too long. */
  private boolean wasCutShort;

  BlockProduction(SequencerRules rules, BlockRef head, Instant timestamp) {
    this.rules = rules;
    this.head = head;
    this.timestamp = timestamp;
  }

  /** The execution client's head. */
  BlockRef head() {
    return head;
  }

  Instant timestamp() {
    return timestamp;
  }

  /** The client has another head, and the next block another parent. */
  void moveTo(BlockRef newHead, Instant newTimestamp) {
    head = newHead;
    timestamp = newTimestamp;
    next = new Unplanned();
    hasMoved = true;
    isFull = false;
    draft.clear();
  }

  /** Whether the next block has another parent since this was asked last. */
  boolean takeMove() {
    var moved = hasMoved;
    hasMoved = false;
    return moved;
  }

  void plan(BlockAttributes attributes) {
    if (next instanceof Unplanned && attributes.parent().equals(head))
      next = new Planned(attributes);
  }

  /** Whether this is the next block, and it was not due before. */
  boolean awaits(BlockAttributes attributes) {
    return attributes.parent().equals(head)
        && (next instanceof Unplanned || next instanceof Planned);
  }

  /** The next block is due. */
  void start(BlockAttributes attributes, SortedSet<Bytes> withheld, Instant now) {
    plan(attributes);
    if (!(next instanceof Planned(var planned))) return;
    var pool = isPlain(planned.number()) ? new Pool.Empty() : new Pool.Mempool(withheld);
    next = new Due(new Build(planned, draft, pool), now);
  }

  /** Adds a committed bundle behind the draft. */
  void commit(List<TopXt> bundle) {
    draft.addAll(bundle);
  }

  void noteTrial(Build trial, Duration took) {
    trialTimePerLeg = took.dividedBy(trial.top().size());
  }

  /** The client works on one order at a time, so a trial should end before the block is due. */
  boolean hasTimeFor(Build trial, Instant now) {
    return isDueAfter(now.plus(LONGEST_GUESS))
        || isDueAfter(now.plus(trialTimePerLeg.multipliedBy(trial.top().size())));
  }

  /** The draft leaves no room for the running bundle, which waits for the next block. */
  void noteFull() {
    isFull = true;
  }

  boolean drafts(XtId xt) {
    return draft.stream().anyMatch(entry -> entry.leg().xt().equals(xt));
  }

  /** Whether the block of this number goes without the mempool. */
  boolean isPlain(BlockNumber number) {
    return number.equals(plain);
  }

  void makePlain(BlockNumber number) {
    plain = number;
  }

  /** Whether the time of the block with this number has come. */
  boolean isDue(BlockNumber number) {
    return number.compareTo(head.number()) <= 0
        || (number.equals(head.number().next())
            && (next instanceof Due || next instanceof Executed));
  }

  /** Whether the next block is planned and due after {@code time}. */
  boolean isDueAfter(Instant time) {
    return next instanceof Planned(var attributes) && attributes.timestamp().isAfter(time);
  }

  /** The block to vote on: the next one with the bundle behind the draft, unless it is due. */
  Optional<Build> candidateWith(List<TopXt> bundle) {
    if (!(next instanceof Planned(var attributes)) || isFull) return Optional.empty();
    var top = new ArrayList<>(draft);
    top.addAll(bundle);
    return Optional.of(new Build(attributes, top, new Pool.Empty()));
  }

  /** What the client must do for a block that is due. */
  Optional<ClientOrder> order(boolean mayAdopt) {
    return switch (next) {
      case Due due -> Optional.of(due.build());
      case Executed executed when mayAdopt -> Optional.of(new Adopt(executed.block()));
      case Unplanned _, Planned _, Executed _ -> Optional.empty();
    };
  }

  /** When the block that is being built goes without the mempool. */
  Optional<Instant> wakeAt() {
    return next instanceof Due(var build, var since)
            && build.pool() instanceof Pool.Mempool
            && !wasCutShort
        ? Optional.of(since.plus(POOL_PATIENCE))
        : Optional.empty();
  }

  /** Does without the mempool if it has taken too long. */
  void expire(Instant now) {
    if (wakeAt().filter(limit -> !now.isBefore(limit)).isEmpty()) return;
    dropPool();
    wasCutShort = true;
  }

  /** Whether {@code order} is the one for the block that is due. */
  boolean isBuilding(Build order) {
    return next instanceof Due due && due.build().equals(order);
  }

  /** The block that is due was built and executed. */
  void build(Built built) {
    if (!(next instanceof Due(var build, _))) return;
    if (build.pool() instanceof Pool.Mempool) wasCutShort = false;
    if (built.results().stream().allMatch(Succeeded.class::isInstance))
      next = new Executed(rules.block(built.block(), build.top()));
    else dropPool();
  }

  /**
   * Builds the due block without the mempool. If it must hold xTs that is their candidate block,
   * which is adopted as it is once the draft no longer promises them.
   */
  void dropPool() {
    if (!(next instanceof Due(var build, var since))) return;
    draft.clear();
    next = new Due(new Build(build.attributes(), List.of(), new Pool.Empty()), since);
  }
}
