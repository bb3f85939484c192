package network.superblock.service.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.springframework.boot.reactor.netty.NettyServerCustomizer;
import reactor.netty.NettyPipeline;
import reactor.netty.http.server.HttpServer;

/**
 * Limits the connections that have no open request, because they are unused or have not finished
 * their headers. Above the limit, closes the one that has been idle the longest, so that a new
 * connection is never rejected.
 */
final class IdleConnections implements NettyServerCustomizer {

  private final SequencedSet<Channel> idle = new LinkedHashSet<>();
  private final int limit;

  IdleConnections(int limit) {
    this.limit = limit;
  }

  @Override
  public HttpServer apply(HttpServer server) {
    return server.doOnChannelInit((_, channel, _) -> {
      var pipeline = channel.pipeline();
      if (pipeline.get(NettyPipeline.HttpTrafficHandler) != null) {
        pipeline.addAfter(NettyPipeline.HttpTrafficHandler, "idleConnections", new OpenRequests());
        channel.closeFuture().addListener(_ -> remove(channel));
        add(channel);
      }
    });
  }

  private void add(Channel channel) {
    Channel oldest;
    synchronized (this) {
      idle.add(channel);
      if (idle.size() <= limit) {
        return;
      }
      oldest = idle.removeFirst();
    }
    var _ = oldest.close();
  }

  private synchronized void remove(Channel channel) {
    idle.remove(channel);
  }

  /** Counts one connection's open requests, on its event loop. A WebSocket's never ends. */
  private final class OpenRequests extends ChannelDuplexHandler {

    private int open;

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (message instanceof HttpRequest && open++ == 0) {
        remove(context.channel());
      }
      context.fireChannelRead(message);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
      var isInterim =
          message instanceof HttpResponse response
              && response.status().codeClass() == HttpStatusClass.INFORMATIONAL;
      var written = promise;
      if (message instanceof LastHttpContent && !isInterim) {
        written = promise.unvoid();
        written.addListener(_ -> responded(context.channel()));
      }
      var _ = context.write(message, written);
    }

    private void responded(Channel channel) {
      if (--open == 0 && channel.isOpen()) {
        add(channel);
      }
    }
  }
}
