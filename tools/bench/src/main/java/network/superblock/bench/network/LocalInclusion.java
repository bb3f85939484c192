package network.superblock.bench.network;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import network.superblock.contracts.node.NodeClient;
import network.superblock.market.LocalSwap;

/**
 * How a load of xTs affected the ordinary swaps on rollup B.
 *
 * @param percentTimely the swaps that were mined in one of the two blocks due after they were sent
 * @param longestGap the most blocks in a row that held no such swap
 * @param meanWait the mean time from sending a swap to the timestamp of its block
 */
public record LocalInclusion(double percentTimely, long longestGap, Duration meanWait) {

  /** Looks up the blocks of these swaps, which must be in the order of their nonces. */
  static LocalInclusion of(List<LocalSwap> swaps, NodeClient node, Duration blockTime) {
    node.awaitSuccess(swaps.getLast().transaction());
    var timestamps = new HashMap<Long, Instant>();
    var timely = 0;
    var longestGap = 0L;
    var waits = Duration.ZERO;
    var previous = Long.MAX_VALUE;
    for (var swap : swaps) {
      long block = node.blockOf(swap.transaction()).orElseThrow();
      var wait =
          Duration.between(swap.sentAt(), timestamps.computeIfAbsent(block, node::timestampOf));
      timely += wait.compareTo(blockTime.multipliedBy(2)) <= 0 ? 1 : 0;
      waits = waits.plus(wait);
      longestGap = Math.max(longestGap, block - previous - 1);
      previous = block;
    }
    return new LocalInclusion(
        100.0 * timely / swaps.size(), longestGap, waits.dividedBy(swaps.size()));
  }
}
