package network.superblock.sequencer.domain.opstack;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.sequencer.domain.api.OpRules;
import network.superblock.sequencer.domain.api.PayloadAnswer;
import network.superblock.sequencer.domain.api.SequencerRules;
import network.superblock.sequencer.domain.client.ClientAnswer;
import network.superblock.sequencer.domain.client.ClientAnswer.Built;
import network.superblock.sequencer.domain.client.ClientAnswer.Unrepeatable;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.ClientCommand.Build;
import network.superblock.sequencer.domain.client.ClientCommand.Pool;
import network.superblock.sequencer.domain.client.ClientCommand.Repeat;

/**
 * Carries out the plan for an OP rollup's next block, and finds the answer to getPayload.
 * Invariant: the fallback is ready before the client starts on the plan, so no slow build can delay
 * it.
 */
final class OpProduction {

  /** op-node waits this long for a pool part. */
  static final Duration POOL_PATIENCE = Duration.ofMillis(500);

  /** It waits this long for a block that puts xTs back, or that users have waited for already. */
  private static final Duration LONG_PATIENCE = Duration.ofSeconds(2);

  private final SequencerRules rules;
  private final OwedXts owed;

  private BlockPlan plan = new BlockPlan.ClientsOwn();
  private BlockPlan.Fallback fallback = new BlockPlan.ClientsOwn();
  private Instant plannedAt = Instant.MIN;

  /** The pool part leaves these out. They are fixed with the plan, so that a build can end. */
  private SortedSet<Bytes> withheld = new TreeSet<>();

  private Optional<L2Block> built = Optional.empty();
  private boolean hasFailed;

  /** The client's last answer for a fallback of only the deposits. */
  private Optional<ClientAnswer> deposits = Optional.empty();

  /** The block before the one with this number has gone without its pool part. */
  private BlockNumber forUsers = new BlockNumber(0);

  OpProduction(SequencerRules rules, OwedXts owed) {
    this.rules = rules;
    this.owed = owed;
  }

  /** Forgets the work for the old head. */
  void reset() {
    follow(new BlockPlan.ClientsOwn(), new BlockPlan.ClientsOwn(), withheld, plannedAt);
  }

  /** Goes on with the plan, or starts on another one. */
  void follow(BlockPlan wanted, BlockPlan.Fallback otherwise, SortedSet<Bytes> legs, Instant now) {
    var safe = wanted instanceof BlockPlan.Fallback itself ? itself : otherwise;
    if (!safe.equals(fallback)) {
      fallback = safe;
      deposits = Optional.empty();
    }
    if (wanted.equals(plan)) {
      return;
    }
    plan = wanted;
    plannedAt = now;
    withheld = legs;
    built = Optional.empty();
    hasFailed = false;
    if (plan instanceof BlockPlan.InDoubt(_, var doubt)) {
      doubt.restart();
    }
  }

  /** Says whether this block takes no xT, so that users are not shut out twice in a row. */
  boolean isForUsers(BlockNumber block) {
    return block.equals(forUsers);
  }

  /** Returns the command with which the built block puts xTs back, if it does. */
  Optional<Repeat> repeat() {
    return plan instanceof BlockPlan.PutBack(var command)
        ? built.map(_ -> command)
        : Optional.empty();
  }

  /** Returns the client's next command. A pool part is taken only once the block {@code isDue}. */
  Optional<ClientCommand> command(boolean isDue) {
    if (built.isPresent()) {
      return Optional.empty();
    }
    if (fallback instanceof BlockPlan.Empty(var attributes)
        && !(deposits.orElse(null) instanceof Built)) {
      return Optional.of(new Build(attributes, List.of(), new Pool.Empty()));
    }
    return switch (plan) {
      case BlockPlan _ when hasFailed -> Optional.empty();
      case BlockPlan.WithDraft block when isDue -> Optional.of(build(block));
      case BlockPlan.InDoubt(var block, var doubt) when isDue -> doubt.command(build(block));
      case BlockPlan.PutBack(var command) -> Optional.of(command);
      case BlockPlan.WithDraft _, BlockPlan.InDoubt _, BlockPlan.Unknown _, BlockPlan.Fallback _ ->
          Optional.empty();
    };
  }

