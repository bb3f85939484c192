package network.superblock.xtqueue.http;

import io.swagger.v3.oas.annotations.Operation;
import network.superblock.protocol.message.XtRequest;
import network.superblock.service.security.Caller;
import network.superblock.xtqueue.QueueMeters;
import network.superblock.xtqueue.admission.AdmissionResult;
import network.superblock.xtqueue.admission.XtSubmission;
import network.superblock.xtqueue.admission.XtValidation;
import network.superblock.xtqueue.admission.XtValidator;
import network.superblock.xtqueue.simulation.SimulationException;
import network.superblock.xtqueue.simulation.SimulationReport;
import network.superblock.xtqueue.simulation.XtSimulator;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Predicts whether a request would commit. */
@RestController
@RequestMapping("/api/v1/xts/simulate")
class SimulationController {

  private final XtValidator validator;
  private final XtSimulator simulator;
  private final QueueMeters meters;

  SimulationController(XtValidator validator, XtSimulator simulator, QueueMeters meters) {
    this.validator = validator;
    this.simulator = simulator;
    this.meters = meters;
  }

  @PostMapping(consumes = "application/json")
  @Operation(
      summary = "Say whether a cross-chain transaction would commit, and why not",
      description =
          "It is run on the rollups' heads as they are, with its messages exchanged, and"
              + " forgotten. What happens later may still change the answer.")
  Mono<SimulationReport> simulate(@RequestBody XtSubmission body, ServerWebExchange exchange) {
    return simulator
        .simulate(Caller.of(exchange).name(), validator.validate(body).map(this::admissible))
        .doOnNext(report -> meters.simulated(report.wouldCommit() ? "commits" : "aborts"))
        .doOnError(SimulationException.class, e -> meters.simulated(e.kind().name()))
        .onErrorMap(
            SimulationException.class,
            e -> RefusalProblems.of(e.kind()).exception(String.valueOf(e.getMessage())));
  }

  @PostMapping(consumes = "application/x-protobuf")
  @Operation(summary = "Say whether an XTRequest would commit, and why not")
  Mono<SimulationReport> simulateProtobuf(@RequestBody byte[] body, ServerWebExchange exchange) {
    return simulate(ProtobufSubmissionReader.read(body), exchange);
  }

  private XtRequest admissible(XtValidation validation) {
    return switch (validation) {
      case XtValidation.Passed passed ->
          passed.objection().map(this::admissible).orElse(passed.xt());
      case AdmissionResult.Refused(var reason, var detail) -> {
        meters.simulated("refused");
        throw RefusalProblems.of(reason).exception(detail);
      }
    };
  }
}
