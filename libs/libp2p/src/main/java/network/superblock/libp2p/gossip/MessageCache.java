package network.superblock.libp2p.gossip;

import com.google.protobuf.ByteString;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.proto.GossipMessage;

/** Caches recent messages to serve IWANT requests. Evicts the oldest when full. */
final class MessageCache {

  /** The estimated memory overhead of a cached message, in bytes. */
  private static final int OVERHEAD = 512;

  private final int length;
  private final int advertised;
  private final long budget;
  // Cached gossip messages by id, oldest first.
  private final LinkedHashMap<ByteString, CachedMessage> entries = new LinkedHashMap<>();
  private long beat;
  private long bytes;

  private record CachedMessage(
      ByteString id, GossipMessage message, long beat, Map<PeerId, Integer> sent) {

    int size() {
      return message.getData().size() + OVERHEAD;
    }
  }

  /**
   * Caches gossip messages for {@code length} gossipsub heartbeats, and advertises their ids with
   * IHAVE during the first {@code advertised} heartbeats.
   */
  MessageCache(int length, int advertised, long budget) {
    this.length = length;
    this.advertised = advertised;
    this.budget = budget;
  }

  void put(ByteString id, GossipMessage message) {
    var entry = new CachedMessage(id, message, beat, new HashMap<>());
    if (entries.putIfAbsent(id, entry) != null) {
      return;
    }
    bytes += entry.size();
    while (bytes > budget) {
      removeOldest();
    }
  }

  /** Returns a cached gossip message for an IWANT, at most {@code maxRequests} times per peer. */
  Optional<GossipMessage> request(ByteString id, PeerId peer, int maxRequests) {
    var entry = entries.get(id);
    if (entry == null || entry.sent().merge(peer, 1, Integer::sum) > maxRequests) {
      return Optional.empty();
    }
    return Optional.of(entry.message());
  }

  /** Returns the ids of a topic's recent messages to advertise with IHAVE, newest first. */
  List<ByteString> recent(String topic) {
    return entries.sequencedValues().reversed().stream()
        .takeWhile(entry -> beat - entry.beat() < advertised)
        .filter(entry -> entry.message().getTopic().equals(topic))
        .map(CachedMessage::id)
        .toList();
  }

  void shift() {
    beat++;
    while (!entries.isEmpty() && beat - entries.firstEntry().getValue().beat() >= length) {
      removeOldest();
    }
  }

  private void removeOldest() {
    bytes -= entries.pollFirstEntry().getValue().size();
  }
}
