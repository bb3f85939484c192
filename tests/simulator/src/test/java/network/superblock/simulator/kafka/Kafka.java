package network.superblock.simulator.kafka;

import network.superblock.simulator.Dice;
import network.superblock.simulator.clock.RunningProcess;
import network.superblock.simulator.clock.VirtualClock;

/** The brokers, and the lines that lead to them. What was acknowledged is never lost. */
public final class Kafka {

  /** How often a client tries again to reach the brokers, in milliseconds. */
  static final int RETRY = 50;

  /** How long the publisher's producer tries before it gives a batch up, in milliseconds. */
  static final int DELIVERY_TIMEOUT = 1_500;

  private final VirtualClock clock;
  private final Dice dice;
  private Weather weather;
  private int outages;

  public Kafka(VirtualClock clock, Dice dice, Weather weather) {
    this.clock = clock;
    this.dice = dice;
    this.weather = weather;
  }

  public void become(Weather next) {
    weather = next;
  }

  /** Nobody reaches Kafka for so many milliseconds. */
  public void goAwayFor(long millis) {
    outages++;
    clock.after(millis, () -> outages--);
  }

  public <T> Partition<T> partition(String name) {
    return new Partition<>(this, name);
  }

  VirtualClock clock() {
    return clock;
  }

  /** Does something in the process once it reaches the brokers. */
  public void whenReachedBy(RunningProcess process, Runnable action) {
    if (isReachedBy(process)) {
      action.run();
    } else {
      process.after(RETRY, () -> whenReachedBy(process, action));
    }
  }

  boolean isReachedBy(RunningProcess process) {
    return outages == 0 && !process.hasLostKafka();
  }

  /** How long the next record travels, in milliseconds. */
  int delay() {
    var delay = dice.between(weather.minDelay(), weather.maxDelay());
    return dice.chance(weather.straggle()) ? delay * 30 : delay;
  }

  boolean repeats() {
    return dice.chance(weather.repeat());
  }

  /** How many of so many records arrive whose writer learns nothing; all of them otherwise. */
  Landing landing(int records) {
    return dice.chance(weather.appendFailure())
        ? new Landing(dice.between(0, records), false)
        : new Landing(records, true);
  }

  /**
   * What becomes of a batch.
   *
   * @param records how many of its first records stand in the log
   * @param isKnown whether its writer learns that all do
   */
  record Landing(int records, boolean isKnown) {}
}
