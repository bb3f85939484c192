package network.superblock.xtqueue.domain.scheduler;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.queue.CallerName;

/**
 * The gas in flight on a busy group of rollups. A request is refused while too much of that gas is
 * ahead of it. See docs/policy/order.md, "Overload".
 *
 * @param capacity the gas that may be ahead of a quote
 * @param waiting per caller, the sum of the gas limits of its xTs that wait or run
 */
public record Backlog(SortedSet<ChainId> chains, int capacity, Map<CallerName, Integer> waiting) {

  /** One bundle runs while the next one fills. */
  private static final int BUNDLES = 2;

  /** With short blocks the capacity covers this time, because refused clients take a while. */
  private static final Duration LEAST_TIME = Duration.ofSeconds(4);

  /** About twenty swaps, so that a few callers cannot fill the capacity of a slow group. */
  private static final long LEAST_CAPACITY = 12_000_000;

  /** The least gas that a request counts as. A quote's gas is not known yet. */
  private static final long LEAST_GAS = 1_000_000;

  public Backlog {
    waiting = Map.copyOf(waiting);
  }

  /**
   * Sums up the xTs in flight on one group. Returns empty if they do not fill two bundles.
   *
   * @param callersAtQuota the callers that may have any number of further xTs outside the window
   */
  static Optional<Backlog> of(
      List<PendingXt> xts, Set<CallerName> callersAtQuota, long bundleGas, Duration blockTime) {
    if (Batch.gasOf(xts) < BUNDLES * bundleGas) {
      return Optional.empty();
    }
    var waiting = new HashMap<CallerName, Integer>();
    for (var xt : xts) {
      waiting.merge(xt.stored.caller(), saturated(xt.gas), (a, b) -> saturated((long) a + b));
    }
    callersAtQuota.forEach(caller -> waiting.replace(caller, Integer.MAX_VALUE));
    var bundles = Math.max(BUNDLES, LEAST_TIME.dividedBy(blockTime));
    var capacity = Math.max(LEAST_CAPACITY, bundles * bundleGas);
    return Optional.of(new Backlog(xts.getFirst().chains, saturated(capacity), waiting));
  }

  private static int saturated(long gas) {
    return Math.clamp(gas, 0, Integer.MAX_VALUE);
  }

  /** Returns whether to start a quote for this caller. */
  public boolean admitsQuote(CallerName caller) {
    return fits(caller.isAnonymous(), waiting.getOrDefault(caller, 0) + LEAST_GAS, 1);
  }

  /**
   * Returns whether to accept a caller's signed xT with this total gas limit. It has twice the
   * capacity of a quote, so that users who got a quote can finish.
   */
  public boolean admitsXt(CallerName caller, long gas) {
    var own = waiting.getOrDefault(caller, 0) + Math.max(gas, LEAST_GAS);
    return fits(caller.isAnonymous(), own, 2);
  }

  /**
   * Returns whether the gas ahead of a request is below a multiple of the capacity. If callers take
   * turns, no other caller has more gas ahead than the request's own caller has, so the heaviest
   * callers are refused first. Callers with and without an API key compete only among themselves,
   * and the latter get the capacity that the former leave, but at least a quarter.
   *
   * @param own the gas of the caller's xTs in flight, and of its request
   */
  private boolean fits(boolean isAnonymous, long own, int multiple) {
    var ofKeys = isAnonymous ? sum(/* isAnonymous= */ false, Long.MAX_VALUE) : 0;
    return sum(isAnonymous, own) < multiple * Math.max(capacity - ofKeys, capacity / 4);
  }

  private long sum(boolean isAnonymous, long mostPerCaller) {
    return waiting.entrySet().stream()
        .filter(it -> it.getKey().isAnonymous() == isAnonymous)
        .mapToLong(it -> Math.min(it.getValue(), mostPerCaller))
        .sum();
  }
}
