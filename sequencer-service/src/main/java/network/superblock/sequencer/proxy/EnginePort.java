package network.superblock.sequencer.proxy;

import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import network.superblock.clients.execution.geth.EngineToken;
import network.superblock.sequencer.proxy.engine.EngineCall;
import network.superblock.sequencer.proxy.engine.EngineResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.resources.LoopResources;

/**
 * Serves the Engine API to op-node over HTTP, on threads that users' requests cannot occupy. A
 * request without a valid JWT is rejected unread, unless it is small enough to be op-batcher's
 * {@code miner_setMaxDASize}, which carries no JWT.
 */
final class EnginePort implements AutoCloseable {

  /** The maximum request size: twice op-geth's and op-reth's, so that theirs applies first. */
  static final int LARGEST_REQUEST = 256 << 20;

  /** The idle connection timeout. Exceeds op-node's 90 s, so op-node always closes first. */
  private static final Duration IDLE = Duration.ofMinutes(2);

  private static final Logger log = LoggerFactory.getLogger(EnginePort.class);

  private final EngineToken token;
  private final BatcherThrottle throttle;
  private final Function<EngineCall, EngineResponse> proxy;
  private final LoopResources loop = LoopResources.create("engine-port", 1, /* daemon= */ true);
  private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
  private final ExecutorService calls =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("engine-call-", 0).factory());
  private final DisposableServer server;

  /** Starts the Engine API server. {@code proxy} gets a thread per call, and may block. */
  EnginePort(
      InetSocketAddress address,
      EngineToken token,
      Function<EngineCall, EngineResponse> proxy,
      BatcherThrottle throttle) {
    this.token = token;
    this.throttle = throttle;
    this.proxy = proxy;
    this.server =
        HttpServer.create()
            .bindAddress(() -> address)
            .runOn(loop)
            .idleTimeout(IDLE)
            .doOnChannelInit((_, channel, _) -> connections.add(channel))
            .handle(this::serve)
            .bindNow();
  }

  private Mono<Void> serve(HttpServerRequest request, HttpServerResponse response) {
    var refusal = token.refusal(request.requestHeaders().get(HttpHeaderNames.AUTHORIZATION, ""));
    if (refusal.isPresent()) {
      return handleThrottle(request)
          .singleOptional()
          .flatMap(reply ->
              send(
                  response.keepAlive(reply.isPresent()),
                  reply.orElseGet(() -> EngineResponse.text(401, refusal.get()))));
    }
    if (!request.method().equals(HttpMethod.POST)) {
      return send(response.keepAlive(false), EngineResponse.text(405, "use POST over HTTP"));
    }
    return request
        .receive()
        .asByteArray()
        .collect(ByteArrayOutputStream::new, EnginePort::append)
        .flatMap(body ->
            Mono.fromFuture(CompletableFuture.supplyAsync(() -> reply(body.toByteArray()), calls)))
        .onErrorResume(
            TooLargeException.class,
            _ -> {
              response.keepAlive(false);
              return Mono.just(EngineResponse.text(413, "the request is too large"));
            })
        .flatMap(reply -> send(response, reply));
  }

  private Mono<EngineResponse> handleThrottle(HttpServerRequest request) {
    var headers = request.requestHeaders();
    if (headers.contains(HttpHeaderNames.TRANSFER_ENCODING)
        || headers.getInt(HttpHeaderNames.CONTENT_LENGTH, Integer.MAX_VALUE)
            > BatcherThrottle.LARGEST_CALL) {
      return Mono.empty();
    }
    return request
        .receive()
        .aggregate()
        .asByteArray()
        .timeout(EngineProxy.OP_NODE_TIMEOUT, Mono.empty())
        .flatMap(body -> Mono.justOrEmpty(throttle.handle(new EngineCall(body))));
  }

  private EngineResponse reply(byte[] body) {
    try {
      return proxy.apply(new EngineCall(body));
    } catch (RuntimeException e) {
      log.error("a call of op-node failed", e);
      return EngineResponse.text(500, "an internal error; see the sequencer's log");
    }
  }

  private static void append(ByteArrayOutputStream body, byte[] more) {
    if (more.length > LARGEST_REQUEST - body.size()) {
      throw new TooLargeException();
    }
    body.writeBytes(more);
  }

  private static Mono<Void> send(HttpServerResponse response, EngineResponse reply) {
    return response
        .status(reply.status())
        .header(HttpHeaderNames.CONTENT_TYPE, reply.contentType())
        .sendByteArray(Mono.just(reply.body()))
        .then();
  }

  @Override
  public void close() {
    server.disposeNow();
    connections.close().awaitUninterruptibly();
    calls.shutdownNow();
    loop.disposeLater(Duration.ZERO, Duration.ofSeconds(1)).block();
  }

  private static final class TooLargeException extends RuntimeException {}
}
