package network.superblock.service.jsonrpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import network.superblock.service.security.Caller;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.util.unit.DataSize;
import org.springframework.web.reactive.socket.CloseStatus;
import org.springframework.web.reactive.socket.WebSocketMessage;
import org.springframework.web.reactive.socket.WebSocketSession;
import org.springframework.web.reactive.socket.server.support.HandshakeWebSocketService;
import org.springframework.web.reactive.socket.server.upgrade.ReactorNettyRequestUpgradeStrategy;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.netty.Connection;
import reactor.netty.http.server.WebsocketServerSpec;

/** Serves Ethereum's JSON-RPC over WebSocket, within the same limits as over HTTP. */
public final class JsonRpcSockets {

  private static final int CONNECTIONS_PER_CALLER = 16;
  private static final int FRAME_BYTES = 256 << 10;
  private static final Duration PING = Duration.ofSeconds(30);

  private final JsonRpcServer server;
  private final Supplier<?> head;
  private final HandshakeWebSocketService handshakes;
  private final Map<String, Integer> connections = new ConcurrentHashMap<>();
  private final Sinks.Empty<Void> stopped = Sinks.empty();

  /**
   * Creates a WebSocket endpoint for JSON-RPC.
   *
   * @param server handles the JSON-RPC requests
   * @param head returns a value that changes whenever the chain head does
   * @param maxMessage the maximum size of a message; a longer one closes the connection
   */
  public JsonRpcSockets(JsonRpcServer server, Supplier<?> head, DataSize maxMessage) {
    this.server = server;
    this.head = head;
    var maxBytes = Math.toIntExact(maxMessage.toBytes());
    this.handshakes =
        new HandshakeWebSocketService(
            new ReactorNettyRequestUpgradeStrategy(
                () -> WebsocketServerSpec.builder().maxFramePayloadLength(maxBytes)));
  }

  /** Upgrades a request to a WebSocket, and serves its messages until the connection closes. */
  public Mono<Void> accept(ServerWebExchange exchange) {
    var caller = Caller.of(exchange);
    var channel = channelOf(exchange);
    return handshakes
        .handleRequest(
            exchange,
            session ->
                Mono.using(
                    () -> connections.merge(caller.name().value(), 1, Integer::sum),
                    open ->
                        open > CONNECTIONS_PER_CALLER
                            ? session.close(
                                CloseStatus.POLICY_VIOLATION.withReason("too many connections"))
                            : serve(session, channel, caller),
                    _ ->
                        connections.computeIfPresent(
                            caller.name().value(), (_, open) -> open == 1 ? null : open - 1)))
        .subscribeOn(eventLoopOf(exchange));
  }

  /**
   * Returns the Netty event loop of a request's connection. A WebSocket upgrade must run there: on
   * another thread it races with the client's first frame, and may lose that frame.
   */
  public static Scheduler eventLoopOf(ServerWebExchange exchange) {
    return Schedulers.fromExecutor(channelOf(exchange).eventLoop());
  }

  private static Channel channelOf(ServerWebExchange exchange) {
    Connection connection = ServerHttpRequestDecorator.getNativeRequest(exchange.getRequest());
    return connection.channel();
  }

  /** Closes all WebSockets, for which a graceful shutdown would otherwise wait. */
  public void stop() {
    var _ = stopped.tryEmitEmpty();
  }

  /** Pings keep proxies from closing a quiet connection, and let TCP find a peer that is gone. */
  public static Mono<Void> pings(WebSocketSession session) {
    return session.send(
        Flux.interval(PING)
            .onBackpressureDrop()
            .map(_ -> session.pingMessage(buffers -> buffers.wrap(new byte[0]))));
  }

  private Mono<Void> serve(WebSocketSession session, Channel channel, Caller caller) {
    var subscriptions = new EthSubscriptions(server.methods(), caller, head);
    var serving = server.with((_, method, parameters) -> subscriptions.call(method, parameters));
    var refusing = server.with((_, _, _) -> Mono.error(JsonRpcServer.tooManyRequests()));
    var responses =
        session
            .receive()
            .filter(message -> message.getType() != WebSocketMessage.Type.PONG)
            .map(message -> message.getPayloadAsText().getBytes(UTF_8))
            .concatMap(
                text ->
                    (caller.limiter().acquirePermission() ? serving : refusing)
                        .reply(
                            Flux.just(DefaultDataBufferFactory.sharedInstance.wrap(text)),
                            text.length,
                            caller)
                        .doOnNext(response -> write(channel, response))
                        .then(Mono.fromSupplier(subscriptions::newNotifications)),
                0)
            .doFinally(_ -> subscriptions.close())
            .flatMap(notifications -> notifications, EthSubscriptions.PER_CONNECTION + 1)
            .doOnNext(notification -> write(channel, notification))
            .then();
    return Mono.firstWithSignal(
            responses, pings(session), stopped.asMono(), session.closeStatus().then())
        .onErrorResume(_ -> session.close(CloseStatus.SERVER_ERROR));
  }

  /**
   * Writes a WebSocket message without waiting for the client, so that it counts against the
   * server's limit on unsent bytes. Splits it into small frames, so that a proxy need not buffer
   * all of it. One task writes all frames, so that messages never interleave.
   */
  private static void write(Channel channel, byte[] message) {
    Runnable task =
        () -> {
          for (var from = 0; from < message.length; from += FRAME_BYTES) {
            var size = Math.min(FRAME_BYTES, message.length - from);
            var part = Unpooled.wrappedBuffer(message, from, size);
            var isLast = from + size == message.length;
            var _ =
                channel.write(
                    from == 0
                        ? new TextWebSocketFrame(isLast, 0, part)
                        : new ContinuationWebSocketFrame(isLast, 0, part));
          }
          channel.flush();
        };
    // Always queue the write on Netty's event loop, so that WebSocket messages stay in order.
    channel.eventLoop().execute(task);
  }
}
