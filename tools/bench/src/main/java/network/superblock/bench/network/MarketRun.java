package network.superblock.bench.network;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.bench.report.Latencies;
import network.superblock.market.Trade;

/**
 * The results of a load test: the swaps that started between its begin and its end.
 *
 * @param threeBlocks a swap's target latency, which is three block times
 * @param recovery how long after the load ended the last accepted swap had finished and a new swap
 *     met the target latency again
 */
public record MarketRun(
    List<Trade> trades, Instant begin, Instant end, Duration threeBlocks, Duration recovery) {

  /** Returns the committed swaps per second, counting only commits before the load ended. */
  public double commitsPerSecond() {
    var commits = committed().stream().filter(it -> it.endedAt().isBefore(end)).count();
    return 1e3 * commits / Duration.between(begin, end).toMillis();
  }

  public List<Trade> committed() {
    return trades.stream().filter(Trade::committed).toList();
  }

  /** Returns the percentage of all swaps that committed within three blocks. */
  public double percentTimely() {
    return 100.0
        * trades.stream().filter(it -> it.committedWithin(threeBlocks)).count()
        / trades.size();
  }

  /** Returns the arrival-to-commit latencies, including commits after the end of the run. */
  public Latencies times() {
    var times = new Latencies();
    committed().forEach(it -> times.add(it.time().toNanos()));
    return times;
  }

  /** Counts the errors that the swaps ran into, by kind. */
  public SortedMap<String, Integer> setbacks() {
    var counts = new TreeMap<String, Integer>();
    trades.forEach(trade -> trade.setbacks().forEach(it -> counts.merge(it, 1, Integer::sum)));
    return counts;
  }
}
