package network.superblock.simulator;

import java.util.Optional;
import java.util.function.Consumer;
import network.superblock.simulator.world.Report;
import network.superblock.simulator.world.World;

/** One seed, one history. */
public final class Simulation {

  private Simulation() {}

  /**
   * Runs the seed's history to its end.
   *
   * @throws SimulationFailedException if an invariant is broken, or a service gives up; it names
   *     the seed
   */
  public static Report run(long seed, Parts parts) {
    return run(seed, new World(Plan.of(seed), parts));
  }

  /** As above, with OP Stack rollups among the seed's rollups. */
  public static Report runOnOpStack(long seed, Parts parts, Optional<Consumer<String>> narrator) {
    var world = new World(Plan.withOpStack(seed), parts);
    narrator.ifPresent(world::narrate);
    return run(seed, world);
  }

  /** As above, and tells every record of every topic, a line each. */
  public static Report run(long seed, Parts parts, Consumer<String> narrator) {
    var world = new World(Plan.of(seed), parts);
    world.narrate(narrator);
    return run(seed, world);
  }

  private static Report run(long seed, World world) {
    try {
      return world.run();
    } catch (RuntimeException broken) {
      throw new SimulationFailedException(seed, broken);
    }
  }
}
