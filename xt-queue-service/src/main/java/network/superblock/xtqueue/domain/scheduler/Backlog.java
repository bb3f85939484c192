package network.superblock.xtqueue.domain.scheduler;

import java.time.Duration;
import java.util.Map;
import java.util.SortedSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.queue.CallerName;

/**
 * The xTs waiting for an overloaded group of rollups. Decides which callers may submit more. See
 * docs/policy/order.md, "Overload".
 *
 * @param capacity how many xTs the group commits in about three seconds
 * @param waiting the number of waiting xTs per caller
 */
public record Backlog(SortedSet<ChainId> chains, int capacity, Map<CallerName, Integer> waiting) {

  /** The capacity is the number of commits in this time. */
  static final Duration PERIOD = Duration.ofSeconds(3);

  /** The rate of quotes is measured over this time, which is short so that they form no burst. */
  static final Duration QUOTE_WINDOW = Duration.ofMillis(500);

  public Backlog {
    waiting = Map.copyOf(waiting);
  }

  /**
   * Returns whether a signed xT of this caller fits. Signed xTs are refused much later than quotes,
   * so that users who have already signed can finish.
   */
  public boolean admitsXt(CallerName caller) {
    return ahead(caller, waiting.getOrDefault(caller, 0) + 1L) < 4 * capacityFor(caller);
  }

  /**
   * Returns whether to start a quote for this caller. While as many xTs wait as the capacity says,
   * quotes start at the rate of commits. A shorter backlog allows up to a third more, and one that
   * is half as long again allows none.
   *
   * @param round the caller's turn, which is one more than its waiting xTs and its recent quotes
   * @param quotesAhead the quotes within the last {@link #QUOTE_WINDOW} that had no later turn
   */
  boolean admitsQuote(CallerName caller, long round, long quotesAhead) {
    var share = capacityFor(caller);
    var free = Math.min(3 * share - 2 * ahead(caller, round), share * 4 / 3);
    return quotesAhead * PERIOD.dividedBy(QUOTE_WINDOW) < free;
  }

  /** Returns the capacity that API keys leave to a caller without one, and at least a quarter. */
  private long capacityFor(CallerName caller) {
    var ofKeys =
        waiting.entrySet().stream()
            .filter(it -> !it.getKey().isAnonymous())
            .mapToLong(Map.Entry::getValue)
            .sum();
    return caller.isAnonymous() ? Math.max(capacity - ofKeys, capacity / 4) : capacity;
  }

  /**
   * Counts the xTs that precede a caller's next one if all callers take turns. The heaviest callers
   * are thus rejected first, so a few callers cannot starve the others. Callers with and without an
   * API key compete only among themselves, because the xTs of keys run first.
   */
  private long ahead(CallerName caller, long round) {
    return waiting.entrySet().stream()
        .filter(other -> caller.isAnonymous() == other.getKey().isAnonymous())
        .mapToLong(other -> Math.min(other.getValue(), round))
        .sum();
  }
}
