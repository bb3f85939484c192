package network.superblock.libp2p.gossip;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import network.superblock.libp2p.wire.FrameAssembler;
import network.superblock.libp2p.yamux.YamuxStream;

/**
 * Queues outbound gossipsub RPCs for one peer by priority, up to a byte limit. When full, it evicts
 * only messages relayed for other peers, oldest first.
 */
final class PeerOutbox {

  /**
   * The most bytes that we write ahead into a peer's gossip stream. Further RPCs stay in our own
   * queues, where urgent ones can overtake the others.
   */
  private static final int STREAM_FILL = 64 * 1024;

  private final long budget;
  private final Deque<ByteString> control = new ArrayDeque<>();
  private final Deque<ByteString> own = new ArrayDeque<>();
  private final Deque<ByteString> forwarded = new ArrayDeque<>();
  private Optional<YamuxStream> stream = Optional.empty();
  private long queued;

  PeerOutbox(long budget) {
    this.budget = budget;
  }

  /**
   * Queues an encoded gossipsub RPC for sending to the peer. Thread-safe.
   *
   * @return false if the queue is full and the RPC was dropped
   */
  synchronized boolean offer(ByteString rpc, GossipEffect.Priority priority) {
    while (queued + rpc.size() > budget && !forwarded.isEmpty()) {
      queued -= forwarded.remove().size();
    }
    if (queued + rpc.size() > budget) {
      return false;
    }
    queue(priority).add(rpc);
    queued += rpc.size();
    stream.ifPresent(open -> open.execute(this::flush));
    return true;
  }

  /** Starts sending a peer's queued gossipsub RPCs on this stream. Runs on its event loop. */
  synchronized void attach(YamuxStream open) {
    stream = Optional.of(open);
    flush();
  }

  synchronized void detach() {
    stream = Optional.empty();
  }

  /** Writes a peer's queued gossipsub RPCs to its stream. Runs on the stream's event loop. */
  synchronized void flush() {
    if (stream.isEmpty()) {
      return;
    }
    while (stream.get().isOpen() && stream.get().queuedBytes() < STREAM_FILL) {
      var next = poll();
      if (next.isEmpty()) {
        return;
      }
      stream.get().write(FrameAssembler.frame(next.get()));
      if (stream.isEmpty()) {
        return;
      }
    }
  }

  private Optional<ByteString> poll() {
    for (var queue : List.of(control, own, forwarded)) {
      var head = queue.poll();
      if (head == null) {
        continue;
      }
      queued -= head.size();
      return Optional.of(head);
    }
    return Optional.empty();
  }

  private Deque<ByteString> queue(GossipEffect.Priority priority) {
    return switch (priority) {
      case CONTROL -> control;
      case OWN -> own;
      case FORWARD -> forwarded;
    };
  }
}
