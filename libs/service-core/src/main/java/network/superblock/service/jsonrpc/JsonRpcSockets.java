package network.superblock.service.jsonrpc;

import io.github.resilience4j.ratelimiter.RateLimiter;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import network.superblock.service.security.RateLimits;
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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** Serves Ethereum's JSON-RPC over WebSocket, within the same limits as over HTTP. */
public final class JsonRpcSockets {

  private static final int MAX_SUBSCRIPTIONS = 2_048;
  private static final int CONNECTIONS_PER_CALLER = 16;
  private static final Duration PING = Duration.ofSeconds(30);

  private final BiFunction<String, ArrayNode, Mono<JsonNode>> methods;
  private final Supplier<?> head;
  private final HandshakeWebSocketService handshakes;
  private final Semaphore room = new Semaphore(MAX_SUBSCRIPTIONS);
  private final Map<String, Integer> connections = new ConcurrentHashMap<>();
  private final Sinks.Empty<Void> stopped = Sinks.empty();

  /**
   * Makes a server.
   *
   * @param methods answers calls, as for a {@link JsonRpcServer}
   * @param head gives another value whenever the chain has another head
   * @param maxMessage a longer message closes its connection
   */
  public JsonRpcSockets(
      BiFunction<String, ArrayNode, Mono<JsonNode>> methods,
      Supplier<?> head,
      DataSize maxMessage) {
    this.methods = methods;
    this.head = head;
    var maxBytes = Math.toIntExact(maxMessage.toBytes());
    this.handshakes =
        new HandshakeWebSocketService(
            new ReactorNettyRequestUpgradeStrategy(
                () -> WebsocketServerSpec.builder().maxFramePayloadLength(maxBytes)));
  }

  /** Upgrades a request, and answers its messages until the connection closes. */
  public Mono<Void> accept(ServerWebExchange exchange) {
    var caller = RateLimits.of(exchange);
    return handshakes
        .handleRequest(
            exchange,
            session ->
                Mono.using(
                    () -> connections.merge(caller.getName(), 1, Integer::sum),
                    open ->
                        open > CONNECTIONS_PER_CALLER
                            ? session.close(
                                CloseStatus.POLICY_VIOLATION.withReason("too many connections"))
                            : serve(session, caller),
                    _ ->
                        connections.computeIfPresent(
                            caller.getName(), (_, open) -> open == 1 ? null : open - 1)))
        .subscribeOn(eventLoopOf(exchange));
  }

  /** An upgrade on any other thread races with the caller's first frame, and may lose it. */
  public static Scheduler eventLoopOf(ServerWebExchange exchange) {
    Connection connection = ServerHttpRequestDecorator.getNativeRequest(exchange.getRequest());
    return Schedulers.fromExecutor(connection.channel().eventLoop());
  }

  /** Closes all connections, for which a graceful shutdown would otherwise wait. */
  public void stop() {
    var _ = stopped.tryEmitEmpty();
  }

  private Mono<Void> serve(WebSocketSession session, RateLimiter caller) {
    var subscriptions = new EthSubscriptions(methods, head, room);
    var server = new JsonRpcServer(subscriptions::call);
    var refusing = new JsonRpcServer((_, _) -> Mono.error(JsonRpcServer.tooManyRequests()));
    var answers =
        session
            .receive()
            .filter(message -> message.getType() != WebSocketMessage.Type.PONG)
            .map(WebSocketMessage::getPayloadAsText)
            .concatMap(
                body -> (caller.acquirePermission() ? server : refusing).answer(body, caller))
            .doFinally(_ -> subscriptions.close())
            // A reader that falls behind holds up its own next calls, and few answers wait for it.
            .flatMap(subscriptions::withNotifications, EthSubscriptions.PER_CONNECTION + 1, 1)
            .map(answer -> session.textMessage(answer.toString()));
    // Pings keep proxies from closing a quiet connection, and let TCP find a peer that is gone.
    var pings =
        Flux.interval(PING)
            .onBackpressureDrop()
            .map(_ -> session.pingMessage(buffers -> buffers.wrap(new byte[0])));
    return session
        .send(
            Flux.merge(1, answers, pings)
                .takeUntilOther(stopped.asMono())
                .takeUntilOther(session.closeStatus()))
        .onErrorResume(_ -> session.close(CloseStatus.SERVER_ERROR));
  }
}
