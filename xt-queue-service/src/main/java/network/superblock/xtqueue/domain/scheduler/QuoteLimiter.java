package network.superblock.xtqueue.domain.scheduler;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.queue.CallerName;

/**
 * Spreads the quotes for overloaded rollups evenly over time. A commit shortens the backlog by a
 * whole bundle, and a burst of quotes would then delay the block that holds the bundle.
 * Thread-safe. See docs/policy/order.md, "Overload".
 */
public final class QuoteLimiter {

  /** A quote that has started. Its round is its caller's turn among the competing callers. */
  private record Quote(Set<ChainId> chains, CallerName caller, long round, Instant startedAt) {

    /** A quote from the future counts as old too, in case the clock was set back. */
    boolean isWithin(Duration time, Instant now) {
      return Duration.between(startedAt, now).abs().compareTo(time) < 0;
    }
  }

  private final List<Quote> recent = new ArrayList<>();

  /** Returns whether the caller may start a quote for the backlog's rollups now. */
  public synchronized boolean allows(Backlog backlog, CallerName caller, Instant now) {
    return admit(backlog, caller, now).isPresent();
  }

  /** Counts a new quote and returns true, unless the caller may not start one now. */
  public synchronized boolean tryAcquire(Backlog backlog, CallerName caller, Instant now) {
    return admit(backlog, caller, now).map(recent::add).orElse(false);
  }

  /**
   * Quotes are free, so callers take turns: a quote yields only to those whose callers had asked no
   * more often than its own.
   */
  private Optional<Quote> admit(Backlog backlog, CallerName caller, Instant now) {
    recent.removeIf(it -> !it.isWithin(Backlog.PERIOD, now));
    var rivals =
        recent.stream()
            .filter(it -> it.chains().equals(backlog.chains()))
            .filter(it -> it.caller().isAnonymous() == caller.isAnonymous())
            .toList();
    var own = rivals.stream().filter(it -> it.caller().equals(caller)).count();
    var round = 1 + own + backlog.waiting().getOrDefault(caller, 0);
    var ahead =
        rivals.stream()
            .filter(it -> it.isWithin(Backlog.QUOTE_WINDOW, now))
            .filter(it -> it.round() <= round || it.caller().equals(caller))
            .count();
    return Optional.of(new Quote(backlog.chains(), caller, round, now))
        .filter(_ -> backlog.admitsQuote(caller, round, ahead));
  }
}
