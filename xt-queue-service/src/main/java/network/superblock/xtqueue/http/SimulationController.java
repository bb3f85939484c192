package network.superblock.xtqueue.http;

import static java.util.stream.Collectors.toSet;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.SimulationReport;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.XtSubmission;
import network.superblock.protocol.message.XtRequest;
import network.superblock.service.http.ProblemException;
import network.superblock.service.http.ProblemType;
import network.superblock.service.openapi.DeclaresProblems;
import network.superblock.service.security.Caller;
import network.superblock.xtqueue.QueueMeters;
import network.superblock.xtqueue.SharedOverload;
import network.superblock.xtqueue.admission.AdmissionResult;
import network.superblock.xtqueue.admission.XtValidation;
import network.superblock.xtqueue.admission.XtValidator;
import network.superblock.xtqueue.simulation.SimulationException;
import network.superblock.xtqueue.simulation.XtPreparer;
import network.superblock.xtqueue.simulation.XtSimulator;
import org.springframework.http.HttpMethod;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** The REST endpoints that predict whether an xT would commit, and prepare one for signing. */
@RestController
@RequestMapping("/api/v1/xts")
class SimulationController implements DeclaresProblems {

  private final XtValidator validator;
  private final XtSimulator simulator;
  private final XtPreparer preparer;
  private final SharedOverload overload;
  private final QueueMeters meters;

  SimulationController(
      XtValidator validator,
      XtSimulator simulator,
      XtPreparer preparer,
      SharedOverload overload,
      QueueMeters meters) {
    this.validator = validator;
    this.simulator = simulator;
    this.preparer = preparer;
    this.overload = overload;
    this.meters = meters;
  }

  @Override
  public List<ProblemType> problemsOf(HttpMethod method) {
    var own = Stream.of(SimulationException.Kind.values()).map(RefusalProblems::of);
    return Stream.concat(RefusalProblems.ofAdmission().stream(), own).distinct().toList();
  }

  @PostMapping(path = "/simulate", consumes = "application/json")
  @Operation(
      summary = "Say whether a cross-rollup transaction would commit, and why not",
      description =
          "It is run on the rollups' heads as they are, with its messages exchanged, and"
              + " forgotten. What happens later may still change the result.")
  Mono<SimulationReport> simulate(@RequestBody XtSubmission body, ServerWebExchange exchange) {
    var caller = Caller.of(exchange).name();
    var chains =
        body.transactions().stream().map(XtSubmission.SubmittedLeg::chainId).collect(toSet());
    if (!overload.current().admitsQuote(chains, caller)) {
      return explained(Mono.error(SimulationException.overloaded()));
    }
    return simulator
        .simulate(caller.value(), validator.validate(body).map(this::admissible))
        .doOnNext(report -> meters.simulated(report.wouldCommit() ? "commits" : "aborts"))
        .transform(this::explained);
  }

  @PostMapping(path = "/simulate", consumes = "application/x-protobuf")
  @Operation(operationId = "simulate")
  Mono<SimulationReport> simulateProtobuf(@RequestBody byte[] body, ServerWebExchange exchange) {
    return simulate(ProtobufSubmissionReader.read(body), exchange);
  }

  @PostMapping(path = "/prepare", consumes = "application/json")
  @Operation(
      summary = "Turn unsigned calls into transactions that are ready to sign",
      description =
          "It runs the calls together, and fills in nonce, gas, fees and binding, or says why they"
              + " would not commit. viem and web3.py sign the transactions as they are;"
              + " ethers needs format=ethers. With serveFrom, it adds the legs of the rollups that"
              + " the calls reach through the router. With checkFunds=false the senders need no ether"
              + " for gas. Calls that carry the quote of an earlier response are not simulated if they"
              + " have its shape, unless simulate=true. With resultsOnly=true, the calls are always"
              + " simulated, and the response has only their results, without transactions or fees."
              + " With signed=true, a relayer with the role relay says that its client has signed the"
              + " request already. A busy queue then admits it like a signed xT.")
  Mono<PreparedXt> prepare(
      @RequestBody UnsignedXt body,
      @Schema(allowableValues = {"standard", "ethers"}) @RequestParam(defaultValue = "standard")
          String format,
      @RequestParam(defaultValue = "true") boolean checkFunds,
      @RequestParam(defaultValue = "false") boolean simulate,
      @RequestParam(defaultValue = "false") boolean resultsOnly,
      @RequestParam(defaultValue = "false") boolean signed,
      ServerWebExchange exchange) {
    var wanted =
        switch (format) {
          case "standard" -> PreparedXt.Format.STANDARD;
          case "ethers" -> PreparedXt.Format.ETHERS;
          default -> throw ProblemType.INVALID_PARAMETER.exception("format is standard or ethers");
        };
    var caller = Caller.of(exchange).name();
    var user = new XtPreparer.User(caller, signed && Caller.of(exchange).isRelayed());
    var prepared =
        resultsOnly
            ? preparer.predict(caller, body)
            : preparer.prepare(user, body, wanted, checkFunds, simulate);
    return prepared
        .onErrorMap(XtPreparer.RefusedException.class, e -> refused(e.refusal()))
        .doOnNext(xt -> meters.simulated(outcomeOf(xt)))
        .transform(this::explained);
  }

  private static String outcomeOf(PreparedXt xt) {
    if (xt.reusesQuote()) {
      return "reused";
    }
    return xt.wouldCommit() ? "commits" : "aborts";
  }

  private <T> Mono<T> explained(Mono<T> simulation) {
    return simulation
        .doOnError(SimulationException.class, e -> meters.simulated(e.kind().name()))
        .onErrorMap(
            SimulationException.class,
            e -> RefusalProblems.of(e.kind()).exception(String.valueOf(e.getMessage())));
  }

  private ProblemException refused(AdmissionResult.Refused refusal) {
    meters.simulated("refused");
    return RefusalProblems.of(refusal.reason()).exception(refusal.detail());
  }

  private XtRequest admissible(XtValidation validation) {
    return switch (validation) {
      case XtValidation.Passed passed ->
          passed.objection().map(this::admissible).orElse(passed.xt());
      case AdmissionResult.Refused refusal -> throw refused(refusal);
    };
  }
}
