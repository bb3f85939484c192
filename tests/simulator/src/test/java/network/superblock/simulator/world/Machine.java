package network.superblock.simulator.world;

import network.superblock.simulator.Plan;
import network.superblock.simulator.ethereum.ExecutionTime;

/** A machine on which a whole network runs, with the shipped settings. */
enum Machine {
  FAST,
  SLOW_BLOCK_STORE,
  SLOW_KAFKA,
  SLOW_CLIENTS,
  /** It has slow clients too, and blocks of two seconds. */
  LONG_BLOCKS;

  /** Returns about the most swaps that it commits in a second. */
  double capacity() {
    return switch (this) {
      case FAST -> 14;
      case SLOW_BLOCK_STORE, SLOW_CLIENTS -> 6;
      case SLOW_KAFKA, LONG_BLOCKS -> 3;
    };
  }

  Load load(Plan plan) {
    var usual = Settings.SHIPPED;
    return switch (this) {
      case FAST -> new Load(plan, usual, new ExecutionTime(20, 4), new ExecutionTime(20, 4), 10);
      case SLOW_BLOCK_STORE ->
          new Load(plan, usual, new ExecutionTime(30, 5), new ExecutionTime(100, 30), 30);
      case SLOW_KAFKA ->
          new Load(plan, usual, new ExecutionTime(40, 8), new ExecutionTime(100, 10), 80);
      case SLOW_CLIENTS ->
          new Load(plan, usual, new ExecutionTime(60, 8), new ExecutionTime(200, 10), 40);
      case LONG_BLOCKS ->
          new Load(
              plan,
              usual.withSlowBlocks(1),
              new ExecutionTime(60, 8),
              new ExecutionTime(350, 60),
              40);
    };
  }
}
