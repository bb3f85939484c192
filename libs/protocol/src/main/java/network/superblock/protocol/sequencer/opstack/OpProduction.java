package network.superblock.protocol.sequencer.opstack;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.protocol.sequencer.api.OpRules;
import network.superblock.protocol.sequencer.api.PayloadAnswer;
import network.superblock.protocol.sequencer.api.SequencerRules;
import network.superblock.protocol.sequencer.client.ClientAnswer;
import network.superblock.protocol.sequencer.client.ClientAnswer.Built;
import network.superblock.protocol.sequencer.client.ClientAnswer.Unrepeatable;
import network.superblock.protocol.sequencer.client.ClientCommand;
import network.superblock.protocol.sequencer.client.ClientCommand.Build;
import network.superblock.protocol.sequencer.client.ClientCommand.Pool;
import network.superblock.protocol.sequencer.client.ClientCommand.Repeat;

/** Carries out the plan for an OP rollup's next block, and finds the answer to getPayload. */
final class OpProduction {

  /** op-node waits this long for a pool part. */
  static final Duration POOL_PATIENCE = Duration.ofMillis(500);

  /** op-node waits this long for a block that puts xTs back, and as long again for an empty one. */
  private static final Duration PUT_BACK_PATIENCE = Duration.ofSeconds(2);

  private final SequencerRules rules;
  private final OwedXts owed;
  private BlockPlan plan = new BlockPlan.ClientsOwn();
  private Instant plannedAt = Instant.MIN;

  /** The pool part leaves these out. They are fixed with the plan, so that a build can end. */
  private SortedSet<Bytes> withheld = new TreeSet<>();

  private Optional<L2Block> built = Optional.empty();
  private boolean hasFailed;

  /** The xTs could not be put back in time, so this block stays empty and the next one tries. */
  private boolean isPutBackLate;

  OpProduction(SequencerRules rules, OwedXts owed) {
    this.rules = rules;
    this.owed = owed;
  }

  /** Forgets the work for the old head. */
  void reset() {
    plan = new BlockPlan.ClientsOwn();
    built = Optional.empty();
    isPutBackLate = false;
  }

  /**
   * Goes on with the plan, or starts on another one.
   *
   * @param askedAt when op-node's open getPayload came
   */
  void follow(BlockPlan wanted, SortedSet<Bytes> legs, Optional<Instant> askedAt, Instant now) {
    if (plan instanceof BlockPlan.PutBack
        && built.isEmpty()
        && askedAt.filter(at -> !now.isBefore(deadline(at))).isPresent()) {
      isPutBackLate = true;
    }
    var next =
        isPutBackLate && wanted instanceof BlockPlan.PutBack(var command)
            ? new BlockPlan.Empty(command.attributes())
            : wanted;
    if (next.equals(plan)) {
      return;
    }
    plan = next;
    plannedAt = now;
    withheld = legs;
    built = Optional.empty();
    hasFailed = false;
    if (plan instanceof BlockPlan.InDoubt(_, var doubt)) {
      doubt.restart();
    }
  }

  boolean hasBuilt() {
    return built.isPresent();
  }

  /** Returns the command with which the block puts xTs back, if it does. */
  Optional<Repeat> repeat() {
    return plan instanceof BlockPlan.PutBack(var command) ? Optional.of(command) : Optional.empty();
  }

  /** Returns the client's next command. A pool part is taken only once the block {@code isDue}. */
  Optional<ClientCommand> command(boolean isDue) {
    if (built.isPresent() || hasFailed) {
      return Optional.empty();
    }
    return switch (plan) {
      case BlockPlan.WithDraft block when isDue -> Optional.of(build(block));
      case BlockPlan.InDoubt(var block, var doubt) when isDue -> doubt.command(build(block));
      case BlockPlan.PutBack(var command) -> Optional.of(command);
      case BlockPlan.Empty(var attributes) ->
          Optional.of(new Build(attributes, List.of(), new Pool.Empty()));
      case BlockPlan.WithDraft _,
          BlockPlan.InDoubt _,
          BlockPlan.ClientsOwn _,
          BlockPlan.Unknown _,
          BlockPlan.Candidate _ ->
          Optional.empty();
    };
  }

