package network.superblock.sequencer.domain.opstack;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.sequencer.domain.api.PayloadResponse;
import network.superblock.sequencer.domain.api.SequencerEffect;
import network.superblock.sequencer.domain.api.SequencerRules;
import network.superblock.sequencer.domain.chain.NextBlock;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.ClientCommand.Build;
import network.superblock.sequencer.domain.client.ClientCommand.Pool;
import network.superblock.sequencer.domain.client.ClientCommand.Repeat;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.sequencer.domain.client.CommandResponse.Built;
import network.superblock.sequencer.domain.client.CommandResponse.Unrepeatable;

/**
 * Executes the plan for an OP rollup's next block, and chooses the getPayload response. Invariant:
 * the fallback block is built before the planned block, so that no slow build can delay it.
 */
final class OpProduction {

  private final SequencerRules rules;
  private final NextBlock next;
  private final OwedXts owed;
  private final Consumer<SequencerEffect> effects;

  private BlockPlan plan = new BlockPlan.ClientsOwn();
  private BlockPlan.Fallback fallback = new BlockPlan.ClientsOwn();
  private Instant plannedAt = Instant.MIN;

  /**
   * The transactions of undecided xTs, which the next block must not take from the mempool. The set
   * is updated only when the block is replanned, so that it never restarts a build by itself.
   */
  private SortedSet<Bytes> withheld = new TreeSet<>();

  private Optional<L2Block> built = Optional.empty();
  private boolean hasFailed;

  /** The client's last response to building the deposits-only fallback block. */
  private Optional<CommandResponse> deposits = Optional.empty();

  /**
   * The latest block that accepts no new xTs, because its parent had to omit mempool transactions.
   */
  private BlockNumber reservedForMempool = new BlockNumber(0);

  /** The latest block whose mempool section was too slow in its dry run, and was made low-gas. */
  private Optional<BlockNumber> cutDown = Optional.empty();

  OpProduction(
      SequencerRules rules, NextBlock next, OwedXts owed, Consumer<SequencerEffect> effects) {
    this.rules = rules;
    this.next = next;
    this.owed = owed;
    this.effects = effects;
  }

  /** Discards the block that was being built on the previous head. */
  void reset() {
    follow(new BlockPlan.ClientsOwn(), new BlockPlan.ClientsOwn(), withheld, plannedAt);
  }

