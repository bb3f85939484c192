package network.superblock.xtqueue.simulation;

/** Tells the simulator when bundles need the processor more than new quotes do. */
@FunctionalInterface
public interface RecentOverload {

  /** Returns whether a group of rollups is overloaded, or was a few blocks ago. */
  boolean isRecent();
}
