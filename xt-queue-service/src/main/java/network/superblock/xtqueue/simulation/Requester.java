package network.superblock.xtqueue.simulation;

import network.superblock.service.simulation.SimulationPurpose;

/**
 * The party on whose behalf the queue calls a rollup, which serves names round-robin.
 *
 * @param name a user's IP address or API key name, or the queue's own name
 */
record Requester(SimulationPurpose purpose, String name) {

  /** The requester for bundle planning. */
  static final Requester PLANNER =
      new Requester(SimulationPurpose.PLAN, SimulationPurpose.PLAN.callerName().value());

  /** The requester for the queue's own solo simulations and admission checks. */
  static final Requester QUEUE =
      new Requester(SimulationPurpose.OFFER, SimulationPurpose.OFFER.callerName().value());

  static Requester user(String name) {
    return new Requester(SimulationPurpose.USER, name);
  }
}
