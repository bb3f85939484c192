package network.superblock.xtqueue.http;

import io.swagger.v3.oas.annotations.Operation;
import java.time.Duration;
import java.time.InstantSource;
import network.superblock.api.xt.AdmissionReport;
import network.superblock.xtqueue.XtHaltSwitch;
import network.superblock.xtqueue.XtQueueProperties;
import network.superblock.xtqueue.postgres.QueueStore;
import network.superblock.xtqueue.postgres.ReportRepository;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;

/** Lets an operator pause the admission of new xTs. Queued xTs are still processed. */
@RestController
@RequestMapping("/api/v1/admission")
class AdmissionPauseController {

  private final QueueStore queue;
  private final ReportRepository reader;
  private final XtHaltSwitch haltSwitch;
  private final InstantSource clock;
  private final Duration retention;

  AdmissionPauseController(
      QueueStore queue,
      ReportRepository reader,
      XtHaltSwitch haltSwitch,
      InstantSource clock,
      XtQueueProperties settings) {
    this.retention = settings.retention();
    this.clock = clock;
    this.haltSwitch = haltSwitch;
    this.queue = queue;
    this.reader = reader;
  }

  @GetMapping
  @Operation(summary = "Show whether the queue admits new xTs")
  Mono<AdmissionReport> admission() {
    return reader
        .pause()
        .map(pause ->
            new AdmissionReport(
                pause.since() != null, pause.since(), haltSwitch.traffic(), retention.toSeconds()));
  }

  @PostMapping("/pause")
  @Operation(summary = "Pause the admission of xTs on all replicas")
  Mono<AdmissionReport> pause() {
    return queue.pause(true, clock.instant()).then(Mono.defer(this::admission));
  }

  @PostMapping("/resume")
  @Operation(summary = "Resume the admission of xTs")
  Mono<AdmissionReport> resume() {
    return queue.pause(false, clock.instant()).then(Mono.defer(this::admission));
  }
}
