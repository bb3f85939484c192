package network.superblock.xtqueue.simulation;

import network.superblock.service.simulation.SimulationPurpose;

/**
 * Says for whom the queue calls a rollup. Callers take turns there by their names.
 *
 * @param name a user's address or the name of a user's API key, or else the queue's own name
 */
record Requester(SimulationPurpose purpose, String name) {

  /** The queue plans a bundle. */
  static final Requester PLANNER =
      new Requester(SimulationPurpose.PLAN, SimulationPurpose.PLAN.callerName().value());

  /** The queue calls for itself, to screen an xT and at admission. */
  static final Requester QUEUE =
      new Requester(SimulationPurpose.OFFER, SimulationPurpose.OFFER.callerName().value());

  static Requester user(String name) {
    return new Requester(SimulationPurpose.USER, name);
  }
}
