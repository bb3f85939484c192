package network.superblock.xtqueue.domain.scheduler;

import java.time.Duration;
import java.util.function.Supplier;
import network.superblock.protocol.Slot;

/**
 * Sizes a group's bundles so that their decisions arrive before the votes are withdrawn. It expects
 * an attempt to take a fixed time plus a time per gas, and corrects both after each attempt. Gas is
 * the sum of all legs' gas limits, including the draft's. See docs/policy/budgets.md, "The size of
 * a bundle".
 */
final class BundleSizer {

  /** A sequencer withdraws its vote so many milliseconds after the end of its voting time. */
  private static final double UNTIL_WITHDRAWAL = 200;

  /** A sequencer waits so many milliseconds for the response to its withdrawal. */
  private static final long MAX_ROUND_TRIP = 200;

  /**
   * The most that one attempt counts, as a multiple of its expected time. A late attempt counts
   * this much. The limit keeps a process pause or one slow xT from ruining the estimates.
   */
  private static final double MAX_RATIO = 1.5;

  private static final double MIN_RATIO = 0.25;

  /** A bundle of this size corrects the fixed time and the time for its gas by equal amounts. */
  private static final double EVEN_GAS = 6e6;

  /** The budget that a whole block has at least after a commit. */
  private static final long LEAST_GAS = 3_000_000;

  /** The most that this minimum grows to, where the round trip takes a fifth of the block time. */
  private static final long LEAST_GAS_IF_DISTANT = 9_000_000;

  // The first estimates allow about twenty swaps in a block of one second.
  private double fixedMillis = 200;
  private double millisPerGas = 55e-6;

  /** Whether an attempt has corrected the first estimates. */
  private boolean isMeasured;

  /** The moving average of how much longer than expected the attempts took, in milliseconds. */
  private double overrun;

  /** The shortest recent round trip to the leader, in milliseconds. */
  private long roundTrip;

  /** How much longer the first offer of the last slot took to start, in milliseconds. */
  private long sealWait;

  private Slot lastStartedIn = new Slot(0);

  /** The budget that a whole block has even if the estimates allow less. */
  private long leastGas = LEAST_GAS;

  private long gasPerBlock = Long.MAX_VALUE;

  /** The voting time that the last bundle with a whole block had. */
  private Duration wholeTime = Duration.ofMillis(800);

  private final Supplier<Duration> blockTime;

  BundleSizer(Supplier<Duration> blockTime) {
    this.blockTime = blockTime;
  }

  /** Returns the gas that fits in the blocks and in the remaining voting time; may be negative. */
  long budget(Duration left) {
    // The votes themselves must be cast in the voting time, and take three quarters of an attempt.
    var millis = left.toMillis() + Math.min(UNTIL_WITHDRAWAL, left.toMillis() / 3.0);
    // A withdrawal must still reach the leader, and a decision that precedes it must reach us.
    millis += roundTrip;
    var margin = millis / 32 + 3 * overrun;
    return withinBlock((long) ((millis - margin - fixedMillis) / millisPerGas));
  }

  /** Returns the {@link #budget} of a block's first bundle, if that could not start any earlier. */
  long budgetOfWholeBlock(Duration left, Slot slot) {
    wholeTime = left;
    var wait = slot.equals(lastStartedIn) ? 0 : sealWait;
    return Math.max(budget(left.minusMillis(wait)), withinBlock(leastGas));
  }

  /** Returns the budget that the next whole block is likely to have, but never a tiny one. */
  long bundleGas() {
    return Math.max(budget(wholeTime), LEAST_GAS);
  }

  /**
   * Returns whether fixed latency takes most of a bundle's time. If such a bundle is late, a
   * smaller one with a new plan would be late too.
   */
  boolean isSmall(long gas) {
    return gas <= Math.max(leastGas, LEAST_GAS);
  }

  private long withinBlock(long gas) {
    // Leave headroom in the block, as the next xTs may use more gas than the last ones.
    return Math.min(gas, gasPerBlock / 8 * 7);
  }

  /** Caps the size of future bundles, given an estimate of the xT gas that fits in one block. */
  void planned(long fullBlockGas) {
    gasPerBlock = fullBlockGas;
  }

  /** Returns whether a planned bundle's trials can end in the remaining voting time. */
  boolean hasTimeToVote(long gas, Duration left) {
    // Trials take at least a quarter of an attempt.
    return left.toMillis() >= expectedMillis(gas) / 4;
  }

  /**
   * Learns from the time between an offer and its start, and returns how much of it the offer has
   * waited for the last slot's seal (spec row P2).
   */
  Duration started(Slot slot, Duration took) {
    // The estimate rises slowly, because an offer can wait for other reasons too.
    roundTrip = Math.clamp(took.toMillis(), 0, Math.min(roundTrip + 20, MAX_ROUND_TRIP));
    if (slot.equals(lastStartedIn)) {
      return Duration.ZERO;
    }
    lastStartedIn = slot;
    sealWait = Math.max(0, took.toMillis() - roundTrip);
    return Duration.ofMillis(sealWait);
  }

  /** Learns from a commit, which took this long from the start of its planning. */
  void committed(long gas, Duration took) {
    if (!isMeasured) {
      // A machine that is slow at its first bundle is probably slow at executing gas too.
      var slowness = Math.clamp(took.toMillis() / expectedMillis(gas), 1, 2);
      fixedMillis *= slowness;
      millisPerGas *= slowness;
    }
    correct(gas, Math.clamp(took.toMillis() / expectedMillis(gas), MIN_RATIO, MAX_RATIO));
    raiseLeastGas();
  }

  /**
   * Learns from a small bundle that missed its block, but whose plan still held in a later one.
   *
   * @param left the voting time that the bundle had for the block that it missed
   */
  void committedInLaterBlock(long gas, Duration left) {
    // The time includes a wait for that block, so it shows only that the first one was missed.
    if (gas <= budget(left)) {
      correct(gas, MAX_RATIO);
    }
    raiseLeastGas();
  }

  private void raiseLeastGas() {
    // The more of a block that latency takes, the less a bundle's size decides whether it is late.
    var distance = Math.min(1, 5.0 * roundTrip / blockTime.get().toMillis());
    var most = Math.max(LEAST_GAS, (long) (LEAST_GAS_IF_DISTANT * distance));
    leastGas = Math.clamp(leastGas * 5 / 4, LEAST_GAS, most);
  }

  /** Learns from a bundle that ran out of time or block space. */
  void late(long gas) {
    correct(gas, MAX_RATIO);
    leastGas = leastGas * 2 / 3;
  }

  private double expectedMillis(long gas) {
    return fixedMillis + millisPerGas * gas;
  }

  /**
   * Moves the expected time of a bundle to the geometric mean of that time and the measured one. A
   * small bundle corrects mainly the fixed time, and a large one mainly the time per gas.
   *
   * @param ratio the measured time divided by the expected time
   */
  private void correct(long gas, double ratio) {
    isMeasured = true;
    var expected = expectedMillis(gas);
    var correction = expected * (Math.sqrt(ratio) - 1);
    var size = gas / EVEN_GAS;
    var ofFixed = correction / (1 + size * size);
    var ofGas = (correction - ofFixed) / Math.max(1, gas);
    // Corrections are proportional to the estimates, which therefore must stay above zero.
    fixedMillis = Math.max(Math.max(10, fixedMillis / 2), fixedMillis + ofFixed);
    millisPerGas = Math.max(Math.max(1e-6, millisPerGas / 2), millisPerGas + ofGas);
    overrun += (expected * Math.max(0, ratio - 1) - overrun) / 16;
  }
}
