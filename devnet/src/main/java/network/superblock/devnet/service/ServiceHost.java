package network.superblock.devnet.service;

import java.util.function.Consumer;

/** Runs services. */
public interface ServiceHost {

  /**
   * Starts a service; it may not be ready yet. To close what is returned stops it.
   *
   * @param ended is told why, when the service ends without having been closed
   */
  Running start(ServiceSpec service, Consumer<String> ended);

  /** A service that was started. */
  interface Running extends AutoCloseable {

    @Override
    void close();
  }
}
