package network.superblock.service.http;

import static java.util.stream.Collectors.toSet;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import network.superblock.service.lifecycle.Failures;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.http.codec.ServerSentEvent;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.retry.Retry;

/**
 * Serves server-sent events from a history, so that a slow or returning client misses none.
 * Comments keep a silent stream alive.
 */
public final class EventStreams {

  private static final Logger log = LoggerFactory.getLogger(EventStreams.class);
  private static final int CHUNK = 256;
  private static final Duration RECONNECT = Duration.ofSeconds(1);

  private final Duration keepAlive;
  private final Sinks.Empty<Void> end = Sinks.empty();

  EventStreams(HttpProperties properties) {
    this.keepAlive = properties.keepAlive();
  }

  /**
   * Reads the {@code Last-Event-ID} header, which may be absent.
   *
   * @param start where a client without one begins: 0 for everything
   * @throws ProblemException if it is not an event's id
   */
  public static long lastEventId(@Nullable String header, long start) {
    if (header == null || header.isBlank()) {
      return start;
    }
    try {
      return Math.max(0, Long.parseLong(header.strip()));
    } catch (NumberFormatException _) {
      throw ProblemType.INVALID_PARAMETER.exception("Last-Event-ID is not an event's id");
    }
  }

  /**
   * Streams the events after {@code id}, then those to come.
   *
   * @return fails, before anything is sent, when the first read of the history does
   */
  public <T> Flux<ServerSentEvent<T>> after(long id, EventHistory<T> history, NewEventSignal news) {
    return after(id, history, news.ticks());
  }

  /** Serves a stream that reads its history whenever {@code ticks} emits. */
  public <T> Flux<ServerSentEvent<T>> after(long id, EventHistory<T> history, Flux<?> ticks) {
    return Flux.defer(() -> {
      var greeted = new AtomicBoolean();
      var comment = ServerSentEvent.<T>builder().comment("keep-alive").build();
      return chunks(id, history, ticks)
          .concatMapIterable(chunk -> frames(chunk, !greeted.getAndSet(true)))
          .mergeWith(Flux.interval(keepAlive).onBackpressureDrop().map(_ -> comment))
          .onErrorResume(_ -> greeted.get(), EventStreams::endAfter)
          .takeUntilOther(end.asMono());
    });
  }

  /**
   * Gives ticks to streams that each follow one subject. One reader looks at the new events for all
   * of them, because otherwise each event would make every stream read.
   *
   * @param newest reads the id of the newest event
   * @param subjects holds the subject of each event
   */
  public <S> Function<S, Flux<?>> ticksBySubject(
      Mono<Long> newest, EventHistory<S> subjects, NewEventSignal news) {
    Flux<Predicate<S>> changed =
        newest
            .flatMapMany(id ->
                chunks(id, subjects, news.ticks())
                    .<Predicate<S>>map(
                        chunk -> chunk.stream().map(StreamEvent::data).collect(toSet())::contains)
                    // A stream may have read before the reader found its place.
                    .startWith(Mono.just(_ -> true)))
            .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, RECONNECT))
            .share();
    return subject -> changed.filter(test -> test.test(subject)).onBackpressureLatest();
  }

  private <T> Flux<List<StreamEvent<T>>> chunks(long id, EventHistory<T> history, Flux<?> ticks) {
    var seen = new AtomicLong(id);
    var next =
        Mono.defer(() -> history.after(seen.get(), CHUNK).collectList())
            .doOnNext(chunk -> chunk.forEach(event -> seen.set(event.id())));
    // The stream subscribes to the news before its first read, so it misses nothing in between.
    return Flux.merge(ticks, Mono.just(id), Flux.interval(keepAlive).onBackpressureDrop())
        .onBackpressureLatest()
        .concatMap(_ -> next.expand(chunk -> chunk.size() < CHUNK ? Mono.empty() : next), 1);
  }

  private static <T> List<ServerSentEvent<T>> frames(List<StreamEvent<T>> chunk, boolean first) {
    var frames = new ArrayList<ServerSentEvent<T>>(chunk.size() + 1);
    // A client waits for the headers until something is sent.
    if (first) {
      frames.add(ServerSentEvent.<T>builder().comment("connected").retry(RECONNECT).build());
    }
    for (var event : chunk) {
      var frame = ServerSentEvent.<T>builder().id(Long.toString(event.id()));
      frames.add(frame.event(event.type()).data(event.data()).build());
    }
    return frames;
  }

  /** Ends the stream. The client reconnects by itself and names its last event. */
  private static <T> Flux<ServerSentEvent<T>> endAfter(Throwable failure) {
    log.warn("an event stream ended early: {}", Failures.describe(failure));
    return Flux.empty();
  }

  /** Ends all streams. A graceful shutdown would otherwise wait for clients that never leave. */
  @EventListener(ContextClosedEvent.class)
  void stop() {
    end.tryEmitEmpty();
  }
}
