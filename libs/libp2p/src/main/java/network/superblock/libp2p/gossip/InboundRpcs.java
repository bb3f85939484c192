package network.superblock.libp2p.gossip;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.libp2p.gossip.api.GossipConfig;
import network.superblock.libp2p.proto.Rpc;
import network.superblock.libp2p.swarm.Connection;
import network.superblock.libp2p.wire.FrameAssembler;
import network.superblock.libp2p.wire.ProtocolViolation;
import network.superblock.libp2p.yamux.StreamListener;
import network.superblock.libp2p.yamux.YamuxStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a peer's inbound gossip stream. For back-pressure, the receive window is replenished only
 * after the router has processed an RPC, so a peer cannot fill the router's queue.
 */
final class InboundRpcs implements StreamListener, ReassemblyBudget.FrameReceiver {

  private static final Logger log = LoggerFactory.getLogger(InboundRpcs.class);

  /** Limits a gossip stream's queued RPCs by count, since even tiny ones have memory overhead. */
  private static final int MAX_WAITING = 8192;

  /** Extend the yamux receive window in steps of this size, as each update wakes the event loop. */
  private static final int WINDOW_UPDATE_BYTES = 16 * 1024;

  @FunctionalInterface
  interface RpcSink {
    void accept(Connection from, Rpc rpc, Runnable done);
  }

  private final Connection connection;
  private final YamuxStream stream;
  private final FrameAssembler frames = new FrameAssembler(GossipConfig.MAX_RPC_BYTES);
  private final ReassemblyBudget reassembly;
  private final RpcSink sink;
  private final AtomicInteger waiting = new AtomicInteger();
  private final AtomicInteger processedBytes = new AtomicInteger();

  InboundRpcs(
      Connection connection, YamuxStream stream, ReassemblyBudget reassembly, RpcSink sink) {
    this.connection = connection;
    this.stream = stream;

    this.reassembly = reassembly;
    this.sink = sink;
  }

  @Override
  public void received(YamuxStream from, ByteBuf bytes) {
    try {
      while (bytes.isReadable()) {
        var before = bytes.readableBytes();
        var frame = frames.next(bytes);
        var taken = before - bytes.readableBytes();
        if (frame.isPresent()) {
          dispatch(frame.get(), taken);
        } else {
          stream.consumed(taken);
        }
      }
    } catch (ProtocolViolation e) {
      log.debug("gossip of {}: {}", connection.peer(), e.getMessage());
      connection.close();
      throw e;
    }
    // Reserve memory for an incomplete gossip frame only at the end of this method, because
    // exceeding the memory limit may reset this stream.
    if (frames.held() > 0) {
      reassembly.hold(this, frames.held());
    }
  }

  @Override
  public void abort(String reason) {
    log.debug("gossip of {}: {}", connection.peer(), reason);
    stream.execute(() -> {
      stream.reset();
      connection.close();
    });
  }

  @Override
  public void remoteClosed(YamuxStream from) {
    // Reset a gossip stream that ends mid-frame, to free the partial frame's buffer.
    if (frames.held() > 0) {
      stream.reset();
    } else {
      stream.closeWrite();
    }
  }

  @Override
  public void aborted(YamuxStream from) {
    reassembly.release(this);
  }

  private void dispatch(ByteString frame, int taken) {
    reassembly.release(this);
    if (waiting.incrementAndGet() > MAX_WAITING) {
      throw new ProtocolViolation("too many RPCs");
    }
    sink.accept(
        connection,
        RpcCodec.decode(frame),
        () -> {
          waiting.decrementAndGet();
          var returned = processedBytes.addAndGet(taken);
          if (returned < WINDOW_UPDATE_BYTES) {
            return;
          }
          processedBytes.addAndGet(-returned);
          stream.execute(() -> stream.consumed(returned));
        });
  }
}
