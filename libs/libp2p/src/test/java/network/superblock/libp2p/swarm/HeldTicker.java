package network.superblock.libp2p.swarm;

import java.time.Duration;
import java.util.function.LongSupplier;

/** A clock that moves when the test says so. */
public final class HeldTicker implements LongSupplier {

  private long nanos;

  public void advance(Duration time) {
    nanos += time.toNanos();
  }

  @Override
  public long getAsLong() {
    return nanos;
  }
}
