package network.superblock.devnet.service;

import java.util.function.Consumer;

public interface ServiceHost {

  /**
   * Starts a service without waiting for readiness. Closing the result stops it.
   *
   * @param ended called with the reason if the service exits unexpectedly
   */
  StartedService start(ServiceSpec service, Consumer<String> ended);

  interface StartedService extends AutoCloseable {

    @Override
    void close();
  }
}