  private Build build(BlockPlan.WithDraft block) {
    return new Build(block.attributes(), block.draft(), new Pool.Mempool(withheld, isLastChance()));
  }

  /** Says whether the fallback would shut users out of the second block in a row. */
  private boolean isLastChance() {
    return fallback instanceof BlockPlan.Empty(var attributes) && isForUsers(attributes.number());
  }

  /** Takes the answer to {@link #command}, and returns whether it was one that leads on. */
  boolean answered(ClientCommand command, ClientAnswer answer) {
    if (command instanceof Build(_, _, Pool.Empty _)) {
      deposits = Optional.of(answer);
      return answer instanceof Built;
    }
    if (answer instanceof ClientAnswer.TooSlow) {
      hasFailed = true;
      return true;
    }
    switch (plan) {
      case BlockPlan.WithDraft block
          when answer instanceof Built a
              && a.results().stream().allMatch(SimulationResult.Succeeded.class::isInstance) ->
          built = Optional.of(rules.block(a.block(), block.draft()));
      case BlockPlan.WithDraft _ -> hasFailed = true;
      case BlockPlan.InDoubt(var block, var doubt) -> {
        hasFailed = !doubt.answered(build(block), isLastChance(), answer);
        built = doubt.block();
        return !hasFailed;
      }
      case BlockPlan.PutBack(var repeat) when answer instanceof Built a ->
          built = Optional.of(rules.blockWith(a.block(), repeat.xts()));
      case BlockPlan.PutBack(var repeat)
          when answer instanceof Unrepeatable a && repeat.xts().contains(a.xt()) -> {
        owed.fail(a);
        return true;
      }
      // The client gets the command again, because the next height may be too late for a leg.
      case BlockPlan.PutBack _, BlockPlan.Unknown _, BlockPlan.Fallback _ -> {}
    }
    return built.isPresent();
  }

  /**
   * Returns the answer to a getPayload that came at {@code askedAt}; empty if it must wait. op-node
   * gets an error only from a client that fails to build even the deposits.
   */
  Optional<PayloadAnswer> answer(Instant askedAt, Instant now) {
    var isLate = !now.isBefore(deadline(askedAt));
    if (built.isEmpty() && !hasFailed && !isLate && !plan.equals(fallback)) {
      return Optional.empty();
    }
    if (plan instanceof BlockPlan.InDoubt(_, var doubt) && doubt.bestSoFar().isPresent()) {
      return doubt
          .bestSoFar()
          .map(it -> doubt.hasEmptied() ? withoutPool(it) : new PayloadAnswer.Block(it));
    }
    if (built.isPresent()) {
      return built.map(PayloadAnswer.Block::new);
    }
    return switch (fallback) {
      case BlockPlan.ClientsOwn _ -> Optional.of(new PayloadAnswer.ClientsOwn());
      case BlockPlan.Candidate(var block) -> Optional.of(withoutPool(block));
      case BlockPlan.Empty _ when deposits.orElse(null) instanceof Built a ->
          Optional.of(withoutPool(rules.blockWith(a.block(), List.of())));
      case BlockPlan.Empty _ ->
          deposits.filter(_ -> isLate).map(_ -> new PayloadAnswer.UnknownPayload());
    };
  }

  private PayloadAnswer withoutPool(L2Block block) {
    forUsers = block.number().next();
    return new PayloadAnswer.Block(block);
  }

  /** Returns when a getPayload that came at {@code askedAt} stops waiting for the plan. */
  Instant deadline(Instant askedAt) {
    var start = Collections.max(List.of(askedAt, plannedAt));
    if (plan instanceof BlockPlan.PutBack
        || (isLastChance() && !(plan instanceof BlockPlan.Unknown))) {
      return askedAt.plus(LONG_PATIENCE);
    }
    // A decision at the end of a hold must not make the block later than max-block-delay.
    var end = start.plus(POOL_PATIENCE);
    return rules
        .op()
        .flatMap(OpRules::maxBlockDelay)
        .map(delay -> askedAt.plus(Collections.max(List.of(delay, POOL_PATIENCE))))
        .filter(end::isAfter)
        .orElse(end);
  }
}
