package network.superblock.service.security;

import java.util.Optional;
import network.superblock.protocol.queue.CallerName;
import org.springframework.http.HttpHeaders;

/** Recognises requests of the network's own services, which have no API key. */
public interface ServiceCallers {

  /**
   * Names the service that the headers prove to be the caller, or the user for whom it calls. It
   * must not block.
   */
  Optional<CallerName> nameOf(HttpHeaders headers);
}
