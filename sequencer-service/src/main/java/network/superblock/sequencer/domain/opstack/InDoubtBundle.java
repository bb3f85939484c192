package network.superblock.sequencer.domain.opstack;

import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.Footprint;
import network.superblock.protocol.block.WaitingTransaction;
import network.superblock.protocol.message.L2Block;
import network.superblock.sequencer.domain.api.SequencerRules;
import network.superblock.sequencer.domain.chain.DeferredTransactions;
import network.superblock.sequencer.domain.chain.DependencyGraph;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.ClientCommand.Around;
import network.superblock.sequencer.domain.client.ClientCommand.Build;
import network.superblock.sequencer.domain.client.ClientCommand.Pool;
import network.superblock.sequencer.domain.client.ClientCommand.Repeat;
import network.superblock.sequencer.domain.client.ClientCommand.Trace;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.sequencer.domain.client.CommandResponse.Built;
import network.superblock.sequencer.domain.client.CommandResponse.Traced;
import network.superblock.sequencer.domain.client.CommandResponse.Unrepeatable;

/**
 * Keeps a bundle in doubt executable while the rollup continues to produce blocks. For each block
 * it excludes the local transactions that conflict with the bundle, and then test-executes the
 * bundle after the remaining transactions.
 */
final class InDoubtBundle {

  private sealed interface Step {}

  /**
   * A vote is in doubt, and the sequencer first builds a block without its bundle. It then checks
   * that the bundle could still run after that block.
   */
  private record Filling() implements Step {}

  private record Tracing(L2Block block) implements Step {}

  /** The block is being rebuilt without the transactions that conflict with the bundle in doubt. */
  private record Filtering(List<Bytes> independent) implements Step {}

  private record Speculating(L2Block block) implements Step {}

  /**
   * The bundle in doubt failed when it was test-executed after the block's mempool transactions, so
   * the block is being rebuilt without them.
   */
  private record Emptying(L2Block full) implements Step {}

  private record Comparing(L2Block full, L2Block empty) implements Step {}

  private record Done(L2Block block, boolean hasPool) implements Step {}

  private final SequencerRules rules;
  private final L2Block candidate;
  private final List<XtId> xts;
  private Optional<List<Footprint>> footprints = Optional.empty();
  private final DeferredTransactions deferred = new DeferredTransactions();
  private Step step = new Filling();

  /**
   * The block number at which the bundle in doubt stopped giving the result that was voted on, for
   * a reason other than that block's mempool transactions.
   */
  private Optional<BlockNumber> changedIn = Optional.empty();

  /**
   * Starts keeping the in-doubt {@code xts} executable. They are the last xTs of {@code candidate},
   * the block that was voted on.
   */
  InDoubtBundle(SequencerRules rules, L2Block candidate, List<XtId> xts) {
    this.rules = rules;
    this.candidate = candidate;
    this.xts = List.copyOf(xts);
  }

  /**
   * Returns whether the bundle in doubt no longer gives the result that was voted on. Deferring
   * conflicting transactions is then pointless.
   */
  boolean hasChanged() {
    return changedIn.isPresent();
  }

  /**
   * Returns whether this block must exclude transactions that conflict with the bundle in doubt.
   */
  boolean protects(BlockNumber block) {
    return changedIn.map(block::equals).orElse(true);
  }

  List<WaitingTransaction> waiting() {
    return deferred.list();
  }

  /** Restarts building and testing against the in-doubt bundle, for a new block. */
  void restart() {
    step = new Filling();
  }

  /** Returns the next block once it is built and tested against the bundle in doubt. */
  Optional<L2Block> block() {
    return step instanceof Done(var block, _) ? Optional.of(block) : Optional.empty();
  }

  /**
   * Returns whether the finished block omits all mempool transactions, because they would break the
   * bundle in doubt.
   */
  boolean hasEmptied() {
    return step instanceof Done done && !done.hasPool();
  }

