package network.superblock.devnet.service;

import java.util.function.Consumer;

public interface ServiceHost {

  /**
   * Starts a service; it may not be ready yet. Closing the result stops it.
   *
   * @param ended is told why, when the service ends without having been closed
   */
  StartedService start(ServiceSpec service, Consumer<String> ended);

  interface StartedService extends AutoCloseable {

    @Override
    void close();
  }
}
