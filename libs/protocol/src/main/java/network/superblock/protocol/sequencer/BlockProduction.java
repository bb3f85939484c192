package network.superblock.protocol.sequencer;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.scp.SimulationResult.Succeeded;
import network.superblock.protocol.sequencer.ClientAnswer.Built;
import network.superblock.protocol.sequencer.ClientOrder.Adopt;
import network.superblock.protocol.sequencer.ClientOrder.Build;
import network.superblock.protocol.sequencer.ClientOrder.Pool;

/** Makes the rollup's next block, from its attributes to its adoption. See docs/protocol.md, Q6. */
final class BlockProduction {

  /**
   * A due block waits this long for its pool part. If that fails, the next block waits without a
   * limit, or a slow client would never take anything from its mempool.
   */
  private static final Duration POOL_PATIENCE = Duration.ofMillis(500);

  /**
   * A slow trial must not block all later ones: with no draft and this much time left, one runs.
   */
  private static final Duration LONGEST_GUESS = Duration.ofMillis(300);

  /** The next block. */
  private sealed interface Next {}

  /** Its attributes are not known yet. */
  private record Unplanned() implements Next {}

  /** Trials may run on it. */
  private record Planned(BlockAttributes attributes) implements Next {}

  /** The client builds it. No trial runs any more, so the draft is final. */
  private record Building(Build build, Instant since) implements Next {}

  /** The client has built it, and adopts it once it is due. */
  private record Executed(L2Block block) implements Next {}

  private final SequencerRules rules;
  private BlockRef head;
  private Instant timestamp;
  private Next next = new Unplanned();
  private Optional<Instant> dueSince = Optional.empty();
  private Duration buildTime = Duration.ZERO;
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

  BlockRef head() {
    return head;
  }

  Instant timestamp() {
    return timestamp;
  }

  /**
   * Returns the planned block's timestamp. Without a plan no trial runs, and the head's is given.
   */
  Instant earliestTimestamp() {
    return next instanceof Planned(var attributes) ? attributes.timestamp() : timestamp;
  }

  /** Moves to the client's new head, and discards the planned block and the draft. */
  void moveTo(BlockRef newHead, Instant newTimestamp) {
    head = newHead;
    timestamp = newTimestamp;
    next = new Unplanned();
    dueSince = Optional.empty();
    hasMoved = true;
    isFull = false;
    draft.clear();
  }

  /** Returns whether the head has moved since the last call, and resets that flag. */
  boolean takeMove() {
    var moved = hasMoved;
    hasMoved = false;
    return moved;
  }

  void plan(BlockAttributes attributes) {
    if (next instanceof Unplanned && attributes.parent().equals(head)) {
      next = new Planned(attributes);
    }
  }

  /** Says whether these attributes are for the next block, and it is not marked as due yet. */
  boolean awaits(BlockAttributes attributes) {
    return attributes.parent().equals(head) && dueSince.isEmpty();
  }

  /** Marks the next block as due, and starts building it. */
  void start(BlockAttributes attributes, SortedSet<Bytes> withheld, Instant now) {
    plan(attributes);
    dueSince = Optional.of(now);
    startBuilding(withheld, now);
  }

  /** Whether it is time to build the planned block, so that it is ready when it is due. */
  boolean mayBuildAhead(Instant now) {
    return buildAt().filter(at -> !now.isBefore(at)).isPresent();
  }

  /** Building starts early by twice the last build time, but not while votes may still be cast. */
  private Optional<Instant> buildAt() {
    if (!rules.buildsAhead()
        || !buildTime.isPositive()
        || !(next instanceof Planned(var attributes))) {
      return Optional.empty();
    }
    var lead = Collections.min(List.of(buildTime.multipliedBy(2), SequencerRules.VOTE_MARGIN));
    return Optional.of(attributes.timestamp().minus(lead));
  }

  /** Fixes the block's content. The caller must have no open vote, unless the block is due. */
  void startBuilding(SortedSet<Bytes> withheld, Instant now) {
    if (!(next instanceof Planned(var planned))) {
      return;
    }
    next = new Building(new Build(planned, draft, new Pool.Mempool(withheld)), now);
    if (isPlain(planned.number())) {
      dropPool();
    }
  }

  /** Adds a committed bundle behind the draft. */
  void commit(List<TopXt> bundle) {
    draft.addAll(bundle);
  }

  void noteTrial(Build trial, Duration took) {
    trialTimePerLeg = took.dividedBy(trial.top().size());
  }

  /** The client works on one order at a time, so a trial should end before the block begins. */
  boolean hasTimeFor(Build trial, Instant now) {
    var end = now.plus(trialTimePerLeg.multipliedBy(trial.top().size()));
    return (isDueAfter(end) && !mayBuildAhead(end))
        || (draft.isEmpty() && isDueAfter(now.plus(LONGEST_GUESS)));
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
        || (number.equals(head.number().next()) && dueSince.isPresent());
  }

  /** Whether the next block is planned and due after {@code time}. */
  boolean isDueAfter(Instant time) {
    return next instanceof Planned(var attributes) && attributes.timestamp().isAfter(time);
  }

  /** Returns the trial for a bundle: the next block with the bundle behind the draft. */
  Optional<Build> candidateWith(List<TopXt> bundle) {
    if (!(next instanceof Planned(var attributes)) || isFull) {
      return Optional.empty();
    }
    var top = new ArrayList<>(draft);
    top.addAll(bundle);
    return Optional.of(new Build(attributes, top, new Pool.Empty()));
  }

  /** Returns the client's next order for this block. */
  Optional<ClientOrder> order(boolean mayAdopt) {
    return switch (next) {
      case Building building -> Optional.of(building.build());
      case Executed executed when mayAdopt && dueSince.isPresent() ->
          Optional.of(new Adopt(executed.block()));
      case Unplanned _, Planned _, Executed _ -> Optional.empty();
    };
  }

  Stream<Instant> alarms() {
    return Stream.concat(buildAt().stream(), poolDeadline().stream());
  }

  private Optional<Instant> poolDeadline() {
    return next instanceof Building(var build, _)
            && build.pool() instanceof Pool.Mempool
            && !wasCutShort
        ? dueSince.map(since -> since.plus(POOL_PATIENCE))
        : Optional.empty();
  }

  /** Does without the mempool if it has taken too long. */
  void expire(Instant now) {
    if (poolDeadline().filter(limit -> !now.isBefore(limit)).isEmpty()) {
      return;
    }
    dropPool();
    wasCutShort = true;
  }

  /** Whether {@code order} builds the next block, as opposed to a trial. */
  boolean isBuilding(Build order) {
    return next instanceof Building building && building.build().equals(order);
  }

  /** The client has built and executed the next block. */
  void build(Built built, Instant now) {
    if (!(next instanceof Building(var build, var since))) {
      return;
    }
    buildTime = Duration.between(since, now);
    if (build.pool() instanceof Pool.Mempool) {
      wasCutShort = false;
    }
    if (built.results().stream().allMatch(Succeeded.class::isInstance)) {
      next = new Executed(rules.block(built.block(), build.top()));
    } else {
      dropPool();
    }
  }

  /**
   * Builds the block without the mempool. It also clears the draft, so that the sequencer adopts
   * the candidate block of any xTs that it owes.
   */
  void dropPool() {
    if (!(next instanceof Building(var build, var since))) {
      return;
    }
    draft.clear();
    next = new Building(new Build(build.attributes(), List.of(), new Pool.Empty()), since);
  }
}
