package network.superblock.service.simulation;

/** Why the queue simulates. Each purpose has its own capacity, so users cannot starve the queue. */
public enum SimulationPurpose {
  /** The queue plans a bundle, which must be ready in time for the next block. */
  PLAN,
  /** The queue screens one xT, or reads accounts, before it offers the xT. */
  OFFER,
  /** A user has asked the queue to simulate or to prepare an xT. */
  USER;

  /** Returns the name under which a sequencer counts the queue's calls for this purpose. */
  public String callerName() {
    return "service xt-queue-service " + name();
  }
}
