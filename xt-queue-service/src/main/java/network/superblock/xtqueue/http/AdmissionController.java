package network.superblock.xtqueue.http;

import io.swagger.v3.oas.annotations.Operation;
import java.time.Instant;
import java.util.Optional;
import network.superblock.xtqueue.Rollups;
import network.superblock.xtqueue.XtQueue;
import network.superblock.xtqueue.postgres.XtReader;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;

/** The operator's switch: while it is paused no new xT enters; those inside go on. */
@RestController
@RequestMapping("/api/v1/admission")
class AdmissionController {

  private final XtQueue queue;
  private final XtReader reader;
  private final Rollups rollups;

  AdmissionController(XtQueue queue, XtReader reader, Rollups rollups) {
    this.rollups = rollups;
    this.queue = queue;
    this.reader = reader;
  }

  /**
   * Whether xTs enter.
   *
   * @param pausedSince absent while the admission is open
   * @param traffic whether the registry on L1 halts all xTs, also those that wait
   */
  record AdmissionReport(boolean paused, Optional<Instant> pausedSince, Rollups.Traffic traffic) {}

  @GetMapping
  @Operation(summary = "Show whether the queue admits new xTs")
  Mono<AdmissionReport> admission() {
    var traffic = rollups.traffic();
    return reader
        .pausedSince()
        .map(since -> new AdmissionReport(true, Optional.of(since), traffic))
        .defaultIfEmpty(new AdmissionReport(false, Optional.empty(), traffic));
  }

  @PostMapping("/pause")
  @Operation(summary = "Pause the admission of xTs on all replicas")
  Mono<AdmissionReport> pause() {
    return queue.pause(true).then(Mono.defer(this::admission));
  }

  @PostMapping("/resume")
  @Operation(summary = "Resume the admission of xTs")
  Mono<AdmissionReport> resume() {
    return queue.pause(false).then(Mono.defer(this::admission));
  }
}
