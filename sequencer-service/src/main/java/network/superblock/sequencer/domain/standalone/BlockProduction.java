package network.superblock.sequencer.domain.standalone;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.sequencer.domain.api.SequencerEffect;
import network.superblock.sequencer.domain.api.SequencerRules;
import network.superblock.sequencer.domain.chain.NextBlock;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.ClientCommand.Adopt;
import network.superblock.sequencer.domain.client.ClientCommand.Build;
import network.superblock.sequencer.domain.client.ClientCommand.Pool;
import network.superblock.sequencer.domain.client.CommandResponse.Built;
import network.superblock.sequencer.domain.voting.VotingTime;

/**
 * Produces a standalone rollup's next block, from its attributes until it becomes the head. See
 * docs/spec/sequencer.md, Q6.
 */
final class BlockProduction {

  private sealed interface Stage {}

  /** The block is not being built yet, so bundles may still be added to the draft. */
  private record NotStarted() implements Stage {}

  /** The client is building the block, so the draft is final. */
  private record Building(Build build, Instant since) implements Stage {}

  /** The execution client has built the block, which becomes the head at its scheduled time. */
  private record Executed(L2Block block) implements Stage {}

  private final SequencerRules rules;
  private final NextBlock next;
  private final Consumer<SequencerEffect> effects;
  private Stage stage = new NotStarted();

  /**
   * Whether the last block was built without mempool transactions because of a timeout. The next
   * block then has no timeout, so that even a slow execution client includes them.
   */
  private boolean hadMempoolTimeout;

  BlockProduction(SequencerRules rules, NextBlock next, Consumer<SequencerEffect> effects) {
    this.effects = effects;
    this.rules = rules;
    this.next = next;
  }

  /** Moves to the client's new head, and discards the block that was being made. */
  void moveTo(BlockRef head, Instant timestamp) {
    next.moveTo(head, timestamp);
    stage = new NotStarted();
  }

  /** Returns whether to start building the next block now, so that it is ready when due. */
  boolean mayBuildAhead(Instant now) {
    return next.buildAt().filter(at -> !now.isBefore(at)).isPresent();
  }

  /**
   * Starts building the next block, which closes it to further bundles. Before the block is due,
   * call this only if no vote is pending.
   */
  void startBuilding(SortedSet<Bytes> withheld, Instant now) {
    var planned = next.open();
    if (planned.isEmpty()) {
      return;
    }
    next.close();
    stage = new Building(new Build(planned.get(), next.draft(), new Pool.Mempool(withheld)), now);
  }

  /** Returns whether the block with this number is due. */
  boolean isDue(BlockNumber number) {
    var head = next.head().number();
    return number.compareTo(head) <= 0
        || (number.equals(head.next()) && next.dueSince().isPresent());
  }

  /** Returns the execution client command that builds the next block or makes it the head. */
  Optional<ClientCommand> command(boolean mayAdopt) {
    return switch (stage) {
      case Building building -> Optional.of(building.build());
      case Executed executed when mayAdopt && next.dueSince().isPresent() ->
          Optional.of(new Adopt(executed.block()));
      case NotStarted _, Executed _ -> Optional.empty();
    };
  }

  Stream<Instant> wakeTimes() {
    return Stream.concat(next.buildAt().stream(), poolDeadline().stream());
  }

  private Optional<Instant> poolDeadline() {
    return stage instanceof Building(var build, _)
            && build.pool() instanceof Pool.Mempool
            && !hadMempoolTimeout
        ? next.dueSince().map(since -> since.plus(Pool.TIMEOUT))
        : Optional.empty();
  }

  /** Drops the block's mempool section if building it has timed out. */
  void expire(Instant now) {
    if (poolDeadline().filter(limit -> !now.isBefore(limit)).isEmpty()) {
      return;
    }
    fallBack("its build timed out");
    hadMempoolTimeout = true;
  }

  /** Returns whether {@code command} is the next block's final build, not a trial for a vote. */
  boolean isBuilding(Build command) {
    return stage instanceof Building building && building.build().equals(command);
  }

  void build(Built built, Instant now) {
    if (!(stage instanceof Building(var build, var since))) {
      return;
    }
    if (rules.buildsAhead()) {
      // Start the next build early, by twice the time that this build took. Cap that lead so that
      // the build never starts while bundles can still be voted on.
      var twice = Duration.between(since, now).multipliedBy(2);
      next.noteHeadStart(Collections.min(List.of(twice, VotingTime.MARGIN)));
    }
    if (build.pool() instanceof Pool.Mempool) {
      hadMempoolTimeout = false;
    }
    if (built.results().stream().allMatch(SimulationResult.Succeeded.class::isInstance)) {
      stage = new Executed(rules.block(built.block(), build.top()));
    } else {
      fallBack("a committed xT failed in it");
    }
  }

  /**
   * Restarts the build as an empty block, with neither mempool transactions nor xTs. Any committed
   * xTs that this removes enter the chain through their candidate block instead.
   */
  void fallBack(String reason) {
    if (!(stage instanceof Building(var build, var since))) {
      return;
    }
    if (build.pool() instanceof Pool.Mempool) {
      effects.accept(new SequencerEffect.FellBack(build.attributes().number(), reason));
    }
    next.clearDraft();
    stage = new Building(new Build(build.attributes(), List.of(), new Pool.Empty()), since);
  }
}
