package network.superblock.bench.rollups;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import network.superblock.bench.report.Latencies;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
import network.superblock.market.Trade;
import network.superblock.market.TraderRole;

/**
 * Turns the trades of one crowd into measurements, with ids such as {@code market.4.swaps}.
 *
 * @param targets by the end of the id, such as {@code swaps.p50}
 */
record MarketNumbers(String benchmark, int swappers, Map<String, Target> targets, Results results) {

  /**
   * Rates count the commits from {@code begin} to {@code end}. All other numbers also cover the
   * trades that ended later, so that the slowest are not left out.
   */
  void addTrades(List<Trade> all, Instant begin, Instant end) {
    var trades =
        all.stream().filter(it -> it.endedAt().isAfter(begin) && !it.missesMinimum()).toList();
    var swaps = trades.stream().filter(it -> it.role().swaps()).toList();
    addKind("swaps", swaps, begin, end);
    addKind("transfers", trades.stream().filter(it -> !it.role().swaps()).toList(), begin, end);
    var relayed = swaps.stream().filter(it -> it.role() == TraderRole.RELAYED_SWAPPER).toList();
    add("orders", "swaps through the relayer", rate(relayed, begin, end), "/s");
    add(
        "swaps.forfeits",
        "swaps whose xT ended without a commit, which costs its stake",
        (double) swaps.stream().filter(MarketNumbers::lostAnXt).count(),
        "swaps");
    var setbacks = new TreeMap<String, Integer>();
    swaps.forEach(swap -> swap.setbacks().forEach(it -> setbacks.merge(it, 1, Integer::sum)));
    setbacks.forEach((cause, count) ->
        add(
            "setbacks." + cause.toLowerCase(Locale.ROOT).replace(' ', '.'),
            "swaps met " + cause,
            count,
            "times"));
  }

  /** Returns the value that was added with this end of an id; empty if there is none. */
  OptionalDouble valueOf(String id) {
    var whole = "%s.%d.%s".formatted(benchmark, swappers, id);
    return results.measurements().stream()
        .filter(it -> it.id().equals(whole))
        .mapToDouble(Measurement::value)
        .findFirst();
  }

  void add(String id, String what, double value, String unit) {
    results.add(
        Measurement.of(
                "%s.%d.%s".formatted(benchmark, swappers, id),
                "%s, %d users: %s".formatted(benchmark, swappers, what),
                value,
                unit)
            .against(targets.getOrDefault(id, Target.none())));
  }

  private void addKind(String kind, List<Trade> trades, Instant begin, Instant end) {
    var committed = trades.stream().filter(Trade::committed).toList();
    var ended = trades.stream().filter(it -> it.outcome() != Trade.Outcome.ABANDONED).toList();
    add(kind, kind, rate(trades, begin, end), "/s");
    add(
        kind + ".lost",
        "%s that could succeed and did not, of %d".formatted(kind, ended.size()),
        ended.size() - committed.size(),
        kind);
    if (committed.isEmpty()) {
      return;
    }
    var times = new Latencies();
    committed.forEach(it -> times.add(Duration.between(it.sentAt(), it.endedAt()).toNanos()));
    add(kind + ".p50", kind + " sent -> COMMITTED, p50", times.median(), "ms");
    add(kind + ".p99", kind + " sent -> COMMITTED, p99", times.percentile(99), "ms");
    add(kind + ".slowest", kind + " sent -> COMMITTED, slowest", times.percentile(100), "ms");
    var atOnce = committed.stream().filter(it -> it.attempts() == 1).count();
    add(
        kind + ".first",
        kind + " that commit at their first attempt",
        100.0 * atOnce / ended.size(),
        "%");
    committed.stream()
        .mapToLong(Trade::gas)
        .filter(gas -> gas > 0)
        .average()
        .ifPresent(gas -> add(kind + ".gas", kind + ", both legs, mean", gas, "gas"));
  }

  /** A commit returns all credit. But an order can commit after an earlier xT of it has ended. */
  private static boolean lostAnXt(Trade trade) {
    return trade.setbacks().stream().anyMatch(it -> it.matches("(ABORTED|EXPIRED).*"));
  }

  private static double rate(List<Trade> trades, Instant begin, Instant end) {
    var commits = trades.stream().filter(it -> it.committed() && it.endedAt().isBefore(end));
    return 1e3 * commits.count() / Duration.between(begin, end).toMillis();
  }
}
