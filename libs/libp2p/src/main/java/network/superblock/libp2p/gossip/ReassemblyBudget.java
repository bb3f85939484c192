package network.superblock.libp2p.gossip;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Limits the memory for all peers' partly received gossip frames. Over the limit it drops the
 * oldest frame, because the newest sender is rarely at fault. Thread-safe.
 */
final class ReassemblyBudget {

  interface FrameReceiver {
    /** Drops a partly received gossip frame and disconnects its peer. Thread-safe, idempotent. */
    void abort(String reason);
  }

  private final long budget;
  // The buffered size of each stream's incomplete gossip frame, oldest frame first.
  private final Map<FrameReceiver, Integer> frames = new LinkedHashMap<>();
  private long bytes;

  ReassemblyBudget(long budget) {
    this.budget = budget;
  }

  /**
   * Records the size of a partly received gossip frame. If the total exceeds the memory limit,
   * drops the oldest frame, which may be this one.
   */
  void hold(FrameReceiver receiver, int size) {
    held(receiver, size).ifPresent(oldest -> oldest.abort("too many incomplete frames"));
  }

  /** Releases the memory reserved for a gossip frame once it is fully received or dropped. */
  synchronized void release(FrameReceiver receiver) {
    var gone = frames.remove(receiver);
    if (gone != null) {
      bytes -= gone;
    }
  }

  private synchronized Optional<FrameReceiver> held(FrameReceiver receiver, int size) {
    var before = frames.put(receiver, size);
    bytes += size - (before == null ? 0 : before);
    return bytes <= budget ? Optional.empty() : frames.keySet().stream().findFirst();
  }
}
