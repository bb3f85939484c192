package network.superblock.simulator;

import java.util.List;
import network.superblock.simulator.kafka.Weather;

/**
 * What one seed makes of the network.
 *
 * @param opRollups how many of them, from the first on, are OP Stack rollups
 * @param faultySlots how many slots suffer every fault
 * @param calmSlots how many follow without any, in which everything must come right
 * @param xts how many xTs users submit while faults last
 * @param locals how many local transactions each rollup gets while faults last
 * @param accidents how many crashes, pauses and outages there are
 * @param liars how many times a sequencer begins to lie, and at times a planning node or the queue
 * @param hasRollBacks whether L1 replaces blocks and settlement goes back
 * @param isOneAbsent whether a rollup is not registered all the time; never with rollbacks, which
 *     retire whoever is not there
 */
public record Plan(
    long seed,
    int rollups,
    int opRollups,
    int faultySlots,
    int calmSlots,
    int xts,
    int locals,
    int accidents,
    int liars,
    boolean hasRollBacks,
    boolean isOneAbsent,
    Weather weather) {

  private static final int CALM_SLOTS = 5;

  public static Plan of(long seed) {
    var dice = new Dice(seed);
    var hasRollBacks = dice.chance(0.3);
    return new Plan(
        seed,
        dice.pick(List.of(2, 2, 3, 3, 4)),
        /* opRollups= */ 0,
        dice.between(3, 5),
        CALM_SLOTS,
        dice.between(4, 10),
        dice.between(2, 6),
        dice.between(0, 6),
        dice.chance(0.3) ? dice.between(1, 2) : 0,
        hasRollBacks,
        !hasRollBacks && dice.chance(0.3),
        weather(dice));
  }

  /** Nothing goes wrong by chance: the slots before the calm ones wait for one fault on purpose. */
  public static Plan quiet(long seed, int rollups) {
    return quiet(seed, rollups, /* faultySlots= */ 4);
  }

  public static Plan quiet(long seed, int rollups, int faultySlots) {
    return new Plan(
        seed,
        rollups,
        /* opRollups= */ 0,
        faultySlots,
        CALM_SLOTS,
        /* xts= */ 0,
        /* locals= */ 4,
        /* accidents= */ 0,
        /* liars= */ 0,
        /* hasRollBacks= */ false,
        /* isOneAbsent= */ false,
        Weather.CALM);
  }

  /**
   * Makes some or all of the seed's rollups OP Stack rollups. Some histories outlast the timeout.
   */
  public static Plan withOpStack(long seed) {
    var plan = of(seed);
    return plan.withOpRollups(
        1 + (int) (seed % plan.rollups), seed % 7 == 0 ? 9 : plan.faultySlots);
  }

  /** All rollups stay registered, and no sequencer lies. */
  public Plan withOpRollups(int count) {
    return withOpRollups(count, faultySlots);
  }

  private Plan withOpRollups(int count, int slots) {
    return new Plan(
        seed,
        rollups,
        count,
        slots,
        calmSlots,
        xts,
        locals,
        accidents,
        /* liars= */ 0,
        hasRollBacks,
        /* isOneAbsent= */ false,
        weather);
  }

  /** Returns whether only a test makes things happen. */
  public boolean isQuiet() {
    return xts == 0 && accidents == 0;
  }

  private static Weather weather(Dice dice) {
    return new Weather(
        1,
        dice.between(3, dice.chance(0.3) ? 80 : 15),
        dice.between(0, 10) / 1_000.0,
        dice.between(0, 30) / 1_000.0,
        dice.between(0, 30) / 1_000.0);
  }
}
