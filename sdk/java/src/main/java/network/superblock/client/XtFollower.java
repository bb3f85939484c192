package network.superblock.client;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Predicate;
import network.superblock.api.xt.EventReport;
import network.superblock.api.xt.XtReport;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import org.jspecify.annotations.Nullable;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.retry.Retry;

/** Follows one xT's event stream for one waiting caller, across outages of the network. */
final class XtFollower {

  private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

  /**
   * The queue's endpoints for following an xT. They are non-blocking, so that one overall timeout
   * can cancel any request in flight.
   */
  @HttpExchange("/api/v1/xts/{xt}")
  interface Calls {

    @GetExchange
    Mono<XtReport> report(@PathVariable XtId xt);

    @GetExchange(url = "/events", accept = "text/event-stream")
    Flux<ServerSentEvent<EventReport>> events(
        @PathVariable XtId xt,
        @RequestHeader(name = "Last-Event-ID", required = false) @Nullable Long after);
  }

  private final Calls calls;
  private final XtId xt;
  private volatile @Nullable Long lastEvent;
  private volatile String lastState = "the network has sent no event";
  private volatile @Nullable String outage;

  XtFollower(Calls calls, XtId xt) {
    this.calls = calls;
    this.xt = xt;
  }

  /** Emits each event once. Reconnects when the stream ends, as it does on server shutdown. */
  Flux<EventReport> events() {
    return Flux.defer(() -> calls.events(xt, lastEvent))
        .retryWhen(whileTemporary())
        .repeatWhen(ends -> ends.delayElements(FIRST_PAUSE))
        .<EventReport>handle((frame, sink) -> {
          outage = null;
          var event = frame.data();
          if (event != null) {
            lastEvent = event.id();
            lastState = "it is " + XtException.inWords(event.status(), event.reason());
            sink.next(event);
          }
        });
  }

  /**
   * Waits for the xT to reach a wanted status, and returns its state. The event stream replays past
   * events, which a rollback may have undone, so an event only triggers a fetch of the state.
   */
  XtReport until(Predicate<StatusName> wanted, Duration timeout, Consumer<EventReport> onEvent) {
    return events()
        // Prefetch only one event to bound memory: each may be as large as a whole HTTP response.
        .publishOn(Schedulers.boundedElastic(), 1)
        .doOnNext(onEvent)
        .filter(event -> wanted.test(event.status()))
        .concatMap(_ -> calls.report(xt).retryWhen(whileTemporary()))
        .filter(report -> wanted.test(report.status()))
        .next()
        .onErrorMap(ApiException.class, failure -> failure.about(xt))
        .timeout(timeout, Mono.empty())
        .blockOptional()
        .orElseThrow(() -> new XtException.TimedOut(xt, timeout, describeState()));
  }

  /** Returns the last API error if the network is unavailable, or else the xT's last status. */
  String describeState() {
    return requireNonNullElse(outage, lastState);
  }

  private Retry whileTemporary() {
    return Retry.backoff(Long.MAX_VALUE, FIRST_PAUSE)
        .maxBackoff(LONGEST_PAUSE)
        .filter(failure -> failure instanceof ApiException known && known.isTemporary())
        .doBeforeRetry(retry -> outage = retry.failure().getMessage());
  }
}
