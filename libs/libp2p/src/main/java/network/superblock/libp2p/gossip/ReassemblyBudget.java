package network.superblock.libp2p.gossip;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Limits the incomplete frames of all peers together. Over the limit it drops the frame that began
 * first, because the newest sender is rarely at fault. Safe for any thread.
 */
final class ReassemblyBudget {

  interface FrameReceiver {
    /** Drops the frame and its sender. Any thread may call it, also twice. */
    void giveUp(String reason);
  }

  private final long budget;
  // Holds the frames' sizes, in the order in which the frames began.
  private final Map<FrameReceiver, Integer> frames = new LinkedHashMap<>();
  private long bytes;

  ReassemblyBudget(long budget) {
    this.budget = budget;
  }

  /** Notes the current size of the receiver's frame. This may drop the receiver. */
  void hold(FrameReceiver receiver, int size) {
    held(receiver, size).ifPresent(oldest -> oldest.giveUp("too many incomplete frames"));
  }

  /** Frees the receiver's share, because its frame is complete or lost. */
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
