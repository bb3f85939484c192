package network.superblock.libp2p.gossip;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.proto.GossipMessage;

/** A bounded buffer of messages that await validation by the application. */
final class PendingMessages {

  private static final Duration VALIDATION_TIMEOUT = Duration.ofMinutes(2);
  private static final int PENDING_MESSAGES = 2048;
  private static final long PENDING_BYTES = 128L << 20;

  /** The buffer of messages that await validation is divided by this to get each peer's quota. */
  private static final int PEER_SHARE = 4;

  private final LinkedHashMap<LocalId, HeldMessage> pending = new LinkedHashMap<>();
  private final Map<PeerId, Integer> countBySource = new LinkedHashMap<>();
  private final Map<PeerId, Long> bytesBySource = new LinkedHashMap<>();
  private long bytes;

  /** A message awaiting validation, its first sender, and all peers that delivered it. */
  record HeldMessage(
      GossipMessage message, PeerId source, SortedSet<PeerId> carriers, long since) {}

  int size() {
    return pending.size();
  }

  boolean hasCapacity(PeerId source, int size) {
    return pending.size() < PENDING_MESSAGES
        && bytes + size <= PENDING_BYTES
        && countBySource.getOrDefault(source, 0) < PENDING_MESSAGES / PEER_SHARE
        && bytesBySource.getOrDefault(source, 0L) + size <= PENDING_BYTES / PEER_SHARE;
  }

  void add(LocalId id, GossipMessage message, PeerId source, long now) {
    var carriers = new TreeSet<PeerId>();
    carriers.add(source);
    pending.put(id, new HeldMessage(message, source, carriers, now));
    count(source, 1, message.getData().size());
  }

  void carriedBy(LocalId id, PeerId peer) {
    var held = pending.get(id);
    if (held != null) {
      held.carriers().add(peer);
    }
  }

  Optional<HeldMessage> remove(LocalId id) {
    var held = Optional.ofNullable(pending.remove(id));
    held.ifPresent(gone -> count(gone.source(), -1, -gone.message().getData().size()));
    return held;
  }

  /** Drops the messages whose validation has timed out. */
  void expire(long now) {
    while (!pending.isEmpty()
        && now - pending.firstEntry().getValue().since() >= VALIDATION_TIMEOUT.toNanos()) {
      remove(pending.firstEntry().getKey());
    }
  }

  private void count(PeerId source, int messages, long size) {
    bytes += size;
    countBySource.merge(source, messages, Integer::sum);
    bytesBySource.merge(source, size, Long::sum);
    if (countBySource.getOrDefault(source, 0) == 0) {
      countBySource.remove(source);
      bytesBySource.remove(source);
    }
  }
}
