package network.superblock.console;

import static network.superblock.console.EventsController.LAST_ID;
import static network.superblock.console.EventsController.RETRY;

import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import network.superblock.api.ApiLimits;
import network.superblock.console.EventsController.Event;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.WebClientResponseException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.util.RawValue;

/**
 * Shares one service's event stream among all readers. Each reader has its own offset in a bounded
 * history, so a slow reader blocks no others. Thread-safe.
 */
final class ServiceFeed {

  /**
   * How long the console stays subscribed to a service's events after its last client has left, so
   * that a client that reconnects misses none.
   */
  private static final Duration LINGER = Duration.ofMinutes(1);

  /** The capacity, in characters, of the buffer of a service's recent events. */
  private static final int HISTORY = 1 << 20;

  private static final ParameterizedTypeReference<ServerSentEvent<JsonNode>> FRAME =
      new ParameterizedTypeReference<>() {};

  private record Entry(Event event, int size) {}

  private record IndexedFrame(long index, ServerSentEvent<JsonNode> frame) {}

  private final NavigableMap<Long, Entry> history = new TreeMap<>();
  private final Flux<Boolean> notifications;
  private Optional<Event> connection = Optional.empty();
  private long newest;
  private long size;

  ServiceFeed(Upstream service, WebClient client, Duration keepAlive) {
    this.notifications =
        Flux.defer(() -> follow(service, client, keepAlive))
            .doOnNext(this::add)
            .doOnCancel(this::forget)
            .map(_ -> true)
            .publish()
            .refCount(1, LINGER);
  }

  /**
   * Emits whether the upstream service is reachable, then its events after the given event id. If
   * that id is unknown, only new events follow.
   */
  Flux<Event> after(@Nullable String id) {
    return Flux.defer(() -> {
      var read = new AtomicLong();
      var greeting = begin(id, read);
      var unread =
          Flux.<Event>generate(sink -> next(read).ifPresentOrElse(sink::next, sink::complete));
      // Subscribe to new-event signals before reading the event buffer, so that none is lost.
      return Flux.merge(notifications, Mono.just(true))
          .onBackpressureLatest()
          .concatMap(_ -> unread)
          .startWith(Mono.justOrEmpty(greeting));
    });
  }

  private synchronized Optional<Event> begin(@Nullable String id, AtomicLong read) {
    read.set(
        history.entrySet().stream()
            .filter(it -> id != null && id.equals(it.getValue().event().id()))
            .map(Map.Entry::getKey)
            .findFirst()
            .orElse(newest));
    return connection;
  }

  /**
   * Returns an SSE client's next event from the buffer, if any. A client that has fallen behind the
   * buffer gets a connection status event instead, which makes it reload its data.
   */
  private synchronized Optional<Event> next(AtomicLong read) {
    if (read.get() == newest) {
      return Optional.empty();
    }
    var entry = history.get(read.incrementAndGet());
    return entry == null ? begin(null, read) : Optional.of(entry.event());
  }

  private synchronized void add(Event event) {
    if (event.data() == null) {
      connection = Optional.of(event);
    }
    var entry = new Entry(event, event.toString().length());
    history.put(++newest, entry);
    size += entry.size();
    while (size > HISTORY) {
      size -= history.pollFirstEntry().getValue().size();
    }
  }

  private synchronized void forget() {
    history.clear();
    size = 0;
    connection = Optional.empty();
  }

  /** Streams a service's events with endless retries, reporting each connect and disconnect. */
  private static Flux<Event> follow(Upstream service, WebClient client, Duration keepAlive) {
    var last = new AtomicReference<>("");
    var connected = new Event(service.name(), "connected", null, null);
    return Flux.defer(() ->
            client
                .get()
                .uri(service.events())
                .headers(headers -> {
                  if (!"".equals(last.get())) {
                    headers.set(LAST_ID, last.get());
                  }
                })
                .retrieve()
                .bodyToFlux(FRAME))
        .timeout(ApiLimits.streamIdleTimeout(keepAlive))
        .index(IndexedFrame::new)
        .<Event>handle((indexed, sink) -> {
          var frame = indexed.frame();
          if (frame.id() != null) {
            last.set(frame.id());
          }
          // Every service opens its event stream with an SSE comment, so treat that as connected.
          if (indexed.index() == 0) {
            sink.next(connected);
          } else if (frame.event() != null) {
            sink.next(
                new Event(service.name(), frame.event(), frame.id(), serialized(frame.data())));
          }
        })
        .doOnError(WebClientResponseException.Gone.class, _ -> last.set(""))
        .onErrorComplete()
        .concatWithValues(new Event(service.name(), "unreachable", null, null))
        .concatWith(Mono.delay(RETRY).then(Mono.empty()))
        .repeat()
        .distinctUntilChanged();
  }

  /** Serializes an event's data once, instead of once for each reader. */
  private static @Nullable JsonNode serialized(@Nullable JsonNode data) {
    return data == null
        ? null
        : JsonNodeFactory.instance.rawValueNode(new RawValue(data.toString()));
  }
}
