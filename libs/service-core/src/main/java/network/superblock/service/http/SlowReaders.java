package network.superblock.service.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.util.concurrent.ScheduledFuture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.reactor.netty.NettyServerCustomizer;
import reactor.netty.http.server.HttpServer;

/**
 * Limits the outbound bytes buffered for slow clients, across HTTP, event streams and WebSockets.
 * Above the limit, closes the connections that have lagged the longest, so slow clients never cause
 * others to be rejected.
 */
public final class SlowReaders implements NettyServerCustomizer {

  private final long maxBytes;
  private final Duration timeout;

  /** The bytes buffered for each slow HTTP client, ordered by when the client fell behind. */
  private final SequencedMap<Channel, Long> behind = new LinkedHashMap<>();

  private long unsent;

  /**
   * Limits the data that one HTTP server buffers for slow clients.
   *
   * @param maxBytes the maximum of unsent bytes across all connections
   * @param timeout how long a lagging connection may go without completing a write
   */
  public SlowReaders(long maxBytes, Duration timeout) {
    this.maxBytes = maxBytes;
    this.timeout = timeout;
  }

  @Override
  public HttpServer apply(HttpServer server) {
    // Count unsent bytes at the head of the Netty pipeline, after encoding and compression.
    return server.doOnChannelInit((_, channel, _) -> channel.pipeline().addFirst(new Backlog()));
  }

  /** Returns the unsent bytes buffered across all of the HTTP server's connections. */
  public synchronized long unsentBytes() {
    return unsent;
  }

  private void record(Channel channel, long bytes) {
    var slowest = new ArrayList<Channel>();
    synchronized (this) {
      var before = bytes == 0 ? behind.remove(channel) : behind.put(channel, bytes);
      unsent += bytes - (before == null ? 0 : before);
      while (unsent > maxBytes) {
        var first = behind.pollFirstEntry();
        unsent -= first.getValue();
        slowest.add(first.getKey());
      }
    }
    slowest.forEach(SlowReaders::reset);
  }

  /**
   * Closes a connection with a TCP reset. A plain close would leave the unread bytes in the kernel.
   */
  private static void reset(Channel channel) {
    channel
        .eventLoop()
        .execute(() -> {
          if (channel.isOpen()) {
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
            // Close the socket directly, so that no Netty handler first sends a WebSocket close
            // frame.
            var _ = channel.pipeline().firstContext().close();
          }
        });
  }

  /** Counts one connection's unsent bytes, on its event loop. */
  private final class Backlog extends ChannelOutboundHandlerAdapter {

    private long bytes;
    private @Nullable ScheduledFuture<?> deadline;

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
      var size = message instanceof ByteBuf buffer ? buffer.readableBytes() : 0;
      bytes += size;
      var written = promise.unvoid();
      written.addListener(_ -> sent(context.channel(), size));
      var _ = context.write(message, written);
    }

    /**
     * Flushes an HTTP connection. If bytes remain unsent, counts them against the server's buffer
     * limit and starts a write timeout. Most responses leave none, and so take no lock.
     */
    @Override
    public void flush(ChannelHandlerContext context) {
      context.flush();
      if (bytes > 0) {
        record(context.channel(), bytes);
        if (deadline == null) {
          startDeadline(context.channel());
        }
      }
    }

    private void sent(Channel channel, int size) {
      bytes -= size;
      if (deadline == null) {
        return;
      }
      deadline.cancel(false);
      deadline = null;
      // A closed connection's unsent bytes must not count against the server's buffer limit, or
      // they could get another client disconnected.
      record(channel, channel.isOpen() ? bytes : 0);
      if (bytes > 0 && channel.isOpen()) {
        startDeadline(channel);
      }
    }

    private void startDeadline(Channel channel) {
      deadline =
          channel
              .eventLoop()
              .schedule(() -> reset(channel), timeout.toMillis(), TimeUnit.MILLISECONDS);
    }
  }
}
