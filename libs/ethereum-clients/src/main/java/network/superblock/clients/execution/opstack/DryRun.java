package network.superblock.clients.execution.opstack;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import network.superblock.clients.execution.BuildResult;
import network.superblock.clients.execution.PoolTransaction;
import network.superblock.clients.execution.rpc.EthereumRpc;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.TransactionSender;
import network.superblock.protocol.scp.LegBudget;

/**
 * Measures how long a block takes to execute, by tracing it before it is built. A slow build cannot
 * be cancelled on op-geth and would stall op-node, whereas a slow trace is harmless. The trace
 * includes the block's xTs, because they can change how long later transactions take.
 */
final class DryRun {

  /** How long building and importing a block may take, unless the caller says otherwise. */
  static final Duration DEFAULT_TIMEOUT = Duration.ofMillis(500);

  private static final long INTRINSIC_GAS = 21_000;

  private sealed interface Outcome {}

  private record Ran() implements Outcome {}

  /** The trial execution of a block stopped at an invalid transaction. */
  private record Invalid(String reason) implements Outcome {}

  /** The execution client did not finish a block's trial execution before the deadline. */
  private record Late() implements Outcome {}

  private DryRun() {}

  /**
   * Builds a block, after checking with a trace that its mempool transactions execute fast enough.
   * Mempool transactions that do not fit into the trace request are left out of the block.
   *
   * @param header the header of any block with the same payload attributes
   * @param before the deposits and the top, which precede the mempool transactions
   * @param timeout how long building and importing the block may take
   * @param build builds the block with the given number of leading mempool transactions
   * @return the result of {@code build}, or a failure if the transactions are too slow or one is
   *     invalid
   */
  static BuildResult guard(
      EthereumRpc rpc,
      BlockHeader header,
      List<Bytes> before,
      List<Bytes> pool,
      Duration timeout,
      IntFunction<BuildResult> build) {
    if (pool.stream().mapToLong(it -> TransactionDecoder.gasLimitOf(it) - INTRINSIC_GAS).sum()
        <= untimedGas(timeout)) {
      return build.apply(pool.size());
    }
    var deadline = System.nanoTime() + oneExecution(timeout).toNanos();
    IntFunction<Outcome> traceFirst =
        count ->
            run(
                rpc,
                new EthereumBlock(
                        header, Stream.concat(before.stream(), pool.stream().limit(count)).toList())
                    .encoded(),
                deadline);
    var capacity =
        BlockTracer.LARGEST_BLOCK_SENT - new EthereumBlock(header, before).encoded().size();
    var sendable = pool.subList(0, countWithin(capacity, pool, Bytes::size));
    for (var timed = 0; timed < sendable.size(); ) {
      // A trace ignores the block gas limit, so it could run for very long. To bound it, trace
      // repeatedly, adding at most one block's worth of gas each time.
      var end =
          timed
              + Math.max(
                  1,
                  countWithin(
                      header.gasLimit(),
                      sendable.subList(timed, sendable.size()),
                      TransactionDecoder::gasLimitOf));
      switch (traceFirst.apply(end)) {
        case Ran _ -> timed = end;
        case Late _ -> {
          return new BuildResult.TooSlow();
        }
        case Invalid(var reason) -> {
          return refusal(reason, pool, timed, end, traceFirst);
        }
      }
    }
    return build.apply(sendable.size());
  }

  /** Returns the time for one execution. A block executes twice: to be built and imported. */
  private static Duration oneExecution(Duration timeout) {
    return timeout.dividedBy(2);
  }

  /** Returns how much gas needs no trace, because even the slowest code would be fast enough. */
  private static long untimedGas(Duration timeout) {
    return LegBudget.gasWithin(oneExecution(timeout));
  }

  /**
   * Counts how many leading transactions fit into {@code capacity}, such as a gas or byte limit.
   */
  private static int countWithin(
      long capacity, List<Bytes> transactions, ToLongFunction<Bytes> amount) {
    var left = new AtomicLong(capacity);
    return (int)
        transactions.stream().takeWhile(it -> left.addAndGet(-amount.applyAsLong(it)) >= 0).count();
  }

