package network.superblock.runtime.lifecycle;

/** Orders the start of a service's parts. HTTP starts last, and they stop in reverse order. */
public final class Phases {

  /** Watches over what the service depends on. */
  public static final int DEPENDENCIES = 0;

  /** The service's own work. */
  public static final int ACTIVITIES = 1000;

  private Phases() {}
}
