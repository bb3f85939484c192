package network.superblock.service.lifecycle;

/** A service's background task, which starts when all its dependencies are available. */
public interface ServiceTask {

  /**
   * Starts this background task without waiting for it to finish. If it throws an {@link
   * UnavailableException}, it must leave nothing running, because it will be called again. Any
   * other exception stops the service.
   */
  void start() throws Exception;

  /** Stops this background task. Also called if {@link #start} failed or never ran. */
  void stop();
}
