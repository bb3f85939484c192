package network.superblock.service.lifecycle;

/** The Spring lifecycle phases: dependencies start first, then background tasks, then HTTP. */
public final class Phases {

  public static final int DEPENDENCIES = 0;

  public static final int SERVICE_TASKS = 1000;

  private Phases() {}
}
