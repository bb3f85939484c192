package network.superblock.service.security;

import java.util.Optional;
import network.superblock.protocol.queue.CallerName;
import org.springframework.http.HttpHeaders;

/** Recognises requests of the network's own services, which have no API key. */
public interface ServiceCallers {

  /**
   * Authenticates a service by its headers, and returns its name or that of the user on whose
   * behalf it calls. Must not block.
   */
  Optional<CallerName> nameOf(HttpHeaders headers);
}
