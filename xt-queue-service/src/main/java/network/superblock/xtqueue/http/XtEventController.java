package network.superblock.xtqueue.http;

import io.swagger.v3.oas.annotations.Operation;
import java.time.Duration;
import network.superblock.api.xt.EventReport;
import network.superblock.service.http.EventStreams;
import network.superblock.service.http.NewEventSignal;
import network.superblock.service.postgres.PrunedEvents;
import network.superblock.xtqueue.XtQueueProperties;
import network.superblock.xtqueue.postgres.ReportRepository;
import network.superblock.xtqueue.postgres.ReportRepository.EventRow;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Streams the events of xTs. Postgres numbers the events, so all replicas agree. */
@RestController
@RequestMapping(path = "/api/v1/xts", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
class XtEventController {

  private final ReportRepository reader;
  private final Duration retention;
  private final EventStreams streams;
  private final NewEventSignal newEvents;
  private final XtFeed feed;

  XtEventController(
      ReportRepository reader,
      XtQueueProperties queue,
      EventStreams streams,
      NewEventSignal newEvents,
      XtFeed feed) {
    this.reader = reader;
    this.retention = queue.retention();
    this.streams = streams;
    this.newEvents = newEvents;
    this.feed = feed;
  }

  @GetMapping("/events")
  @Operation(summary = "Everything that happens from now on, or after Last-Event-ID")
  Flux<ServerSentEvent<EventReport>> events(
      @RequestHeader(name = "Last-Event-ID", required = false) @Nullable String lastEventId) {
    var from =
        lastEventId == null
            ? reader.lastEventId()
            : Mono.just(EventStreams.lastEventId(lastEventId, 0));
    var history =
        PrunedEvents.guard(
            reader.lastPrunedEventId(),
            retention,
            (after, limit) -> reader.events(after, limit).map(EventRow::streamed));
    return from.flatMapMany(id -> streams.after(id, streams.shared("xts", history), newEvents));
  }

  @GetMapping("/{xtId}/events")
  @Operation(
      operationId = "eventsOf",
      summary = "Follow one xT from its admission on",
      description =
          "The stream ends after an event with \"final\": true. Resume it after that event to see a rollback.")
  Flux<ServerSentEvent<EventReport>> events(
      @PathVariable String xtId,
      @RequestHeader(name = "Last-Event-ID", required = false) @Nullable String lastEventId) {
    return feed.stream(
        XtController.parse(xtId), EventStreams.lastEventId(lastEventId, XtFeed.FROM_ADMISSION));
  }
}
