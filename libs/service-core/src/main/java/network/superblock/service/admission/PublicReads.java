package network.superblock.service.admission;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.protocol.queue.CallerName;
import network.superblock.service.http.ProblemType;
import network.superblock.service.http.ReadQueue;
import network.superblock.service.jsonrpc.FairCalls;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Lets callers take turns at reading a service's database. */
final class PublicReads {

  private static final Duration LONGEST_WAIT = Duration.ofSeconds(10);

  private final ReadTime time = new ReadTime();
  private final FairCalls calls =
      FairCalls.withShortQueue(
          "public-read",
          ReadQueue.CONCURRENCY,
          Admission.STREAMS,
          ChronoUnit.FOREVER.getDuration());

  /**
   * Handles a request when its caller's turn has come. The turn ends when the response begins, so
   * that a client that reads slowly does not hold it. A stream queues again for each further read.
   */
  Mono<Void> serve(CallerName caller, ServerWebExchange exchange, Mono<Void> handler) {
    var ended = new CompletableFuture<Boolean>();
    Runnable end = () -> ended.complete(true);
    exchange.getAttributes().put(PublicReads.class.getName(), end);
    exchange.getResponse().beforeCommit(() -> Mono.fromRunnable(end));
    var began = Sinks.<Void>empty();
    var served =
        Mono.firstWithSignal(began.asMono(), queue(caller, ended::join, began).then())
            .then(handler)
            .doFinally(_ -> end.run());
    return serveLater(caller, served, end);
  }

  /** Gives a handler the {@link ReadQueue} of its caller, for the reads of an event stream. */
  Mono<Void> serveLater(CallerName caller, Mono<Void> handler, Runnable beforeRead) {
    var later =
        new ReadQueue() {
          @Override
          public <T> Mono<T> run(Callable<T> read) {
            beforeRead.run();
            return queue(caller, read, Sinks.empty());
          }
        };
    return handler.contextWrite(context -> context.put(ReadQueue.class, later));
  }

  static void endTurn(ServerWebExchange exchange) {
    exchange.<Runnable>getAttributeOrDefault(PublicReads.class.getName(), () -> {}).run();
  }

  /** Queues a blocking read, and completes {@code began} when it leaves the queue. */
  private <T> Mono<T> queue(CallerName caller, Callable<T> read, Sinks.Empty<Void> began) {
    var late = Mono.delay(LONGEST_WAIT).takeUntilOther(began.asMono());
    return calls
        .run(
            caller.value(),
            () -> {
              var _ = began.tryEmitEmpty();
              return read.call();
            },
            took -> time.charge(caller, took, System.nanoTime()))
        .onErrorMap(JsonRpcException.class, _ -> tooMany())
        .timeout(late.switchIfEmpty(Mono.never()), Mono.error(PublicReads::tooMany));
  }

  private static RuntimeException tooMany() {
    return ProblemType.RATE_LIMITED.exception(
        "Too many reads wait for the database. Send fewer at a time");
  }
}
