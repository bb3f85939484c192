package network.superblock.xtqueue.http;

import static java.util.Objects.requireNonNull;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.net.URI;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import network.superblock.api.ApiLimits;
import network.superblock.api.Page;
import network.superblock.api.order.RelayHeaders;
import network.superblock.api.xt.LegCalls;
import network.superblock.api.xt.StatusResponse;
import network.superblock.api.xt.SubmissionReport;
import network.superblock.api.xt.XtReport;
import network.superblock.api.xt.XtSubmission;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import network.superblock.service.http.PageRequest;
import network.superblock.service.http.ProblemType;
import network.superblock.service.openapi.DeclaresProblems;
import network.superblock.service.postgres.JsonRows;
import network.superblock.service.security.Caller;
import network.superblock.xtqueue.AdmissionBatcher;
import network.superblock.xtqueue.admission.AdmissionResult;
import network.superblock.xtqueue.admission.XtOrigin;
import network.superblock.xtqueue.domain.mempool.AdmissionRefusal;
import network.superblock.xtqueue.postgres.ReportRepository;
import network.superblock.xtqueue.postgres.XtCalls;
import network.superblock.xtqueue.postgres.XtReports;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** The REST API for submitting and querying xTs. Every replica returns the same responses. */
@RestController
@RequestMapping("/api/v1/xts")
class XtController implements DeclaresProblems {

  private static final String WAIT =
      "delays the response until the xT has reached this status or has ended, for at most "
          + ApiLimits.KEEP_ALIVE_SECONDS
          + " s";

  private final AdmissionBatcher admissions;
  private final XtReports reports;
  private final XtCalls calls;
  private final ReportRepository rows;
  private final UnknownXts unknown;
  private final XtFeed feed;

  XtController(
      AdmissionBatcher admissions,
      XtReports reports,
      XtCalls calls,
      ReportRepository rows,
      UnknownXts unknown,
      XtFeed feed) {
    this.admissions = admissions;
    this.reports = reports;
    this.calls = calls;
    this.rows = rows;
    this.unknown = unknown;
    this.feed = feed;
  }

  @Override
  public List<ProblemType> problemsOf(HttpMethod method) {
    return method.equals(HttpMethod.POST) ? RefusalProblems.ofAdmission() : List.of();
  }

  @PostMapping(consumes = "application/json")
  @Operation(
      summary = "Submit a cross-rollup transaction, as JSON or as an XTRequest",
      description =
          "An xT runs at most once. Posting it again returns its status, even if it has failed.")
  @ApiResponse(responseCode = "202", description = "It is queued, durably")
  @ApiResponse(responseCode = "200", description = "The queue has it already, with this status")
  Mono<ResponseEntity<SubmissionReport>> submit(
      @RequestBody XtSubmission body,
      @Parameter(description = WAIT) @RequestParam(required = false) @Nullable StatusName wait,
      ServerWebExchange exchange) {
    if (wait == null) {
      return admit(body, exchange).map(XtController::toResponse);
    }
    return Mono.using(
        feed::listen,
        listener ->
            admit(body, exchange)
                .flatMap(result -> {
                  var response = toResponse(result);
                  var xt = requireNonNull(response.getBody()).xtId();
                  var isNew = result instanceof AdmissionResult.Queued;
                  return feed.await(listener, xt, isNew, wait)
                      .filter(events -> !events.isEmpty())
                      .map(events -> new SubmissionReport(xt, events.getLast().status(), events))
                      .map(report -> toResponse(response.getStatusCode(), report))
                      .defaultIfEmpty(response);
                }));
  }

  private Mono<AdmissionResult> admit(XtSubmission body, ServerWebExchange exchange) {
    var caller = Caller.of(exchange);
    var origin =
        new XtOrigin(
            caller.name(),
            caller.isRelayed() ? Optional.of(namedUser(exchange)) : Optional.empty());
    return admissions
        .submit(origin, body)
        .doOnNext(result -> {
          // A signed xT's deadline is running, so its user must not wait behind the refused quotes.
          if (result instanceof AdmissionResult.Refused(var reason, _)
              && reason == AdmissionRefusal.OVERLOADED) {
            exchange.getResponse().getHeaders().set(HttpHeaders.RETRY_AFTER, "1");
          }
        });
  }

  @PostMapping(consumes = "application/x-protobuf")
  @Operation(operationId = "submit")
  @ApiResponse(responseCode = "202", description = "It is queued, durably")
  @ApiResponse(responseCode = "200", description = "The queue has it already, with this status")
  Mono<ResponseEntity<SubmissionReport>> submitProtobuf(
      @RequestBody byte[] body,
      @Parameter(description = WAIT) @RequestParam(required = false) @Nullable StatusName wait,
      ServerWebExchange exchange) {
    return submit(ProtobufSubmissionReader.read(body), wait, exchange);
  }

  @GetMapping("/{xtId}")
  @Operation(summary = "Get an xT and its status")
  Mono<XtReport> xt(@PathVariable String xtId) {
    var id = parse(xtId);
    return reports.find(id).switchIfEmpty(unknown.notFound(id));
  }

