package network.superblock.service.http;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.LastHttpContent;
import org.springframework.boot.reactor.netty.NettyServerCustomizer;
import reactor.netty.NettyPipeline;
import reactor.netty.http.server.HttpServer;

/**
 * Makes Netty read from the connection after each HTTP response, to work around reactor-netty issue
 * 4361. Versions 1.3.6 and 1.3.7 stop reading when a pipelined request gets an immediate response,
 * and so never see the next request.
 */
@Sharable
final class KeepAliveReads extends ChannelDuplexHandler implements NettyServerCustomizer {

  @Override
  public HttpServer apply(HttpServer server) {
    return server.doOnChannelInit((_, channel, _) -> {
      var pipeline = channel.pipeline();
      if (pipeline.get(NettyPipeline.HttpTrafficHandler) != null) {
        pipeline.addAfter(NettyPipeline.HttpTrafficHandler, "keepAliveReads", this);
      }
    });
  }

  /** Resumes reading from the connection once the last part of an HTTP response is written. */
  @Override
  @SuppressWarnings("FutureReturnValueIgnored")
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    if (message instanceof LastHttpContent) {
      var written = promise.unvoid();
      written.addListener(_ -> context.executor().execute(context::read));
      context.write(message, written);
    } else {
      context.write(message, promise);
    }
  }
}
