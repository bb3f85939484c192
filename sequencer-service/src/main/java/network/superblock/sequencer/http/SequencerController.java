package network.superblock.sequencer.http;

import io.swagger.v3.oas.annotations.Operation;
import network.superblock.api.sequencer.SequencerReport;
import network.superblock.api.sequencer.SequencerStreamEvent;
import network.superblock.sequencer.status.SequencerMonitor;
import network.superblock.service.http.EventStreams;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Flux;

/** Serves the sequencer's status and events. */
@RestController
@RequestMapping("/api/v1/sequencer")
class SequencerController {

  private final SequencerMonitor monitor;
  private final EventStreams streams;

  SequencerController(SequencerMonitor monitor, EventStreams streams) {
    this.monitor = monitor;
    this.streams = streams;
  }

  @GetMapping
  @Operation(summary = "Get the sequencer's status")
  SequencerReport report() {
    return monitor.report();
  }

  @GetMapping(path = "/events", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
  @Operation(summary = "Stream the sequencer's events")
  Flux<ServerSentEvent<SequencerStreamEvent>> events(
      @RequestHeader(name = "Last-Event-ID", required = false) @Nullable String lastEventId) {
    var from = EventStreams.lastEventId(lastEventId, monitor.events().lastId());
    return streams.after(from, monitor.events(), monitor.eventSignal());
  }
}
