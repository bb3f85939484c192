package network.superblock.service.simulation;

import network.superblock.protocol.queue.CallerName;

/**
 * The reason why the queue requests a simulation. Each reason has its own capacity, so simulations
 * for users cannot starve the queue's own planning.
 */
public enum SimulationPurpose {
  /** The queue simulates to plan a bundle, which must be ready in time for the next block. */
  PLAN,
  /** The queue simulates one xT, or reads accounts, before offering the xT to the publisher. */
  OFFER,
  /** A user has asked the queue to simulate or to prepare an xT. */
  USER;

  /**
   * Returns the caller name for the queue's simulations with this purpose. Sequencers limit each
   * caller separately, so each purpose gets its own capacity.
   */
  public CallerName callerName() {
    return new CallerName.Service("xt-queue-service " + name());
  }
}
