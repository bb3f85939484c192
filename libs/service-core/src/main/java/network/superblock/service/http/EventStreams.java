package network.superblock.service.http;

import static java.util.stream.Collectors.groupingBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import network.superblock.api.ApiLimits;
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
 * Serves server-sent events from a history, so that a slow or reconnecting client loses none. SSE
 * comments keep an idle stream alive.
 */
public final class EventStreams {

  private static final Logger log = LoggerFactory.getLogger(EventStreams.class);
  private static final int CHUNK = 256;
  private static final Duration RECONNECT = Duration.ofSeconds(1);

  private record Read(Object history, long after, int limit) {}

  private record SharedRead(AtomicBoolean started, CompletableFuture<List<?>> events) {}

  /**
   * The reads that have not started yet. A stream that joined a running one could miss an event.
   */
  private final Map<Read, SharedRead> waiting = new ConcurrentHashMap<>();

  private final Duration keepAlive;
  private final Sinks.Empty<Void> end = Sinks.empty();

  EventStreams(HttpProperties properties) {
    this.keepAlive = properties.keepAlive();
  }

  /**
   * Parses the optional {@code Last-Event-ID} header of an SSE request.
   *
   * @param start the default id if the header is absent; 0 replays all events
   * @throws ProblemException if the header is not an event's id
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
   * Streams server-sent events: the stored ones after {@code id}, then live ones.
   *
   * @return a stream that fails before its first event if the stored events cannot be read
   */
  public <T> Flux<ServerSentEvent<T>> after(
      long id, EventHistory<T> history, NewEventSignal updates) {
    return serve(chunks(id, history, updates));
  }

  /**
   * Streams the state of one subject: at once, and then whenever it has changed.
   *
   * @param read reads the state from a database; empty while the subject does not exist
   * @param changes emits once it is subscribed to, and after each possible change
   */
  public <T> Flux<ServerSentEvent<T>> states(
      String type, Mono<T> read, Flux<?> changes, Predicate<T> isFinal) {
    return Flux.defer(() -> {
      var last = new AtomicReference<T>();
      EventHistory<T> latest =
          (id, _) ->
              read.filter(state -> !state.equals(last.getAndSet(state)))
                  .map(state -> new StreamEvent<>(id + 1, type, state))
                  .flux();
      var reads = changes.map(_ -> List.<StreamEvent<T>>of());
      return serve(until(isFinal, follow(0, shared(last, latest), reads, false)));
    });
  }

  /**
   * Wraps a history in a database. Each stream waits in its caller's {@link ReadQueue}, and streams
   * at the same position share the query of the first one whose turn comes.
   *
   * @param name equal for histories with the same events
   */
  @SuppressWarnings("unchecked")
  public <T> EventHistory<T> shared(Object name, EventHistory<T> history) {
    return (id, limit) ->
        Mono.deferContextual(
                context -> read(new Read(name, id, limit), history, context.get(ReadQueue.class)))
            .flatMapIterable(events -> (List<StreamEvent<T>>) events);
  }

  private Mono<List<?>> read(Read read, EventHistory<?> history, ReadQueue queue) {
    var shared =
        waiting.computeIfAbsent(
            read, _ -> new SharedRead(new AtomicBoolean(), new CompletableFuture<>()));
    var turn =
        queue.run(() -> {
          waiting.remove(read, shared);
          return !shared.started().getAndSet(true) && query(read, history, shared.events());
        });
    return Mono.firstWithSignal(
            Mono.fromFuture(shared.events(), /* suppressCancel= */ true), turn.then(Mono.never()))
        .doFinally(_ -> waiting.remove(read, shared));
  }

  private static boolean query(
      Read read, EventHistory<?> history, CompletableFuture<List<?>> events) {
    try {
      return events.complete(history.after(read.after(), read.limit()).collectList().block());
    } catch (RuntimeException e) {
      return events.completeExceptionally(e);
    }
  }

