package network.superblock.libp2p.yamux;

import java.util.function.LongSupplier;

/** Limits how fast a peer opens streams, which costs us more than it costs the peer. */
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
    if (tokens < 1) {
      return false;
    }
    tokens--;
    return true;
  }
}
