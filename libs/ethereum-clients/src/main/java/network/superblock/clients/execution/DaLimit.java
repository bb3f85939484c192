package network.superblock.clients.execution;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.transaction.L1Fees;

/**
 * Limits an OP Stack block's data availability (DA) footprint, a measure of the data that it posts
 * on L1. See the OP Stack specification, "DA Footprint Block Limit".
 *
 * @param limit the maximum footprint, which equals the block's gas limit
 * @param perByte the footprint of each byte after compression; zero before the Jovian fork
 */
public record DaLimit(long limit, long perByte) {

  /** No data availability limit, as on a standalone rollup. */
  public static final DaLimit NONE = new DaLimit(Long.MAX_VALUE, 0);

  /** Returns an upper bound for the DA footprint of a signed transaction of this size. */
  public long maxFootprint(Bytes transaction) {
    return perByte * L1Fees.largestCompressed(transaction.size());
  }

  /**
   * Returns a filter that accepts transactions until their worst-case total size would exceed the
   * block's data availability limit. The filter is stateful.
   */
  public Predicate<PoolTransaction> capacityFilter(long used) {
    var left = new AtomicLong(limit - used);
    return transaction -> {
      var footprint = maxFootprint(transaction.raw());
      if (footprint > left.get()) {
        return false;
      }
      left.addAndGet(-footprint);
      return true;
    };
  }
}