  /**
   * Returns the best version of the next block so far. op-node gets this version if the check for
   * conflicts with the bundle in doubt cannot finish.
   */
  Optional<L2Block> bestSoFar() {
    return switch (step) {
      case Filling _, Tracing _, Filtering _ -> Optional.empty();
      case Speculating(var block) -> Optional.of(block);
      case Emptying(var full) -> Optional.of(full);
      case Comparing(var full, _) -> Optional.of(full);
      case Done(var block, _) -> Optional.of(block);
    };
  }

  /**
   * Returns the next execution client command for building a block that does not conflict with the
   * bundle in doubt.
   *
   * @param block the ordinary command to build the block, which ignores that bundle
   */
  Optional<ClientCommand> command(Build block) {
    if (footprints.isEmpty()) {
      return Optional.of(new Trace(candidate));
    }
    return switch (step) {
      case Filling _ -> Optional.of(with(block, deferred.excludeFrom(block.pool())));
      case Tracing(var built) -> Optional.of(new Trace(built));
      case Filtering(var independent) -> {
        var timeout = block.pool() instanceof Pool.Mempool pool ? pool.timeout() : Pool.TIMEOUT;
        yield Optional.of(with(block, new Pool.Listed(independent, timeout)));
      }
      case Speculating(var built) -> Optional.of(repeatAfter(block, built));
      case Emptying _ -> Optional.of(with(block, new Pool.Listed(List.of())));
      case Comparing(_, var empty) -> Optional.of(repeatAfter(block, empty));
      case Done _ -> Optional.empty();
    };
  }

  private static Build with(Build block, Pool pool) {
    return new Build(block.attributes(), block.top(), pool);
  }

  private Repeat repeatAfter(Build block, L2Block built) {
    return new Repeat(block.attributes(), candidate, xts, new Around.After(built));
  }

  /**
   * Handles an execution client response while building a block that must not conflict with the
   * bundle in doubt. Returns whether the build moved on to its next step.
   *
   * @param needsMempool whether to keep the block's mempool transactions even if they conflict,
   *     because the previous block already had none
   */
  boolean onResponse(Build block, boolean needsMempool, CommandResponse response) {
    if (footprints.isEmpty()) {
      if (response instanceof Traced(var all)) {
        footprints =
            Optional.of(
                all.stream().filter(it -> it.xt().filter(xts::contains).isPresent()).toList());
      }
      return footprints.isPresent();
    }
    var before = step;
    step =
        switch (step) {
          case Filling _ when response instanceof Built a ->
              new Tracing(rules.block(a.block(), block.top()));
          case Tracing(var built) when response instanceof Traced(var all) -> filter(built, all);
          case Filtering _ when response instanceof Built a ->
              new Speculating(rules.block(a.block(), block.top()));
          case Speculating(var built) when response instanceof Built -> new Done(built, true);
          case Speculating(var built) when response instanceof Unrepeatable -> new Emptying(built);
          case Emptying(var full) when response instanceof Built a ->
              new Comparing(full, rules.block(a.block(), block.top()));
          case Comparing(var full, var empty) when response instanceof Built ->
              needsMempool ? new Done(full, true) : new Done(empty, false);
          case Comparing(var full, _) when response instanceof Unrepeatable -> giveUp(full);
          case Filling _, Tracing _, Filtering _, Speculating _, Emptying _, Comparing _, Done _ ->
              step;
        };
    return !step.equals(before);
  }

  private Step filter(L2Block built, List<Footprint> all) {
    var pool = all.stream().filter(it -> it.xt().isEmpty()).toList();
    var dependents = DependencyGraph.dependents(footprints.orElseThrow(), pool);
    return dependents.isEmpty()
        ? new Speculating(built)
        : new Filtering(deferred.defer(pool, dependents));
  }

  private Step giveUp(L2Block full) {
    changedIn = Optional.of(full.number());
    return new Done(full, true);
  }
}
