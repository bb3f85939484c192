package network.superblock.service.http;

import static java.util.Comparator.comparingInt;
import static java.util.Objects.requireNonNull;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import network.superblock.service.security.ClientAddress;
import org.springframework.boot.reactor.netty.NettyServerCustomizer;
import reactor.netty.NettyPipeline;
import reactor.netty.http.server.HttpServer;

/**
 * Limits the connections that have no open request, because they are unused or have not finished
 * their headers. Above the limit, the address that has the most loses its oldest one. So a new
 * connection is never rejected, and one address cannot evict the others.
 */
final class IdleConnections implements NettyServerCustomizer {

  private final Map<Channel, String> addresses = new HashMap<>();

  /** Each address's idle connections, oldest first. */
  private final Map<String, SequencedSet<Channel>> idle = new LinkedHashMap<>();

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
      var address = ClientAddress.ofPeer(channel.remoteAddress());
      addresses.put(channel, address);
      idle.computeIfAbsent(address, _ -> new LinkedHashSet<>()).add(channel);
      if (addresses.size() <= limit) {
        return;
      }
      oldest = Collections.max(idle.values(), comparingInt(Set::size)).getFirst();
      remove(oldest);
    }
    var _ = oldest.close();
  }

  private synchronized void remove(Channel channel) {
    var address = addresses.remove(channel);
    if (address != null) {
      requireNonNull(idle.get(address)).remove(channel);
      idle.remove(address, Set.of());
    }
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
