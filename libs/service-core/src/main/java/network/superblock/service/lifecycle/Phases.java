package network.superblock.service.lifecycle;

/** Orders the start of a service's parts. HTTP starts last, and they stop in reverse order. */
public final class Phases {

  public static final int DEPENDENCIES = 0;

  public static final int SERVICE_TASKS = 1000;

  private Phases() {}
}
