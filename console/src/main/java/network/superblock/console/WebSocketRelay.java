package network.superblock.console;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import java.net.URI;
import network.superblock.service.jsonrpc.JsonRpcSockets;
import org.springframework.web.reactive.socket.CloseStatus;
import org.springframework.web.reactive.socket.WebSocketSession;
import org.springframework.web.reactive.socket.server.support.HandshakeWebSocketService;
import org.springframework.web.reactive.socket.server.upgrade.ReactorNettyRequestUpgradeStrategy;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.client.WebsocketClientSpec;
import reactor.netty.http.server.WebsocketServerSpec;
import reactor.netty.http.websocket.WebsocketInbound;
import reactor.netty.http.websocket.WebsocketOutbound;

/**
 * Proxies a caller's WebSocket to a sequencer. Spring Cloud Gateway's own filter aggregates
 * messages and buffers up to 128. This relay forwards responses frame by frame with backpressure,
 * so they can have any size and a slow reader costs little memory.
 */
final class WebSocketRelay {

  /**
   * The WebSocket frame limit: a sequencer's maximum request size. Its responses are split into
   * smaller frames.
   */
  private static final int LARGEST_FRAME = 1 << 20;

  private static final CloseStatus LOST =
      CloseStatus.SERVER_ERROR.withReason("the connection to the sequencer was lost");

  private final HandshakeWebSocketService handshakes =
      new HandshakeWebSocketService(
          new ReactorNettyRequestUpgradeStrategy(
              () -> WebsocketServerSpec.builder().maxFramePayloadLength(LARGEST_FRAME)));
  private final HttpClient client;
  private final URI sequencer;

  WebSocketRelay(HttpClient client, URI sequencer) {
    this.client = client;
    this.sequencer = sequencer.resolve("/");
  }

  /**
   * Upgrades a request to a WebSocket, and relays it to the sequencer until one side closes.
   *
   * @param forwardedFor the X-Forwarded-For value, the only header that is passed on
   */
  Mono<Void> relay(ServerWebExchange exchange, String forwardedFor) {
    var upstream =
        client
            .headers(headers -> headers.set(Routes.FORWARDED_FOR, forwardedFor))
            .websocket(WebsocketClientSpec.builder().maxFramePayloadLength(LARGEST_FRAME).build())
            .uri(sequencer.toString());
    return handshakes
        .handleRequest(
            exchange,
            caller -> {
              var outbound = Sinks.<WebsocketOutbound>one();
              var responses =
                  upstream
                      .handle((from, to) -> {
                        var _ = outbound.tryEmitValue(to);
                        return responses(from, caller);
                      })
                      .then()
                      .doOnError(_ -> outbound.tryEmitEmpty())
                      .onErrorResume(_ -> JsonRpcSockets.close(caller, LOST));
              // Read at once, because a message may arrive before the sequencer has accepted.
              return Mono.firstWithSignal(requests(caller, outbound.asMono()), responses);
            })
        .subscribeOn(JsonRpcSockets.eventLoopOf(exchange));
  }

  private static Mono<Void> requests(WebSocketSession caller, Mono<WebsocketOutbound> outbound) {
    return JsonRpcSockets.receive(caller)
        .map(text -> new TextWebSocketFrame(Unpooled.wrappedBuffer(text)))
        // A send fails when the sequencer has closed. The other direction then reports its reason.
        .concatMap(
            frame -> outbound.flatMap(to -> to.sendObject(frame).then()).onErrorComplete(), 0)
        .then();
  }

  private static Mono<Void> responses(WebsocketInbound from, WebSocketSession caller) {
    var frames =
        from.receiveFrames()
            // Copy the WebSocket frame, because Reactor Netty releases it when this operator
            // returns.
            .map(frame -> frame.replace(Unpooled.wrappedBuffer(bytesOf(frame))))
            .concatMap(frame -> caller.send(Mono.just(JsonRpcSockets.messageOf(caller, frame))), 0)
            .onErrorComplete()
            .then(from.receiveCloseStatus())
            .map(WebSocketRelay::closeStatus)
            .defaultIfEmpty(LOST)
            .flatMap(status -> JsonRpcSockets.close(caller, status));
    // Send our own WebSocket pings to the client: Reactor Netty does not forward the sequencer's.
    return Mono.firstWithSignal(frames, JsonRpcSockets.pings(caller));
  }

  private static byte[] bytesOf(WebSocketFrame frame) {
    return ByteBufUtil.getBytes(frame.content());
  }

  /**
   * Converts a WebSocket close status, with "server error" in place of a code that may not be sent
   * (RFC 6455, section 7.4.1).
   */
  private static CloseStatus closeStatus(WebSocketCloseStatus status) {
    return WebSocketCloseStatus.isValidStatusCode(status.code())
        ? CloseStatus.create(status.code(), status.reasonText())
        : LOST;
  }
}
