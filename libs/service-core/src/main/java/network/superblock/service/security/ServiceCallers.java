package network.superblock.service.security;

import java.util.Optional;
import network.superblock.protocol.queue.CallerName;
import org.springframework.http.HttpHeaders;

/** Recognises requests of the network's own services, which have no API key. */
public interface ServiceCallers {

  /**
   * Authenticates a request from another of the network's services by its HTTP headers. Returns
   * that service's name, or the user's if it calls on a user's behalf. Must not block.
   */
  Optional<CallerName> nameOf(HttpHeaders headers);
}
