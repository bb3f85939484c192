package network.superblock.clients.execution.opstack;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import network.superblock.clients.execution.PoolTransaction;
import network.superblock.clients.execution.rpc.EthereumRpc;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.transaction.TransactionDecoder;

/**
 * Times a pool part or a trial before the client builds it. op-geth cannot stop a build, and
 * op-node's next call waits for it. A trace runs the same code, and nobody waits for that. No other
 * run says anything about the time, because a transaction can see the top and only then burn its
 * gas.
 */
final class DryRun {

  /** The build and the import each take as long again, and op-node waits 500 ms for the block. */
  private static final Duration LIMIT = Duration.ofMillis(250);

  /** Even the slowest code uses up this much gas in about that time. */
  private static final long HARMLESS_GAS = 3_000_000;

  private static final long INTRINSIC_GAS = 21_000;

  private DryRun() {}

  /**
   * Says whether the block can be built in time. A block that is too large to send passes: its
   * senders pay for so many bytes as much as for slow code.
   *
   * @param header of any block with the same attributes
   * @param before the deposits and the top
   */
  static boolean isQuick(
      EthereumRpc rpc, BlockHeader header, List<Bytes> before, List<Bytes> pool) {
    var limits = pool.stream().mapToLong(TransactionDecoder::gasLimitOf).toArray();
    if (LongStream.of(limits).map(gas -> gas - INTRINSIC_GAS).sum() <= HARMLESS_GAS) {
      return true;
    }
    var deadline = System.nanoTime() + LIMIT.toNanos();
    // A trace ignores the block's gas limit, so each one adds at most a block's worth of limits.
    for (var end = 0; end < limits.length; ) {
      var gas = limits[end++];
      while (end < limits.length && gas + limits[end] <= header.gasLimit()) {
        gas += limits[end++];
      }
      var all = Stream.concat(before.stream(), pool.stream().limit(end)).toList();
      var block = new EthereumBlock(header, all).encoded();
      if (block.size() > BlockTracer.LARGEST_BLOCK_SENT) {
        return true;
      }
      var isValid = runs(rpc, block, deadline);
      if (System.nanoTime() - deadline >= 0) {
        return false;
      }
      if (!isValid) {
        return true;
      }
    }
    return true;
  }

  /**
   * Says whether a trace of the whole block ends within the limit, at its last transaction or at an
   * invalid one. A block that is too large to send fails, because a trial may pay for nothing.
   */
  static boolean endsWithin(EthereumRpc rpc, Bytes block, Duration limit) {
    var whole = limit.truncatedTo(ChronoUnit.MILLIS);
    if (!whole.isPositive() || block.size() > BlockTracer.LARGEST_BLOCK_SENT) {
      return false;
    }
    var deadline = System.nanoTime() + whole.toNanos();
    var isAnswered =
        trace(rpc, block, whole)
            .handle(
                (_, failure) -> failure == null || failure.getCause() instanceof JsonRpcException)
            .completeOnTimeout(false, whole.toNanos(), TimeUnit.NANOSECONDS)
            .join();
    // The client's own timeout is an error too, but it never comes before the deadline.
    return isAnswered && System.nanoTime() - deadline < 0;
  }

  /**
   * Returns a test that accepts transactions as long as they need no dry run together. It counts
   * those. None gets more than half of what is left, so one gas limit cannot take all the room.
   */
  static Predicate<PoolTransaction> harmless() {
    var left = new AtomicLong(HARMLESS_GAS);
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
   * Says whether a trace of the block succeeds before the deadline. A trace ends at the first
   * invalid transaction, and so does the build. op-geth's timeout cannot stop a precompile, so we
   * stop waiting at the deadline, and are free for the next block.
   */
  private static boolean runs(EthereumRpc rpc, Bytes block, long deadline) {
    return trace(rpc, block, LIMIT)
        .handle((_, failure) -> failure == null)
        .completeOnTimeout(false, deadline - System.nanoTime(), TimeUnit.NANOSECONDS)
        .join();
  }

  /** Returns the client's words for why the block's last transaction is invalid. */
  static Optional<String> objection(EthereumRpc rpc, EthereumBlock block) {
    return trace(rpc, block.encoded(), LIMIT)
        .handle((_, failure) ->
            failure != null && failure.getCause() instanceof JsonRpcException refusal
                ? Optional.of(refusal.nodeMessage())
                : Optional.<String>empty())
        .join();
  }

  /**
   * Starts a trace that only executes the block. op-geth applies the timeout to each transaction.
   */
  private static CompletableFuture<?> trace(EthereumRpc rpc, Bytes block, Duration timeout) {
    var options = Map.of("tracer", "noopTracer", "timeout", timeout.toMillis() + "ms");
    return CompletableFuture.supplyAsync(
        () -> rpc.callUntrusted("debug_traceBlock", block.toString(), options),
        Thread::startVirtualThread);
  }
}