  private Build build(BlockPlan.WithDraft block) {
    return new Build(block.attributes(), block.draft(), new Pool.Mempool(withheld));
  }

  /** Takes the answer to {@link #command}, and returns whether it was one that leads on. */
  boolean answered(ClientAnswer answer) {
    if (answer instanceof ClientAnswer.TooSlow) {
      hasFailed = true;
      return true;
    }
    switch (plan) {
      case BlockPlan.WithDraft block
          when answer instanceof Built a
              && a.results().stream().allMatch(SimulationResult.Succeeded.class::isInstance) ->
          built = Optional.of(rules.block(a.block(), block.draft()));
      case BlockPlan.InDoubt(var block, var doubt) -> {
        hasFailed = !doubt.answered(build(block), answer);
        built = doubt.block();
        return !hasFailed;
      }
      case BlockPlan.PutBack(var command) when answer instanceof Built a ->
          built = Optional.of(rules.blockWith(a.block(), command.xts()));
      case BlockPlan.PutBack(var command)
          when answer instanceof Unrepeatable a && command.xts().contains(a.xt()) -> {
        owed.fail(a);
        return true;
      }
      case BlockPlan.Empty _ when answer instanceof Built a ->
          built = Optional.of(rules.blockWith(a.block(), List.of()));
      case BlockPlan.WithDraft _ -> hasFailed = true;
      // These have nothing to fall back on, so the client gets the command again.
      case BlockPlan.PutBack _,
          BlockPlan.Empty _,
          BlockPlan.ClientsOwn _,
          BlockPlan.Unknown _,
          BlockPlan.Candidate _ -> {}
    }
    return built.isPresent();
  }

  /** Returns the answer to a getPayload that came at {@code askedAt}; empty if it must wait. */
  Optional<PayloadAnswer> answer(SortedSet<Bytes> legs, Instant askedAt, Instant now) {
    if (built.isPresent()) {
      return built.map(PayloadAnswer.Block::new);
    }
    PayloadAnswer own = new PayloadAnswer.ClientsOwn(legs);
    PayloadAnswer none = new PayloadAnswer.UnknownPayload();
    var isOver = hasFailed || !now.isBefore(deadline(askedAt));
    return switch (plan) {
      case BlockPlan.ClientsOwn _ -> Optional.of(own);
      case BlockPlan.Candidate(var block) -> Optional.of(new PayloadAnswer.Block(block));
      case BlockPlan _ when !isOver -> Optional.empty();
      case BlockPlan.WithDraft block -> Optional.of(blockOr(block.candidate(), none));
      case BlockPlan.InDoubt(var block, var doubt) ->
          Optional.of(
              blockOr(
                  doubt.bestSoFar().or(block::candidate), block.draft().isEmpty() ? own : none));
      case BlockPlan.Unknown _ -> Optional.of(owed.all().isEmpty() ? own : none);
      case BlockPlan.PutBack _, BlockPlan.Empty _ -> Optional.of(none);
    };
  }

  private static PayloadAnswer blockOr(Optional<L2Block> block, PayloadAnswer otherwise) {
    return block.<PayloadAnswer>map(PayloadAnswer.Block::new).orElse(otherwise);
  }

  /** Returns when a getPayload that came at {@code askedAt} stops waiting for the plan. */
  Instant deadline(Instant askedAt) {
    var start = Collections.max(List.of(askedAt, plannedAt));
    return switch (plan) {
      case BlockPlan.PutBack _ -> askedAt.plus(PUT_BACK_PATIENCE);
      case BlockPlan.Empty _ -> start.plus(PUT_BACK_PATIENCE);
      case BlockPlan.WithDraft _,
          BlockPlan.InDoubt _,
          BlockPlan.Unknown _,
          BlockPlan.ClientsOwn _,
          BlockPlan.Candidate _ -> {
        // A decision at the end of a hold must not make the block later than max-block-delay.
        var end = start.plus(POOL_PATIENCE);
        yield rules
            .op()
            .flatMap(OpRules::maxBlockDelay)
            .map(delay -> askedAt.plus(Collections.max(List.of(delay, POOL_PATIENCE))))
            .filter(end::isAfter)
            .orElse(end);
      }
    };
  }
}
