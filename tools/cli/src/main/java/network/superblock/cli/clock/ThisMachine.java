package network.superblock.cli.clock;

import java.time.Instant;

/** Provides this machine's clock. */
public final class ThisMachine {

  private ThisMachine() {}

  public static Instant now() {
    return Instant.now();
  }
}
