package network.superblock.xtqueue.http;

import java.util.List;
import network.superblock.api.xt.EventReport;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import network.superblock.service.http.EventHistory;
import network.superblock.service.http.EventStreams;
import network.superblock.service.http.NewEventSignal;
import network.superblock.service.http.StreamEvent;
import network.superblock.service.postgres.ReadPool;
import network.superblock.xtqueue.postgres.ReportRepository;
import network.superblock.xtqueue.postgres.ReportRepository.EventRow;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Delivers the events of single xTs to their streams and waiting submissions. These share one
 * reader of new events, which Postgres wakes on every replica.
 */
@Component
final class XtFeed {

  /** A new event stream starts with the xT's admission. */
  static final long FROM_ADMISSION = -1;

  private final ReportRepository reader;
  private final UnknownXts unknown;
  private final EventStreams streams;
  private final EventStreams.SubjectStreams<XtId, EventReport> byXt;

  XtFeed(
      ReportRepository reader, UnknownXts unknown, EventStreams streams, NewEventSignal newEvents) {
    this.reader = reader;
    this.unknown = unknown;
    this.streams = streams;
    EventHistory<EventRow> all =
        (after, limit) ->
            reader.events(after, limit).map(row -> new StreamEvent<>(row.id(), row.name(), row));
    this.byXt =
        streams.bySubject(
            Mono.defer(reader::lastEventId), all, EventRow::xtId, EventRow::report, newEvents);
  }

  /** Streams an xT's events after the one with the id {@code from}. Fails if the xT is unknown. */
  Flux<ServerSentEvent<EventReport>> stream(XtId xt, long from) {
    var stream = byXt.after(xt, from, historyOf(xt), EventReport::hasEnded);
    // Look up the xT even when a client resumes its event stream, so an unknown xT gives a 404.
    return from == FROM_ADMISSION ? stream : sinceAdmission(xt).thenMany(stream);
  }

  /** Starts to listen. Call it before the submission whose events will be awaited. */
  EventStreams.Listener<XtId, EventReport> listen() {
    return byXt.listen();
  }

  /**
   * Collects an xT's events until it reaches {@code goal} or ends, or the wait is over.
   *
   * @param isNew whether the queue first saw the xT after the listener started
   */
  Mono<List<EventReport>> await(
      EventStreams.Listener<XtId, EventReport> listener, XtId xt, boolean isNew, StatusName goal) {
    return listener.await(
        xt,
        FROM_ADMISSION,
        historyOf(xt),
        isNew,
        event -> event.hasEnded() || event.status().hasReached(goal));
  }

  private EventHistory<EventReport> historyOf(XtId xt) {
    return streams.shared(
        xt,
        (after, limit) ->
            (after == FROM_ADMISSION
                    ? sinceAdmission(xt).take(limit)
                    : reader.eventsOf(xt, after, limit))
                .map(EventRow::streamed)
                .as(ReadPool::run));
  }

  private Flux<EventRow> sinceAdmission(XtId xt) {
    return reader.sinceAdmission(xt).switchIfEmpty(unknown.notFound(xt));
  }
}
