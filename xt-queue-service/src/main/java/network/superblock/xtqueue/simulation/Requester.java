package network.superblock.xtqueue.simulation;

import network.superblock.service.simulation.SimulationPurpose;

/**
 * Identifies on whose behalf the queue calls a rollup's sequencer, so that the sequencer can serve
 * different requesters round-robin.
 *
 * @param name a user's IP address or API key name, or the queue's own name
 */
record Requester(SimulationPurpose purpose, String name) {

  /** The caller name and purpose that the queue gives a rollup when it plans bundles. */
  static final Requester PLANNER =
      new Requester(SimulationPurpose.PLAN, SimulationPurpose.PLAN.callerName().value());

  /** The caller name and purpose that the queue gives a rollup when it checks a single xT. */
  static final Requester QUEUE =
      new Requester(SimulationPurpose.OFFER, SimulationPurpose.OFFER.callerName().value());

  static Requester user(String name) {
    return new Requester(SimulationPurpose.USER, name);
  }
}
