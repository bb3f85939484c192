package network.superblock.libp2p.gossip;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Limits the incomplete frames of all peers together. Over the limit it drops the frame that began
 * first, because the newest sender is rarely at fault. Safe for any thread.
 */
final class ReassemblyBudget {

  /** Puts a frame together. */
  interface FrameReceiver {
    /** Drops the frame and its sender. Any thread may call it, also twice. */
    void giveUp(String reason);
  }

  private final long budget;
  // Their sizes, in the order in which they began.
  private final Map<FrameReceiver, Integer> frames = new LinkedHashMap<>();
  private long bytes;

  ReassemblyBudget(long budget) {
    this.budget = budget;
  }

  /** The receiver's frame takes so many bytes by now; this may end the receiver. */
  void hold(FrameReceiver receiver, int size) {
    held(receiver, size).ifPresent(oldest -> oldest.giveUp("too many incomplete frames"));
  }

  /** The receiver's frame is whole or lost. */
  synchronized void release(FrameReceiver receiver) {
    var gone = frames.remove(receiver);
    if (gone != null) bytes -= gone;
  }

  private synchronized Optional<FrameReceiver> held(FrameReceiver receiver, int size) {
    var before = frames.put(receiver, size);
    bytes += size - (before == null ? 0 : before);
    return bytes <= budget ? Optional.empty() : frames.keySet().stream().findFirst();
  }
}
