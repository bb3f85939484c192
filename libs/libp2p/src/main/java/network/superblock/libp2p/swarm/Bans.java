package network.superblock.libp2p.swarm;

import java.time.Duration;
import java.util.Map;
import java.util.function.LongSupplier;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.wire.LruMap;

/** Tracks banned peers until their bans end. When it is full, it drops the oldest ban. */
final class Bans {

  private static final int MAX_BANS = 10_000;

  private final LongSupplier ticker;
  private final Map<PeerId, Long> until = new LruMap<>(MAX_BANS);

  Bans(LongSupplier ticker) {
    this.ticker = ticker;
  }

  synchronized void ban(PeerId peer, Duration time) {

    until.put(peer, ticker.getAsLong() + time.toNanos());
  }

  synchronized boolean isBanned(PeerId peer) {
    var end = until.get(peer);
    return end != null && ticker.getAsLong() - end < 0;
  }
}
