package network.superblock.slot.http;

import io.swagger.v3.oas.annotations.Operation;
import java.time.InstantSource;
import network.superblock.api.Page;
import network.superblock.api.slot.CurrentSlot;
import network.superblock.api.slot.SlotReport;
import network.superblock.api.slot.SlotStreamEvent;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SlotSchedule;
import network.superblock.service.http.Cursor;
import network.superblock.service.http.EventStreams;
import network.superblock.service.http.PageRequest;
import network.superblock.service.http.ProblemType;
import network.superblock.slot.status.RecentSlotReports;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Flux;

/** Serves slot data derived from the log, so every replica returns the same responses. */
@RestController
@RequestMapping("/api/v1/slots")
class SlotController {

  private final RecentSlotReports reports;
  private final SlotSchedule schedule;
  private final InstantSource clock;
  private final EventStreams streams;

  SlotController(
      RecentSlotReports reports, SlotSchedule schedule, InstantSource clock, EventStreams streams) {
    this.reports = reports;
    this.schedule = schedule;
    this.clock = clock;
    this.streams = streams;
  }

  @GetMapping("/current")
  @Operation(summary = "The slot in progress and who leads")
  CurrentSlot current() {
    var now = clock.instant();
    var leader = reports.leader();
    return new CurrentSlot(
        now,
        schedule.genesis(),
        schedule.duration(),
        schedule.slotAt(now),
        leader.term(),
        leader.leader(),
        reports.leadershipState(),
        reports.latest());
  }

  @GetMapping("/{slot}")
  @Operation(summary = "One of the last slots")
  SlotReport slot(@PathVariable long slot) {
    if (slot < 0) {
      throw ProblemType.INVALID_PARAMETER.exception("slot must not be negative");
    }
    return reports
        .report(new Slot(slot))
        .orElseThrow(() ->
            ProblemType.NOT_FOUND.exception(
                "Slot " + slot + " did not open, or is not kept here any more"));
  }

  @GetMapping
  @Operation(summary = "The last slots, newest first")
  Page<SlotReport> slots(
      @RequestParam(required = false) @Nullable Integer limit,
      @RequestParam(required = false) @Nullable String cursor) {
    var request = PageRequest.of(limit, cursor);
    var before =
        request.after().map(Cursor::asLong).map(Slot::new).orElse(new Slot(Long.MAX_VALUE));
    return request.page(
        reports.before(before, request.fetch()), report -> Cursor.of(report.slot().value()));
  }

  @GetMapping(path = "/events", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
  @Operation(summary = "Every record of the slot topic as it is written")
  Flux<ServerSentEvent<SlotStreamEvent>> events(
      @RequestHeader(name = "Last-Event-ID", required = false) @Nullable String lastEventId) {
    var from = EventStreams.lastEventId(lastEventId, reports.events().lastId());
    return streams.after(from, reports.events(), reports.newEvents());
  }
}
