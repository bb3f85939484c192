package network.superblock.sequencer.building;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import network.superblock.clients.execution.PoolTransaction;
import network.superblock.ethereum.Address;
import network.superblock.libp2p.wire.LruMap;

/**
 * Finds the transactions that make an OP rollup's blocks too slow, and skips their senders. The
 * client's own block normally mines such a transaction, but that block is unusable while the
 * mempool holds a bound transaction. See docs/policy/pool.md, "Bound transactions". Thread-safe.
 */
final class SlowTransactions {

  private static final int SENDERS_KEPT = 10_000;

  /** A sender is skipped for this many builds, and this many times longer with each repetition. */
  private static final long PENALTY_FACTOR = 4;

  /** A sender is skipped for {@code builds} builds, of which the last is {@code until}. */
  private record Penalty(long builds, long until) {}

  private final Map<Address, Penalty> penalties = new LruMap<>(SENDERS_KEPT);

  /** The large transactions of the current build: those that a low-gas section would not take. */
  private final List<PoolTransaction> large = new ArrayList<>();

  private int maxLarge = Integer.MAX_VALUE;
  private long build;

  /**
   * Starts a build, and returns its filter for the mempool.
   *
   * @param isSmall accepts the transactions that cannot make the block slow
   */
  synchronized Predicate<PoolTransaction> start(Predicate<PoolTransaction> isSmall) {
    build++;
    large.clear();
    return transaction -> isSmall.test(transaction) || admitLarge(transaction);
  }

  private synchronized boolean admitLarge(PoolTransaction transaction) {
    var penalty = penalties.isEmpty() ? null : penalties.get(transaction.sender());
    if (large.size() >= maxLarge || (penalty != null && build <= penalty.until())) {
      return false;
    }
    return large.add(transaction);
  }

  /** Halves the number of large transactions in the next build, or blames the only one. */
  synchronized void tooSlow() {
    if (large.size() > 1) {
      maxLarge = large.size() / 2;
    } else if (large.size() == 1) {
      var sender = large.getFirst().sender();
      var last = penalties.get(sender);
      var builds = PENALTY_FACTOR * (last == null ? 1 : last.builds());
      penalties.put(sender, new Penalty(builds, build + builds));
    }
  }

  /** Doubles the number of large transactions in the next build. */
  synchronized void inTime() {
    maxLarge = Math.clamp(2L * maxLarge, 1, Integer.MAX_VALUE);
  }
}
