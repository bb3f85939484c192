package network.superblock.service.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.MessageToMessageEncoder;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.boot.reactor.netty.NettyServerCustomizer;
import org.springframework.http.MediaType;
import reactor.netty.NettyPipeline;
import reactor.netty.http.server.HttpServer;
import tools.jackson.databind.json.JsonMapper;

/**
 * Adds an RFC 9457 {@code bad-request} body to empty HTTP error responses. They come from Netty's
 * decoder, Spring's URL parser and Spring Security's firewall, which bypass our error handler.
 */
@Sharable
final class UnreadableRequests extends MessageToMessageEncoder<FullHttpResponse>
    implements NettyServerCustomizer {

  private static final Map<HttpResponseStatus, String> DETAILS =
      Map.of(
          HttpResponseStatus.BAD_REQUEST,
          "The method, the address or a header is malformed, or has a forbidden character",
          HttpResponseStatus.REQUEST_URI_TOO_LONG,
          "The address is too long",
          HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE,
          "The headers are too large");

  private final JsonMapper json;

  UnreadableRequests(JsonMapper json) {
    this.json = json;
  }

  @Override
  public HttpServer apply(HttpServer server) {
    return server.doOnChannelInit((_, channel, _) -> {
      var pipeline = channel.pipeline();
      if (pipeline.get(NettyPipeline.HttpTrafficHandler) != null) {
        pipeline.addBefore(NettyPipeline.HttpTrafficHandler, "unreadableRequests", this);
      }
    });
  }

  @Override
  public boolean acceptOutboundMessage(Object message) {
    return message instanceof FullHttpResponse response
        && DETAILS.containsKey(response.status())
        && !response.content().isReadable()
        && !response.headers().contains(HttpHeaderNames.CONTENT_TYPE);
  }

  @Override
  protected void encode(ChannelHandlerContext context, FullHttpResponse empty, List<Object> out) {
    var detail = Objects.requireNonNull(DETAILS.get(empty.status()));
    var body = json.writeValueAsBytes(ProblemType.BAD_REQUEST.detail(detail));
    var response = empty.replace(Unpooled.wrappedBuffer(body));
    response.setStatus(HttpResponseStatus.BAD_REQUEST);
    response.headers().set(HttpHeaderNames.CONTENT_TYPE, MediaType.APPLICATION_PROBLEM_JSON_VALUE);
    HttpUtil.setContentLength(response, body.length);
    out.add(response);
  }
}
