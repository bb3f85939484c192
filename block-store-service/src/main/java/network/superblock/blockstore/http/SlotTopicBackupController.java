package network.superblock.blockstore.http;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import network.superblock.api.block.CopiedRecord;
import network.superblock.api.block.SlotLogExtent;
import network.superblock.blockstore.postgres.SlotLogRepository;
import network.superblock.service.http.PageRequest;
import network.superblock.service.http.ProblemType;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Serves the backup of the Kafka slot topic to the command {@code superblock restore-log}. */
@RestController
@RequestMapping("/api/v1/slot-log")
class SlotTopicBackupController {

  private final SlotLogRepository copy;

  SlotTopicBackupController(SlotLogRepository copy) {
    this.copy = copy;
  }

  @GetMapping
  @Operation(summary = "Which records of the slot topic are copied here")
  Mono<SlotLogExtent> extent() {
    return copy.extent();
  }

  /**
   * Lists the backed-up records of Kafka's slot topic from an offset on. The records reveal
   * undecided xTs, so this endpoint uses POST, which unlike GET requires an API key.
   */
  @PostMapping("/records")
  @Operation(summary = "Copied records of the slot topic, in order")
  Flux<CopiedRecord> records(
      @Parameter(description = "the offset to begin at") @RequestParam long from,
      @RequestParam(required = false) @Nullable Integer limit) {
    if (from < 0) {
      throw ProblemType.INVALID_PARAMETER.exception("from must not be negative");
    }
    return copy.from(from, PageRequest.of(limit, null).limit());
  }
}