  /**
   * Finds the sender of the first invalid transaction by bisection, as op-reth's error omits it.
   */
  private static BuildResult refusal(
      String reason, List<Bytes> pool, int from, int to, IntFunction<Outcome> traceFirst) {
    var refused = BuildResult.Refused.fromGethError(reason);
    var senders = pool.subList(from, to).stream().map(TransactionSender::of);
    if (refused.sender().isPresent() && senders.anyMatch(refused.sender()::equals)) {
      return refused;
    }
    if (to - from == 1) {
      return new BuildResult.Refused(
          BuildResult.Cause.INVALID, TransactionSender.of(pool.get(from)), reason);
    }
    var middle = (from + to) / 2;
    return switch (traceFirst.apply(middle)) {
      case Ran _ -> refusal(reason, pool, middle, to, traceFirst);
      case Invalid _ -> refusal(reason, pool, from, middle, traceFirst);
      case Late _ -> new BuildResult.TooSlow();
    };
  }

  /**
   * Returns true if a trace of the block finishes, or hits an invalid transaction, within the time
   * limit. A block too large for a trace request counts as too slow, because building it unmeasured
   * would let an attacker stall the execution client for free.
   */
  static boolean endsWithin(EthereumRpc rpc, Bytes block, Duration limit) {
    return block.size() <= BlockTracer.LARGEST_BLOCK_SENT
        && !(run(rpc, block, System.nanoTime() + limit.toNanos()) instanceof Late);
  }

  /**
   * Returns a stateful filter that caps the total gas of a block's mempool transactions, so that
   * the block executes quickly. Each transaction may take at most half of the remaining gas.
   */
  static Predicate<PoolTransaction> lowGasFilter(Duration timeout) {
    var left = new AtomicLong(untimedGas(timeout));
    return transaction -> {
      var gas = TransactionDecoder.gasLimitOf(transaction.raw()) - INTRINSIC_GAS;
      if (gas > left.get() / 2) {
        return false;
      }
      left.addAndGet(-gas);
      return true;
    };
  }

  /**
   * Traces a block, and stops waiting at the deadline (a {@link System#nanoTime} value). We cannot
   * rely on op-geth's own timeout, because it cannot interrupt a precompile.
   */
  private static Outcome run(EthereumRpc rpc, Bytes block, long deadline) {
    var left = deadline - System.nanoTime();
    if (left <= 0) {
      return new Late();
    }
    var outcome =
        trace(rpc, block, Duration.ofNanos(left).plusMillis(1))
            .completeOnTimeout(new Late(), left, TimeUnit.NANOSECONDS)
            .join();
    // A trace that ends after the deadline counts as too slow, whatever its result. Otherwise the
    // execution client's own timeout error could make the traced block look invalid.
    return System.nanoTime() - deadline < 0 ? outcome : new Late();
  }

  /** Returns the client's reason why the block's last transaction is invalid. */
  static Optional<String> rejectionReason(EthereumRpc rpc, EthereumBlock block) {
    return trace(rpc, block.encoded(), oneExecution(DEFAULT_TIMEOUT)).join()
            instanceof Invalid(var reason)
        ? Optional.of(reason)
        : Optional.empty();
  }

  /**
   * Executes a block in the background with {@code debug_traceBlock}, so that the caller can time
   * it. op-geth applies the timeout to each transaction, so the whole block may take longer.
   */
  private static CompletableFuture<Outcome> trace(EthereumRpc rpc, Bytes block, Duration timeout) {
    var options = Map.of("tracer", "noopTracer", "timeout", timeout.toMillis() + "ms");
    return CompletableFuture.supplyAsync(
            () -> rpc.callUntrusted("debug_traceBlock", block.toString(), options),
            Thread::startVirtualThread)
        .handle((_, failure) -> {
          if (failure == null) {
            return new Ran();
          }
          return failure.getCause() instanceof JsonRpcException refusal
              ? new Invalid(refusal.nodeMessage())
              : new Late();
        });
  }
}
