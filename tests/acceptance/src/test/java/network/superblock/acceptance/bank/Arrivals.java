package network.superblock.acceptance.bank;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Objects;
import java.util.TreeSet;
import network.superblock.acceptance.Await;
import network.superblock.acceptance.TestDevnet;

/** Notes when blocks or commits come. Safe for many threads. */
final class Arrivals {
  private final TreeSet<Instant> times = new TreeSet<>();

  synchronized void add() {
    times.add(Instant.now());
  }

  synchronized boolean hasOneAfter(Instant time) {
    return times.higher(time) != null;
  }

  /** Returns how long after this time the next one came. One must have come. */
  synchronized Duration waitAfter(Instant time) {
    return Duration.between(time, Objects.requireNonNull(times.higher(time)));
  }

  /** Returns within milliseconds of the next one. */
  void awaitNext(String what) {
    var now = Instant.now();
    Await.within(TestDevnet.LIMIT)
        .alias(what)
        .pollInterval(Duration.ofMillis(5))
        .until(() -> hasOneAfter(now));
  }

  /** Counts the gaps that are open at {@code start} and now, too. */
  synchronized Duration longestGapSince(Instant start) {
    var last = Objects.requireNonNullElse(times.floor(start), start);
    var gaps = new ArrayList<Duration>();
    for (var time : times.tailSet(start)) {
      gaps.add(Duration.between(last, time));
      last = time;
    }
    gaps.add(Duration.between(last, Instant.now()));
    return Collections.max(gaps);
  }
}
