package network.superblock.sequencer.http;

import io.swagger.v3.oas.annotations.Operation;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import network.superblock.api.sequencer.Mode;
import network.superblock.api.sequencer.ModeReport;
import network.superblock.api.sequencer.ModeRequest;
import network.superblock.sequencer.proxy.ModeSwitch;
import network.superblock.service.http.ProblemType;
import network.superblock.service.openapi.DeclaresProblems;
import org.springframework.http.HttpMethod;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;

/** REST endpoints that show and switch an OP Stack sequencer's mode: off, observe or on. */
@RestController
@RequestMapping("/api/v1/sequencer/mode")
class ModeController implements DeclaresProblems {

  private final Optional<ModeSwitch> modes;

  ModeController(Optional<ModeSwitch> modes) {
    this.modes = modes;
  }

  @Override
  public List<ProblemType> problemsOf(HttpMethod method) {
    return method.equals(HttpMethod.POST) ? List.of(ProblemType.INVALID_PARAMETER) : List.of();
  }

  @GetMapping
  @Operation(
      operationId = "mode",
      summary = "Get the mode of an OP Stack rollup's sequencer, with its report")
  ModeReport report() {
    return modes().report();
  }

  @PostMapping
  @Operation(summary = "Switch the mode; leaving the mode on first waits for outstanding xTs")
  Mono<ModeReport> request(@RequestBody ModeRequest request) {
    var switched = modes().request(modeOf(request), Boolean.TRUE.equals(request.force()));
    return Mono.fromFuture(switched, /* suppressCancel= */ true)
        .onErrorMap(
            UncheckedIOException.class,
            e -> ProblemType.UNAVAILABLE.exception("the mode is unchanged: " + e.getMessage()));
  }

  private static Mode modeOf(ModeRequest request) {
    try {
      return Mode.of(String.valueOf(request.mode()));
    } catch (IllegalArgumentException e) {
      throw ProblemType.INVALID_PARAMETER.exception(String.valueOf(e.getMessage()));
    }
  }

  private ModeSwitch modes() {
    return modes.orElseThrow(() ->
        ProblemType.NOT_FOUND.exception(
            "this rollup is standalone; only an OP Stack rollup has modes"));
  }
}