  /**
   * Sets which block to build next, and which to use if that fails. A change restarts the build.
   */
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
  }

  /**
   * Returns whether this block accepts no new xTs because its parent had to omit mempool
   * transactions. This keeps xTs from starving the mempool.
   */
  boolean isReservedForMempool(BlockNumber block) {
    return block.equals(reservedForMempool);
  }

  /** Returns the next block's build command, if that block is built and re-executes xTs. */
  Optional<Repeat> repeat() {
    return plan instanceof BlockPlan.Restore(var command)
        ? built.map(_ -> command)
        : Optional.empty();
  }

  /**
   * Returns the execution client's next build command. Mempool transactions are added only once the
   * block is due.
   */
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
      case BlockPlan.Restore(var command) -> Optional.of(command);
      case BlockPlan.WithDraft _, BlockPlan.Unknown _, BlockPlan.Fallback _ -> Optional.empty();
    };
  }

  private Build build(BlockPlan.WithDraft block) {
    var timeout = isLastChance() ? Pool.LONG_TIMEOUT : Pool.TIMEOUT.plus(timeOfDraft());
    var isLowGas = isLastChance() || cutDown.equals(Optional.of(block.attributes().number()));
    return new Build(
        block.attributes(), block.draft(), new Pool.Mempool(withheld, timeout, isLowGas));
  }

  /**
   * Returns how long the draft's trial took, but so little that no wait exceeds the long timeout.
   */
  private Duration timeOfDraft() {
    var most = Pool.LONG_TIMEOUT.minus(Pool.TIMEOUT).dividedBy(2);
    return Collections.min(List.of(next.draftTime(), most));
  }

  /**
   * Returns whether falling back to a deposits-only block would make two blocks in a row without
   * mempool transactions.
   */
  private boolean isLastChance() {
    return fallback instanceof BlockPlan.Empty(var attributes)
        && isReservedForMempool(attributes.number());
  }

  /**
   * Handles the execution client's response to a build command. Returns false if the command made
   * no progress on the next block.
   */
  boolean onResponse(ClientCommand command, CommandResponse response) {
    if (command instanceof Build(_, _, Pool.Empty _)) {
      deposits = Optional.of(response);
      return response instanceof Built;
    }
    if (response instanceof CommandResponse.TooSlow) {
      hasFailed = !cutDown();
      return true;
    }
    switch (plan) {
      case BlockPlan.WithDraft block
          when response instanceof Built a
              && a.results().stream().allMatch(SimulationResult.Succeeded.class::isInstance) ->
          built = Optional.of(rules.block(a.block(), block.draft()));
      case BlockPlan.WithDraft _ -> hasFailed = true;
      case BlockPlan.Restore(var repeat) when response instanceof Built a ->
          built = Optional.of(rules.blockWith(a.block(), repeat.xts()));
      case BlockPlan.Restore(var repeat)
          when response instanceof Unrepeatable a && repeat.xts().contains(a.xt()) -> {
        owed.fail(a);
        return true;
      }
      // If a build that re-executes committed xTs fails, retry it instead of using the fallback
      // block: the xTs might no longer succeed in a later block.
      case BlockPlan.Restore _, BlockPlan.Unknown _, BlockPlan.Fallback _ -> {}
    }
    return built.isPresent();
  }

  /**
   * Gives a block a second build with a low-gas mempool section, because a busy machine can make
   * any dry run slow. Returns false if this block has had one. Also returns false for a block with
   * committed xTs whose parent has had one: a transaction that is really slow must lead to a
   * fallback, so that the next block mines it.
   */
  private boolean cutDown() {
    var block = next.head().number().next();
    var mayRetry =
        isRebuildWithoutXts()
            || (plan instanceof BlockPlan.WithDraft
                && fallback instanceof BlockPlan.Candidate
                && cutDown.filter(last -> last.next().equals(block)).isEmpty());
    if (!mayRetry || cutDown.equals(Optional.of(block))) {
      return false;
    }
    cutDown = Optional.of(block);
    effects.accept(new SequencerEffect.CutDown(block));
    return true;
  }

  /**
   * Returns whether the block has no xTs, and is built only because the client's own is unusable.
   * Anyone can cause that, so it must not lead to a block without mempool transactions.
   */
  private boolean isRebuildWithoutXts() {
    return plan instanceof BlockPlan.WithDraft && fallback instanceof BlockPlan.Empty;
  }

  /**
   * Returns the response to a getPayload received at {@code requestedAt}; empty if it must wait.
   * This method returns an error only if the execution client cannot even build a deposits-only
   * block. op-node can also get errors from {@code OpNodeSequencer}, e.g. on timeout or shutdown.
   */
  Optional<PayloadResponse> response(Instant requestedAt, Instant now) {
    var isLate = !now.isBefore(deadline(requestedAt));
    if (built.isEmpty() && !hasFailed && !isLate && !plan.equals(fallback)) {
      return Optional.empty();
    }
    if (built.isPresent()) {
      return built.map(PayloadResponse.Block::new);
    }
    return switch (fallback) {
      case BlockPlan.ClientsOwn _ -> Optional.of(new PayloadResponse.ClientsOwn());
      case BlockPlan.Candidate(var block) -> Optional.of(withoutPool(block));
      case BlockPlan.Empty _ when deposits.orElse(null) instanceof Built a ->
          Optional.of(withoutPool(rules.blockWith(a.block(), List.of())));
      case BlockPlan.Empty _ ->
          deposits.filter(_ -> isLate).map(_ -> new PayloadResponse.UnknownPayload());
    };
  }

  private PayloadResponse withoutPool(L2Block block) {
    if (!isReservedForMempool(block.number().next())) {
      effects.accept(new SequencerEffect.FellBack(block.number(), whyWithoutPool()));
    }
    reservedForMempool = block.number().next();
    return new PayloadResponse.Block(block);
  }

  private String whyWithoutPool() {
    return switch (plan) {
      case BlockPlan.WithDraft _ ->
          hasFailed
              ? "its transactions failed, or were too slow in a dry run"
              : "its build timed out";
      case BlockPlan.Restore _, BlockPlan.Unknown _, BlockPlan.Fallback _ ->
          "the sequencer recovers committed xTs";
    };
  }

  /** Returns when op-node's getPayload times out and gets the prebuilt fallback block. */
  Instant deadline(Instant requestedAt) {
    if (plan instanceof BlockPlan.Restore
        || (isLastChance() && !(plan instanceof BlockPlan.Unknown))) {
      return requestedAt.plus(Pool.LONG_TIMEOUT);
    }
    // The timeout is for the mempool section, so the time that committed xTs take does not count.
    // On a busy machine that time can be twice as long as in their trial.
    var start =
        Collections.max(List.of(requestedAt, plannedAt)).plus(timeOfDraft().multipliedBy(2));
    return start.plus(isRebuildWithoutXts() ? Pool.LONG_TIMEOUT : Pool.TIMEOUT);
  }
}
