package network.superblock.sequencer.domain.opstack;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeSet;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.Footprint;
import network.superblock.protocol.block.WaitingTransaction;
import network.superblock.protocol.message.L2Block;
import network.superblock.sequencer.domain.api.SequencerRules;
import network.superblock.sequencer.domain.client.ClientAnswer;
import network.superblock.sequencer.domain.client.ClientAnswer.Built;
import network.superblock.sequencer.domain.client.ClientAnswer.Traced;
import network.superblock.sequencer.domain.client.ClientAnswer.Unrepeatable;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.ClientCommand.Around;
import network.superblock.sequencer.domain.client.ClientCommand.Build;
import network.superblock.sequencer.domain.client.ClientCommand.Pool;
import network.superblock.sequencer.domain.client.ClientCommand.Repeat;
import network.superblock.sequencer.domain.client.ClientCommand.Trace;

/**
 * Keeps a bundle possible whose vote has no answer, while the rollup goes on. For each block it
 * leaves out the local transactions that depend on the bundle, and then tries the bundle behind the
 * rest.
 */
final class Doubt {

  /** Anybody can send transactions that wait, so we remember only this many bytes of them. */
  private static final int WAITING_BYTES = 2 << 20;

  /** The status lists this many of them. */
  private static final int SHOWN = 100;

  private sealed interface Step {}

  /** The client fills the block from its mempool. */
  private record Filling() implements Step {}

  private record Tracing(L2Block block) implements Step {}

  /** The client builds the block again with only these transactions. */
  private record Filtering(List<Bytes> independent) implements Step {}

  private record Speculating(L2Block block) implements Step {}

  /** The bundle fails behind {@code full}, so the client builds a block without a pool part. */
  private record Emptying(L2Block full) implements Step {}

  private record Comparing(L2Block full, L2Block empty) implements Step {}

  private record Done(L2Block block, boolean hasPool) implements Step {}

  private final SequencerRules rules;
  private final L2Block candidate;
  private final List<XtId> xts;
  private Optional<List<Footprint>> footprints = Optional.empty();
  private final SequencedMap<Bytes, Address> waiting = new LinkedHashMap<>();
  private long waitingBytes;
  private Step step = new Filling();

  /** The number of the block in which the bundle has changed by itself. */
  private Optional<BlockNumber> changedIn = Optional.empty();

  /** The bundle is {@code xts}, the last ones of the candidate block. */
  Doubt(SequencerRules rules, L2Block candidate, List<XtId> xts) {
    this.rules = rules;
    this.candidate = candidate;
    this.xts = List.copyOf(xts);
  }

  /** Says whether the bundle has changed by itself, so that nothing needs to wait for it. */
  boolean hasChanged() {
    return changedIn.isPresent();
  }

  /** Says whether the block with this number must still keep the bundle possible. */
  boolean protects(BlockNumber block) {
    return changedIn.map(block::equals).orElse(true);
  }

  List<WaitingTransaction> waiting() {
    return waiting.entrySet().stream()
        .limit(SHOWN)
        .map(it -> new WaitingTransaction(Keccak256.hash(it.getKey()), it.getValue()))
        .toList();
  }

  /** Begins another block. */
  void restart() {
    step = new Filling();
  }

  /** Returns the finished block. */
  Optional<L2Block> block() {
    return step instanceof Done(var block, _) ? Optional.of(block) : Optional.empty();
  }

  /** Says whether the finished block goes without a pool part for the bundle's sake. */
  boolean hasEmptied() {
    return step instanceof Done done && !done.hasPool();
  }

  /** Returns the block to answer with if the client fails or is too slow for the other steps. */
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
   * Returns the next command for {@code block}, the command that would build it without any doubt.
   */
  Optional<ClientCommand> command(Build block) {
    if (footprints.isEmpty()) {
      return Optional.of(new Trace(candidate));
    }
    return switch (step) {
      case Filling _ -> Optional.of(with(block, withoutWaiting(block.pool())));
      case Tracing(var built) -> Optional.of(new Trace(built));
      case Filtering(var independent) -> Optional.of(with(block, new Pool.Listed(independent)));
      case Speculating(var built) -> Optional.of(behind(block, built));
      case Emptying _ -> Optional.of(with(block, new Pool.Listed(List.of())));
      case Comparing(_, var empty) -> Optional.of(behind(block, empty));
      case Done _ -> Optional.empty();
    };
  }

  /**
   * Withholds the waiting transactions from the pool part. They pay nothing, so they must not take
   * the room of others.
   */
  private Pool withoutWaiting(Pool pool) {
    if (!(pool instanceof Pool.Mempool(var legs, var isLight))) {
      return pool;
    }
    var withheld = new TreeSet<>(legs);
    withheld.addAll(waiting.keySet());
    return new Pool.Mempool(withheld, isLight);
  }

  private static Build with(Build block, Pool pool) {
    return new Build(block.attributes(), block.top(), pool);
  }

  private Repeat behind(Build block, L2Block built) {
    return new Repeat(block.attributes(), candidate, xts, new Around.Behind(built));
  }

  /**
   * Takes the answer to {@link #command}, and returns whether it was one that leads on.
   *
   * @param isForUsers whether the block must have a pool part, because its parent had none
   */
  boolean answered(Build block, boolean isForUsers, ClientAnswer answer) {
    if (footprints.isEmpty()) {
      if (answer instanceof Traced(var all)) {
        footprints =
            Optional.of(
                all.stream().filter(it -> it.xt().filter(xts::contains).isPresent()).toList());
      }
      return footprints.isPresent();
    }
    var before = step;
    step =
        switch (step) {
          case Filling _ when answer instanceof Built a ->
              new Tracing(rules.block(a.block(), block.top()));
          case Tracing(var built) when answer instanceof Traced(var all) -> filter(built, all);
          case Filtering _ when answer instanceof Built a ->
              new Speculating(rules.block(a.block(), block.top()));
          case Speculating(var built) when answer instanceof Built -> new Done(built, true);
          case Speculating(var built) when answer instanceof Unrepeatable -> new Emptying(built);
          case Emptying(var full) when answer instanceof Built a ->
              new Comparing(full, rules.block(a.block(), block.top()));
          // Only the pool part harms the bundle.
          case Comparing(var full, var empty) when answer instanceof Built ->
              isForUsers ? new Done(full, true) : new Done(empty, false);
          case Comparing(var full, _) when answer instanceof Unrepeatable -> giveUp(full);
          case Filling _, Tracing _, Filtering _, Speculating _, Emptying _, Comparing _, Done _ ->
              step;
        };
    return !step.equals(before);
  }

  private Step filter(L2Block built, List<Footprint> all) {
    var pool = all.stream().filter(it -> it.xt().isEmpty()).toList();
    var dependents = DependencyGraph.dependents(footprints.orElseThrow(), pool);
    if (dependents.isEmpty()) {
      return new Speculating(built);
    }
    dependents.forEach((transaction, account) -> {
      if (waitingBytes + transaction.size() <= WAITING_BYTES
          && waiting.putIfAbsent(transaction, account) == null) {
        waitingBytes += transaction.size();
      }
    });
    return new Filtering(
        pool.stream()
            .map(Footprint::transaction)
            .filter(it -> !dependents.containsKey(it))
            .toList());
  }

  private Step giveUp(L2Block full) {
    changedIn = Optional.of(full.number());
    return new Done(full, true);
  }
}