  private <T> Flux<ServerSentEvent<T>> serve(Flux<List<StreamEvent<T>>> chunks) {
    return Flux.defer(() -> {
      var greeted = new AtomicBoolean();
      var comment = ServerSentEvent.<T>builder().comment("keep-alive").build();
      var sent = Sinks.<Void>empty();
      var keepAlives = Flux.interval(keepAlive).onBackpressureDrop().takeUntilOther(sent.asMono());
      return chunks
          .concatMapIterable(chunk -> frames(chunk, !greeted.getAndSet(true)), /* prefetch= */ 1)
          .doOnComplete(sent::tryEmitEmpty)
          .mergeWith(keepAlives.map(_ -> comment))
          .onErrorResume(_ -> greeted.get(), EventStreams::endAfter)
          .takeUntilOther(end.asMono());
    });
  }

  /** Serves event streams that are each filtered to one subject, such as an xT. */
  public interface SubjectStreams<S, T> {

    /**
     * Streams the stored, then live, events of one subject, such as an xT, after {@code id}.
     *
     * @param isFinal whether an event ends the stream, unless a later one is already known
     */
    Flux<ServerSentEvent<T>> after(
        S subject, long id, EventHistory<T> history, Predicate<T> isFinal);

    /**
     * Starts to buffer the live events of all subjects. A request calls it before it stores a
     * subject's first event, so that it needs no query to catch up.
     */
    Listener<S, T> listen();
  }

  /** The live events since {@link SubjectStreams#listen}, for one request. */
  public interface Listener<S, T> extends AutoCloseable {

    /**
     * Collects a subject's events after {@code id}, until {@code isFinal} holds for the latest.
     * Returns the events so far after {@link ApiLimits#SUBMISSION_WAIT}, if a read fails, or if the
     * service stops.
     *
     * @param isNew whether the subject had no event when the listener started
     */
    Mono<List<T>> await(
        S subject, long id, EventHistory<T> history, boolean isNew, Predicate<T> isFinal);

    @Override
    void close();
  }

