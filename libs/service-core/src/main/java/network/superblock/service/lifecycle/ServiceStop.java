package network.superblock.service.lifecycle;

/** Stops a service after a failure from which it cannot recover. */
@FunctionalInterface
public interface ServiceStop {

  /**
   * Logs a fatal failure, and stops the service asynchronously.
   *
   * @param what what could not be done, as the start of a sentence
   */
  void because(String what, Throwable failure);
}
