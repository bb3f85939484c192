package network.superblock.service.clock;

import java.time.Instant;
import java.time.InstantSource;

/** The machine's clock. All other code gets its time from an injected clock. */
public final class WallClock implements InstantSource {

  @Override
  public Instant instant() {
    return InstantSource.system().instant();
  }
}
