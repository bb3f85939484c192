package network.superblock.preconfirmation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import network.superblock.ethereum.Hash32;
import network.superblock.preconfirmation.api.SdkConfig;

/** Schedules requests for missing transaction lists, retrying indefinitely with back-off. */
final class FetchSchedule {

  /** The maximum number of transaction lists waiting to be fetched from peers. */
  static final int MAX_TRACKED = 4096;

  /** Orders fetches by fewest attempts, so unavailable transaction lists starve no others. */
  private static final Comparator<FetchAttempt> BY_TRIES =
      Comparator.comparingInt(FetchAttempt::count).thenComparingLong(FetchAttempt::number);

  private static final Comparator<FetchAttempt> BY_TIME =
      Comparator.comparing(FetchAttempt::next).thenComparingLong(FetchAttempt::number);

  private final SdkConfig.Timeouts timeouts;
  private final Map<Hash32, FetchAttempt> attempts = new LinkedHashMap<>();
  private final NavigableSet<FetchAttempt> waiting = new TreeSet<>(BY_TIME);
  private final NavigableSet<FetchAttempt> ready = new TreeSet<>(BY_TRIES);
  private long numbered;
  private int running;
  private boolean wasFull;

  /** The retry state for fetching one transaction list from peers. */
  private record FetchAttempt(Hash32 hash, long number, int count, Instant next, boolean running) {}

  /** A transaction list that is due to be fetched, and the number of earlier attempts. */
  record DueList(Hash32 hash, int attempt) {}

  FetchSchedule(SdkConfig.Timeouts timeouts) {
    this.timeouts = timeouts;
  }

  /**
   * Sets which transaction lists are missing and must be fetched from peers.
   *
   * @param timeout the delay before the first request, during which gossip may deliver the list
   */
  synchronized void setMissing(Collection<Hash32> missing, Instant now, Duration timeout) {
    var current = new HashSet<>(missing);
    List.copyOf(attempts.keySet()).stream()
        .filter(hash -> !current.contains(hash))
        .forEach(this::found);
    // Delay the first request for a transaction list, because gossip may still deliver it. Skip the
    // delay when working off a backlog, whose lists are too old to arrive by gossip.
    var next = wasFull ? now : now.plus(timeout);
    for (var hash : missing) {
      if (!attempts.containsKey(hash)) {
        put(new FetchAttempt(hash, numbered++, 0, next, false));
      }
    }
    wasFull = missing.size() >= MAX_TRACKED;
  }

  /** Returns the missing transaction lists to fetch from peers now, within the request limit. */
  synchronized List<DueList> due(Instant now, int maxInFlight) {
    while (!waiting.isEmpty() && !now.isBefore(waiting.first().next())) {
      ready.add(waiting.removeFirst());
    }
    var due = new ArrayList<DueList>();
    while (running < maxInFlight && !ready.isEmpty()) {
      var attempt = ready.removeFirst();
      due.add(new DueList(attempt.hash(), attempt.count()));
      put(
          new FetchAttempt(
              attempt.hash(), attempt.number(), attempt.count() + 1, attempt.next(), true));
    }
    return due;
  }

  synchronized void failed(Hash32 hash, Instant now) {
    var attempt = attempts.get(hash);
    if (attempt == null) {
      return;
    }
    found(hash);
    var next = now.plus(timeouts.backOff(Math.max(attempt.count() - 1, 0)));
    put(new FetchAttempt(hash, attempt.number(), attempt.count(), next, false));
  }

  synchronized void found(Hash32 hash) {
    var gone = attempts.remove(hash);
    if (gone == null) {
      return;
    }
    if (gone.running()) {
      running--;
    }
    waiting.remove(gone);
    ready.remove(gone);
  }

  private void put(FetchAttempt attempt) {
    attempts.put(attempt.hash(), attempt);
    if (attempt.running()) {
      running++;
    } else {
      waiting.add(attempt);
    }
  }

  synchronized boolean isEmpty() {
    return attempts.isEmpty();
  }
}
