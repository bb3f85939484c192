package network.superblock.preconfirmation;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.wire.LruMap;
import network.superblock.preconfirmation.api.SdkConfig;

/** Delays outbound requests to stay within each peer's rate limit. */
final class RequestPacer {

  private static final int MAX_TRACKED = 4096;

  /**
   * Extends each rate-limit window by a tenth. Otherwise network delay could make requests from two
   * windows arrive within one window at the peer.
   */
  private static final int WINDOW_MARGIN_DIVISOR = 10;

  private final SdkConfig.RequestRate outboundRate;
  private final Map<PeerProtocol, Deque<Long>> starts = new LruMap<>(MAX_TRACKED);

  private record PeerProtocol(PeerId peer, String protocol) {}

  RequestPacer(SdkConfig.RequestRate outboundRate) {
    this.outboundRate = outboundRate;
  }

  /** Schedules a request within the peer's rate limit, and returns how long it must wait. */
  synchronized Duration reserve(PeerId peer, String protocol, long nowNanos) {
    var booked = starts.computeIfAbsent(new PeerProtocol(peer, protocol), _ -> new ArrayDeque<>());
    var start = nowNanos;
    if (booked.size() >= outboundRate.asked()) {
      var window = outboundRate.window().toNanos();
      var free = booked.removeFirst() + window + window / WINDOW_MARGIN_DIVISOR;
      if (free - nowNanos > 0) {
        start = free;
      }
    }
    booked.addLast(start);
    return Duration.ofNanos(start - nowNanos);
  }
}
