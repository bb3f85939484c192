package network.superblock.service.lifecycle;

/** A service's own work, which starts when all its dependencies are available. */
public interface ServiceTask {

  /**
   * Starts the work and returns. Called again after an {@link UnavailableException}, which must
   * leave nothing running; any other exception stops the service.
   */
  void start() throws Exception;

  /** Stops this background task. Also called if {@link #start} failed or never ran. */
  void stop();
}
