package network.superblock.service.simulation;

import network.superblock.protocol.queue.CallerName;

/** Why the queue simulates. Each purpose has its own capacity, so users cannot starve the queue. */
public enum SimulationPurpose {
  /** The queue plans a bundle, which must be ready in time for the next block. */
  PLAN,
  /** The queue simulates one xT alone, or reads accounts, before it offers the xT. */
  OFFER,
  /** A user has asked the queue to simulate or to prepare an xT. */
  USER;

  /** Returns the name under which a sequencer counts the queue's calls for this purpose. */
  public CallerName callerName() {
    return new CallerName.Service("xt-queue-service " + name());
  }
}
