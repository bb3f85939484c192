package network.superblock.preconfirmation;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.wire.LruMap;
import network.superblock.preconfirmation.api.SdkConfig;

/** Spreads requests so that no peer is asked more often than it allows. */
final class RequestPacer {

  private static final int MOST = 4096;

  /**
   * Each window starts a tenth late. Otherwise delayed requests could fall into the same window at
   * the peer as the next ones.
   */
  private static final int LATER = 10;

  private final SdkConfig.RequestRate pace;
  private final Map<PeerProtocol, Deque<Long>> starts = new LruMap<>(MOST);

  private record PeerProtocol(PeerId peer, String protocol) {}

  RequestPacer(SdkConfig.RequestRate pace) {
    this.pace = pace;
  }

  /** Books the next free moment; returns how long it is until then. */
  synchronized Duration book(PeerId peer, String protocol, long nowNanos) {
    var booked = starts.computeIfAbsent(new PeerProtocol(peer, protocol), _ -> new ArrayDeque<>());
    var start = nowNanos;
    if (booked.size() >= pace.asked()) {
      var window = pace.window().toNanos();
      var free = booked.removeFirst() + window + window / LATER;
      if (free - nowNanos > 0) {
        start = free;
      }
    }
    booked.addLast(start);
    return Duration.ofNanos(start - nowNanos);
  }
}