  /**
   * Creates SSE streams that each carry the events of one subject, such as an xT. They share one
   * reader of new events, so a stream queries the store itself only at its start. A stream that
   * lags too far is closed, and its client reconnects.
   *
   * @param newest reads the id of the newest event
   * @param all the stored events of all subjects
   * @param convert converts a stored event to the form that is sent to the client
   */
  public <R, S, T> SubjectStreams<S, T> bySubject(
      Mono<Long> newest,
      EventHistory<R> all,
      Function<R, S> subjectOf,
      Function<R, T> convert,
      NewEventSignal updates) {
    var changes =
        newest
            .flatMapMany(id ->
                chunks(id, all, updates)
                    .filter(chunk -> !chunk.isEmpty())
                    .map(chunk ->
                        chunk.stream().collect(groupingBy(it -> subjectOf.apply(it.data()))))
                    // Emit an empty batch when the shared feed of live events starts. Each SSE
                    // stream then rereads the stored events, so it misses none.
                    .startWith(Mono.just(Map.of())))
            .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, RECONNECT))
            .publish()
            .refCount(1, keepAlive);
    Function<StreamEvent<R>, StreamEvent<T>> converted =
        it -> new StreamEvent<>(it.id(), it.type(), convert.apply(it.data()));
    return new SubjectStreams<>() {
      @Override
      public Flux<ServerSentEvent<T>> after(
          S subject, long id, EventHistory<T> history, Predicate<T> isFinal) {
        // Subscribe to the live events before the first query, so that none is missed.
        var own = select(changes, subject).mergeWith(Mono.just(List.of()));
        return serve(until(isFinal, follow(id, history, own.onBackpressureBuffer(CHUNK), false)));
      }

      @Override
      public Listener<S, T> listen() {
        var buffer = Sinks.many().unicast().<Map<S, List<StreamEvent<R>>>>onBackpressureBuffer();
        var subscription = changes.subscribe(buffer::tryEmitNext);
        return new Listener<>() {
          @Override
          public Mono<List<T>> await(
              S subject, long id, EventHistory<T> history, boolean isNew, Predicate<T> isFinal) {
            var own = select(buffer.asFlux(), subject);
            var updates = isNew ? own : own.startWith(Mono.just(List.of()));
            return until(isFinal, follow(id, history, updates, isNew))
                .take(ApiLimits.SUBMISSION_WAIT)
                .takeUntilOther(end.asMono())
                .onErrorComplete()
                .<List<T>>collect(
                    ArrayList::new, (all, chunk) -> chunk.forEach(it -> all.add(it.data())));
          }

          @Override
          public void close() {
            subscription.dispose();
          }
        };
      }

      private Flux<List<StreamEvent<T>>> select(Flux<Map<S, List<StreamEvent<R>>>> all, S subject) {
        return all.filter(events -> events.isEmpty() || events.containsKey(subject))
            .map(
                events -> events.getOrDefault(subject, List.of()).stream().map(converted).toList());
      }
    };
  }

  private static <T> Flux<List<StreamEvent<T>>> until(
      Predicate<T> isFinal, Flux<List<StreamEvent<T>>> chunks) {
    return chunks.takeUntil(chunk -> !chunk.isEmpty() && isFinal.test(chunk.getLast().data()));
  }

  private <T> Flux<List<StreamEvent<T>>> chunks(
      long id, EventHistory<T> history, NewEventSignal updates) {
    // Subscribe to the signal before the first query, so that no event is missed. The queries at
    // each keep-alive find the events that another replica has stored.
    var reads =
        Flux.merge(updates.ticks(), Flux.interval(keepAlive).onBackpressureDrop().startWith(0L));
    return follow(
        id, history, reads.map(_ -> List.<StreamEvent<T>>of()).onBackpressureLatest(), false);
  }

  /**
   * Emits each stored or live event after {@code id} exactly once, in batches.
   *
   * @param updates batches of live events; an empty batch triggers a read of the stored events
   * @param isCaughtUp whether no event was stored before the first update, so none must be read
   */
  private static <T> Flux<List<StreamEvent<T>>> follow(
      long id, EventHistory<T> history, Flux<List<StreamEvent<T>>> updates, boolean isCaughtUp) {
    return Flux.defer(() -> {
      var seen = new AtomicLong(id);
      var hasRead = new AtomicBoolean(isCaughtUp);
      Consumer<List<StreamEvent<T>>> note = chunk -> chunk.forEach(event -> seen.set(event.id()));
      var next = Mono.defer(() -> history.after(seen.get(), CHUNK).collectList()).doOnNext(note);
      return updates.concatMap(
          events ->
              !hasRead.getAndSet(true) || events.isEmpty()
                  ? next.expand(chunk -> chunk.size() < CHUNK ? Mono.empty() : next)
                  : Flux.just(events.stream().filter(it -> it.id() > seen.get()).toList())
                      .doOnNext(note),
          1);
    });
  }

  private static <T> List<ServerSentEvent<T>> frames(List<StreamEvent<T>> chunk, boolean first) {
    var frames = new ArrayList<ServerSentEvent<T>>(chunk.size() + 1);
    // Send an SSE comment first, to flush the response headers to the client.
    if (first) {
      frames.add(ServerSentEvent.<T>builder().comment("connected").retry(RECONNECT).build());
    }
    for (var event : chunk) {
      var frame = ServerSentEvent.<T>builder().id(Long.toString(event.id()));
      frames.add(frame.event(event.type()).data(event.data()).build());
    }
    return frames;
  }

  /** Logs a failure and ends the SSE stream. The client reconnects with Last-Event-ID. */
  private static <T> Flux<ServerSentEvent<T>> endAfter(Throwable failure) {
    // A refusal concerns only its caller, who could otherwise flood the log.
    if (!(failure instanceof ProblemException)) {
      log.warn("an event stream ended early: {}", Failures.describe(failure));
    }
    return Flux.empty();
  }

  /** Ends all streams. A graceful shutdown would otherwise wait for clients that never leave. */
  @EventListener(ContextClosedEvent.class)
  void stop() {
    end.tryEmitEmpty();
  }
}
