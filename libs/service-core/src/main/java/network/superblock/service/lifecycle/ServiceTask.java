package network.superblock.service.lifecycle;

/** A service's background task, which starts when all its dependencies are available. */
public interface ServiceTask {

  /**
   * Starts this background task and returns. Called again after an {@link UnavailableException},
   * which must leave nothing running; any other exception stops the service.
   */
  void start() throws Exception;

  /** Stops this background task. Also called if {@link #start} failed or never ran. */
  void stop();
}
