package network.superblock.libp2p.yamux;

import java.util.function.LongSupplier;

/**
 * A token bucket over the streams that a peer opens: opening and resetting is cheap for it only.
 */
final class OpenRate {

  private static final int BURST_SECONDS = 5;

  private final double perNano;
  private final double capacity;
  private final LongSupplier ticker;
  private double tokens;
  private long filledAt;

  OpenRate(int perSecond, LongSupplier ticker) {
    this.perNano = perSecond / 1e9;
    this.capacity = (double) perSecond * BURST_SECONDS;
    this.ticker = ticker;
    this.tokens = capacity;
    this.filledAt = ticker.getAsLong();
  }

  boolean take() {
    var now = ticker.getAsLong();
    tokens = Math.min(capacity, tokens + (now - filledAt) * perNano);
    filledAt = now;
    if (tokens < 1) return false;
    tokens--;
    return true;
  }
}