  @GetMapping("/statuses")
  @Operation(
      summary = "Get the statuses of several xTs",
      description = "The response omits the xTs that are not known.")
  Mono<List<StatusResponse>> statuses(
      @Parameter(description = "at most " + ApiLimits.STATUSES + " xT ids, separated by commas")
          @RequestParam
          String ids) {
    var xts = Stream.of(ids.split(",")).map(XtController::parse).toList();
    if (xts.size() > ApiLimits.STATUSES) {
      throw ProblemType.INVALID_PARAMETER.exception("give at most " + ApiLimits.STATUSES + " ids");
    }
    return rows.statuses(new JsonRows(xts)).collectList();
  }

  @GetMapping("/{xtId}/calls")
  @Operation(
      summary = "Get who calls what in each leg",
      description =
          "A committed xT shows all its calls, and an aborted one only the call that failed.")
  Mono<List<LegCalls>> calls(@PathVariable String xtId) {
    var id = parse(xtId);
    return calls.find(id).switchIfEmpty(unknown.notFound(id));
  }

  @GetMapping("/nonces")
  @Operation(
      summary = "List an account's nonces in xTs that wait, run or are committed",
      description = "It leaves out an xT that waits for a missing nonce on any of its rollups.")
  Mono<List<Long>> nonces(
      @RequestParam long chain,
      @RequestParam String signer,
      @RequestParam(defaultValue = "0") long from) {
    return rows.pendingNonces(
            parameter(chain, ChainId::new), parameter(signer, Address::fromHex), from)
        .collectList();
  }

  @GetMapping
  @Operation(
      summary = "The xTs, newest first",
      description =
          "With several filters, a page may be short or empty although older xTs match. Continue until next is absent.")
  Mono<Page<XtReport>> xts(
      @RequestParam(required = false) @Nullable Integer limit,
      @RequestParam(required = false) @Nullable String cursor,
      @RequestParam(required = false) @Nullable StatusName status,
      @RequestParam(required = false) @Nullable Long chain,
      @RequestParam(required = false) @Nullable String signer,
      @Parameter(
              description =
                  "a signer, or in a committed xT an order's user, a called contract or a paid account")
          @RequestParam(required = false)
          @Nullable String address,
      @Parameter(
              description = "an xT's id, its binding hash, or the hash of one of its transactions")
          @RequestParam(required = false)
          @Nullable String hash,
      @Parameter(description = "the slot of the xT's last vote") @RequestParam(required = false)
          @Nullable Long slot,
      @Parameter(description = "the earliest time of admission, such as 2027-01-31T00:00:00Z")
          @RequestParam(required = false)
          @Nullable String since,
      @Parameter(description = "the xTs were admitted before this time")
          @RequestParam(required = false)
          @Nullable String until) {
    if (Stream.of(signer, address, hash, slot).filter(Objects::nonNull).count() > 1) {
      throw ProblemType.INVALID_PARAMETER.exception(
          "give only one of signer, address, hash and slot");
    }
    return reports.list(
        PageRequest.of(limit, cursor),
        status,
        chain == null ? null : parameter(chain, ChainId::new),
        signer == null ? null : parameter(signer, Address::fromHex),
        address == null ? null : parameter(address, Address::fromHex),
        hash == null ? null : parameter(hash, Hash32::fromHex),
        slot == null ? null : parameter(slot, Slot::new),
        since == null ? null : timeOf("since", since),
        until == null ? null : timeOf("until", until));
  }

  private static Instant timeOf(String name, String text) {
    try {
      if (text.matches("\\d{4}-.*")) {
        return Instant.parse(text);
      }
    } catch (DateTimeParseException _) {
      // It is refused like a time whose year is out of range.
    }
    throw ProblemType.INVALID_PARAMETER.exception(
        name + " must be a time such as 2027-01-31T00:00:00Z");
  }

  private static List<Address> namedUser(ServerWebExchange exchange) {
    var user = exchange.getRequest().getHeaders().getFirst(RelayHeaders.USER);
    return user == null ? List.of() : List.of(parameter(user, Address::fromHex));
  }

  private static ResponseEntity<SubmissionReport> toResponse(AdmissionResult admission) {
    return switch (admission) {
      case AdmissionResult.Queued(var xt) ->
          toResponse(HttpStatus.ACCEPTED, new SubmissionReport(xt, StatusName.QUEUED, null));
      case AdmissionResult.AlreadyKnown(var xt, var status) ->
          toResponse(HttpStatus.OK, new SubmissionReport(xt, status, null));
      case AdmissionResult.Refused(var reason, var detail) ->
          throw RefusalProblems.of(reason).exception(detail);
    };
  }

  private static ResponseEntity<SubmissionReport> toResponse(
      HttpStatusCode status, SubmissionReport report) {
    return ResponseEntity.status(status)
        .location(URI.create("/api/v1/xts/" + report.xtId()))
        .body(report);
  }

  private static <A, B> B parameter(A value, Function<A, B> parse) {
    try {
      return parse.apply(value);
    } catch (IllegalArgumentException e) {
      throw ProblemType.INVALID_PARAMETER.exception(String.valueOf(e.getMessage()));
    }
  }

  static XtId parse(String xtId) {
    try {
      if (xtId.startsWith("0x")) {
        return XtId.fromHex(xtId);
      }
    } catch (IllegalArgumentException _) {
      // An xT id with invalid hex is rejected like any other malformed id.
    }
    throw ProblemType.INVALID_PARAMETER.exception("an xT id is 0x and 64 hex digits");
  }
}
