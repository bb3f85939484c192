package network.superblock.sequencer.domain.standalone;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.sequencer.domain.api.SequencerRules;
import network.superblock.sequencer.domain.chain.NextBlock;
import network.superblock.sequencer.domain.client.ClientAnswer.Built;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.ClientCommand.Adopt;
import network.superblock.sequencer.domain.client.ClientCommand.Build;
import network.superblock.sequencer.domain.client.ClientCommand.Pool;
import network.superblock.sequencer.domain.voting.VotingTime;

/**
 * Makes the next block of a rollup on our own clock, from its attributes to its adoption. See
 * docs/spec/sequencer.md, Q6.
 */
final class BlockProduction {

  /**
   * A due block waits this long for its pool part. If that fails, the next block waits without a
   * limit, or a slow client would never take anything from its mempool.
   */
  private static final Duration POOL_PATIENCE = Duration.ofMillis(500);

  private sealed interface Stage {}

  /** Trials may still add to the draft. */
  private record NotStarted() implements Stage {}

  /** The client builds the block. No trial runs any more, so the draft is final. */
  private record Building(Build build, Instant since) implements Stage {}

  /** The client has built the block, and adopts it once it is due. */
  private record Executed(L2Block block) implements Stage {}

  private final SequencerRules rules;
  private final NextBlock next;
  private Stage stage = new NotStarted();

  /** Whether the last block went without the mempool, because that took too long. */
  private boolean wasCutShort;

  BlockProduction(SequencerRules rules, NextBlock next) {
    this.rules = rules;
    this.next = next;
  }

  /** Moves to the client's new head, and discards the block that was being made. */
  void moveTo(BlockRef head, Instant timestamp) {
    next.moveTo(head, timestamp);
    stage = new NotStarted();
  }

  /** Whether it is time to build the planned block, so that it is ready when it is due. */
  boolean mayBuildAhead(Instant now) {
    return next.buildAt().filter(at -> !now.isBefore(at)).isPresent();
  }

  /** Fixes the block's content. The caller must have no open vote, unless the block is due. */
  void startBuilding(SortedSet<Bytes> withheld, Instant now) {
    var planned = next.open();
    if (planned.isEmpty()) {
      return;
    }
    next.close();
    stage = new Building(new Build(planned.get(), next.draft(), new Pool.Mempool(withheld)), now);
  }

  /** Whether the time of the block with this number has come. */
  boolean isDue(BlockNumber number) {
    var head = next.head().number();
    return number.compareTo(head) <= 0
        || (number.equals(head.next()) && next.dueSince().isPresent());
  }

  /** Returns the client's next command for this block. */
  Optional<ClientCommand> command(boolean mayAdopt) {
    return switch (stage) {
      case Building building -> Optional.of(building.build());
      case Executed executed when mayAdopt && next.dueSince().isPresent() ->
          Optional.of(new Adopt(executed.block()));
      case NotStarted _, Executed _ -> Optional.empty();
    };
  }

  Stream<Instant> alarms() {
    return Stream.concat(next.buildAt().stream(), poolDeadline().stream());
  }

  private Optional<Instant> poolDeadline() {
    return stage instanceof Building(var build, _)
            && build.pool() instanceof Pool.Mempool
            && !wasCutShort
        ? next.dueSince().map(since -> since.plus(POOL_PATIENCE))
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

  /** Whether {@code command} builds the next block, as opposed to a trial. */
  boolean isBuilding(Build command) {
    return stage instanceof Building building && building.build().equals(command);
  }

  /**
   * Takes the next block as the client has built it, or drops the pool part if a leg has failed.
   */
  void build(Built built, Instant now) {
    if (!(stage instanceof Building(var build, var since))) {
      return;
    }
    if (rules.buildsAhead()) {
      // Building starts early by twice the last build time, but not while votes may still be cast.
      var twice = Duration.between(since, now).multipliedBy(2);
      next.noteHeadStart(Collections.min(List.of(twice, VotingTime.MARGIN)));
    }
    if (build.pool() instanceof Pool.Mempool) {
      wasCutShort = false;
    }
    if (built.results().stream().allMatch(SimulationResult.Succeeded.class::isInstance)) {
      stage = new Executed(rules.block(built.block(), build.top()));
    } else {
      dropPool();
    }
  }

  /**
   * Builds the block without the mempool. It also clears the draft, so that the sequencer adopts
   * the candidate block of any xTs that it owes.
   */
  void dropPool() {
    if (!(stage instanceof Building(var build, var since))) {
      return;
    }
    next.clearDraft();
    stage = new Building(new Build(build.attributes(), List.of(), new Pool.Empty()), since);
  }
}
