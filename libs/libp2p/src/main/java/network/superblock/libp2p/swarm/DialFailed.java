package network.superblock.libp2p.swarm;

import java.io.IOException;

/** A dial failed: the peer is unreachable, has the wrong id, is banned or exceeds a limit. */
public final class DialFailed extends IOException {

  public DialFailed(String message) {
    super(message);
  }

  public DialFailed(String message, Throwable cause) {
    super(message, cause);
  }
}
