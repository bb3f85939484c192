package network.superblock.console;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.swagger.v3.oas.annotations.Operation;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import network.superblock.service.http.HttpProperties;
import network.superblock.service.http.ProblemType;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.http.MediaType;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;
import tools.jackson.databind.JsonNode;

/** Merges the services' event streams, because a browser opens only six connections to a host. */
@RestController
class EventsController {

  static final String LAST_ID = "Last-Event-ID";
  static final Duration RETRY = Duration.ofSeconds(1);
  private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");

  /**
   * An event of one of the network's services.
   *
   * @param service the service's name, as {@code /api/v1/network} lists it
   * @param type the service's own name for the event, or {@code connected} or {@code unreachable}.
   *     Events may have been missed before {@code connected}
   * @param id the event's id in the service's own stream; absent for {@code connected} and {@code
   *     unreachable}
   * @param data the event as the service's own stream has it; absent for {@code connected} and
   *     {@code unreachable}
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Event(String service, String type, @Nullable String id, @Nullable JsonNode data) {}

  private final Map<Upstream, ServiceFeed> feeds = new ConcurrentHashMap<>();
  private final Upstreams upstreams;
  private final WebClient client;
  private final Duration keepAlive;
  private final AtomicInteger streams = new AtomicInteger();
  private final Sinks.Empty<Void> closed = Sinks.empty();

  EventsController(
      Upstreams upstreams, HttpProperties http, WebClient client, MeterRegistry meters) {
    this.upstreams = upstreams;
    this.client = client;
    this.keepAlive = http.keepAlive();
    Gauge.builder("superblock.console.streams", streams::get).register(meters);
  }

  @GetMapping(path = "/api/v1/events", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
  @Operation(summary = "The events of all services, from now on or after Last-Event-ID")
  Flux<ServerSentEvent<Event>> events(
      @RequestHeader(name = LAST_ID, defaultValue = "") String after) {
    var ids = parse(after);
    var services = upstreams.services();
    ids.keySet().retainAll(services.stream().map(Upstream::name).toList());
    feeds.keySet().retainAll(services);
    var sources =
        Flux.fromIterable(services)
            .map(it ->
                feeds
                    .computeIfAbsent(it, _ -> new ServiceFeed(it, client, keepAlive))
                    .after(ids.get(it.name())));
    var comment = ServerSentEvent.<Event>builder().comment("keep-alive").retry(RETRY).build();
    return Flux.merge(sources, services.size(), /* prefetch= */ 1)
        .map(event -> frame(event, ids))
        .mergeWith(Flux.interval(Duration.ZERO, keepAlive).onBackpressureDrop().map(_ -> comment))
        .takeUntilOther(closed.asMono())
        .doFirst(streams::incrementAndGet)
        .doFinally(_ -> streams.decrementAndGet());
  }

  /**
   * Builds a server-sent event whose id lists the last event id of each service: {@code
   * name=12,other=7}.
   */
  private static ServerSentEvent<Event> frame(Event event, Map<String, String> ids) {
    // Ignore a third-party sequencer's malformed SSE ids: clients could not resume from them.
    if (event.id() != null && NUMBER.matcher(event.id()).matches()) {
      ids.put(event.service(), event.id());
    }
    var id = ids.entrySet().stream().map(Object::toString).collect(joining(","));
    return ServerSentEvent.builder(event).id(id).build();
  }

  private static Map<String, String> parse(String header) {
    var ids = new ConcurrentSkipListMap<String, String>();
    if (header.isEmpty()) {
      return ids;
    }
    for (var part : header.split(",", -1)) {
      if (!part.matches("[a-z0-9-]+=\\d{1,18}")) {
        throw ProblemType.INVALID_PARAMETER.exception(LAST_ID + " is not an id of this stream");
      }
      var pair = part.split("=", 2);
      ids.put(pair[0], pair[1]);
    }

    return ids;
  }

  /** Ends the clients' event streams, so that a graceful shutdown does not wait for them. */
  @EventListener(ContextClosedEvent.class)
  void close() {
    closed.tryEmitEmpty();
  }
}
