package network.superblock.relayer.simulation;

import static java.util.Comparator.comparing;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;

/** The simulation's clock, its pending actions and its source of randomness. */
final class Timeline {

  static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

  /** Users arrive and faults happen only in this time. */
  static final Duration STORM = Duration.ofMinutes(3);

  private record Action(Instant at, long order, Runnable run) {}

  final Random random;
  private final Queue<Action> actions =
      new PriorityQueue<>(comparing(Action::at).thenComparingLong(Action::order));
  private long order;
  private Instant now = START;
  private Instant disturbedUntil = START;

  Timeline(long seed) {
    this.random = new Random(new SplittableRandom(seed).nextLong());
  }

  Instant now() {
    return now;
  }

  void after(Duration delay, Runnable action) {
    actions.add(new Action(now.plus(delay), order++, action));
  }

  void within(long millis, Runnable action) {
    after(Duration.ofMillis(1 + random.nextLong(millis)), action);
  }

  /** Runs an action up to this many times, at random moments of the storm. */
  void sometimes(int most, Runnable action) {
    for (var i = random.nextInt(most + 1); i > 0; i--) {
      within(STORM.toMillis(), action);
    }
  }

  /** Repeats an action. It slows down once every deadline has long passed. */
  void every(Duration pause, Runnable action) {
    var isQuiet = now.isAfter(START.plus(Duration.ofMinutes(12)));
    after(
        isQuiet ? Duration.ofSeconds(20) : pause,
        () -> {
          action.run();
          every(pause, action);
        });
  }

  /** Switches a fault on up to twice, each time for up to 30 s. */
  void faults(AtomicInteger active) {
    sometimes(
        2,
        () -> {
          var length = Duration.ofMillis(random.nextLong(30_000));
          active.incrementAndGet();
          disturb(length);
          after(length, active::decrementAndGet);
        });
  }

  /** Records that no user can expect its turn for a while. */
  void disturb(Duration length) {
    disturbedUntil = Collections.max(List.of(disturbedUntil, now.plus(length)));
  }

  Instant disturbedUntil() {
    return disturbedUntil;
  }

  boolean oneIn(int chances) {
    return random.nextInt(chances) == 0;
  }

  void runFor(Duration length) {
    while (actions.element().at().isBefore(START.plus(length))) {
      var next = actions.remove();
      now = next.at();
      next.run().run();
    }
  }
}
