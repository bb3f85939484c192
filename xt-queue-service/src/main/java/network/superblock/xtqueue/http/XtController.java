package network.superblock.xtqueue.http;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import network.superblock.protocol.Address;
import network.superblock.protocol.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.runtime.http.Cursor;
import network.superblock.runtime.http.Page;
import network.superblock.runtime.http.PageRequest;
import network.superblock.runtime.http.ProblemException;
import network.superblock.runtime.http.ProblemType;
import network.superblock.xtqueue.XtQueue;
import network.superblock.xtqueue.admission.Admission;
import network.superblock.xtqueue.admission.Submission;
import network.superblock.xtqueue.postgres.XtReader;
import network.superblock.xtqueue.postgres.XtReader.Listed;
import network.superblock.xtqueue.xt.StatusFacts;
import network.superblock.xtqueue.xt.Withdrawal;
import network.superblock.xtqueue.xt.XtFilter;
import network.superblock.xtqueue.xt.XtReport;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;

/** Cross-chain transactions: submit, withdraw, look. Every replica serves the same. */
@RestController
@RequestMapping("/api/v1/xts")
class XtController {

  static final ProblemType NOT_QUEUED =
      new ProblemType("not-queued", HttpStatus.CONFLICT, "The xT is no longer queued");

  private final XtQueue queue;
  private final XtReader reader;

  XtController(XtQueue queue, XtReader reader) {
    this.queue = queue;
    this.reader = reader;
  }

  /** Where an xT stands. */
  record StatusResponse(XtId xtId, String status) {}

  @PostMapping(consumes = "application/json")
  @Operation(
      summary = "Submit a cross-chain transaction",
      description = "An xT that has ended without being committed may be submitted again.")
  @ApiResponse(responseCode = "202", description = "It is queued, durably")
  @ApiResponse(responseCode = "200", description = "It is under way or committed already")
  Mono<ResponseEntity<StatusResponse>> submit(@RequestBody XtSubmission body) {
    return submit(body.toSubmission());
  }

  @PostMapping(consumes = "application/x-protobuf")
  @Operation(summary = "Submit a cross-chain transaction as an XTRequest")
  @ApiResponse(responseCode = "202", description = "It is queued, durably")
  @ApiResponse(responseCode = "200", description = "It is under way or committed already")
  Mono<ResponseEntity<StatusResponse>> submitProtobuf(@RequestBody byte[] body) {
    return submit(XtRequestBody.read(body));
  }

  @DeleteMapping("/{xtId}")
  @Operation(
      summary = "Take a queued xT back",
      description =
          "WITHDRAWN when it is; WITHDRAWING while the slot in progress may still start it.")
  Mono<StatusResponse> withdraw(@PathVariable String xtId) {
    var id = parse(xtId);
    return queue
        .withdraw(id)
        .map(withdrawal ->
            switch (withdrawal) {
              case Withdrawal.Taken taken -> new StatusResponse(id, taken.status());
              case Withdrawal.TooLate late ->
                  throw NOT_QUEUED.exception("It is " + late.status() + " by now");
              case Withdrawal.Unknown _ -> throw unknown(id);
            });
  }

  @GetMapping("/{xtId}")
  @Operation(summary = "Get an xT and its status")
  Mono<XtReport> xt(@PathVariable String xtId) {
    var id = parse(xtId);
    return reader.report(id).switchIfEmpty(Mono.error(() -> unknown(id)));
  }

  @GetMapping("/nonces")
  @Operation(summary = "List an account's nonces in xTs that wait, run or are committed")
  Mono<List<Long>> nonces(
      @RequestParam long chain,
      @RequestParam String signer,
      @RequestParam(defaultValue = "0") long from) {
    var account = filter(null, chain, signer);
    return reader
        .nonces(account.chain().orElseThrow(), account.signer().orElseThrow(), from)
        .collectList();
  }

  @GetMapping
  @Operation(summary = "The xTs, newest first")
  Mono<Page<XtReport>> xts(
      @RequestParam(required = false) @Nullable Integer limit,
      @RequestParam(required = false) @Nullable String cursor,
      @RequestParam(required = false) @Nullable String status,
      @RequestParam(required = false) @Nullable Long chain,
      @RequestParam(required = false) @Nullable String signer) {
    var request = PageRequest.of(limit, cursor);
    var filter = filter(status, chain, signer);
    var before = request.after().map(Cursor::asLong).orElse(Long.MAX_VALUE);
    return reader
        .list(filter, before, request.fetch())
        .collectList()
        .map(found -> Page.of(found, request, listed -> Cursor.of(listed.place())))
        .map(XtController::reports);
  }

  private Mono<ResponseEntity<StatusResponse>> submit(Submission submission) {
    return queue
        .submit(submission)
        .map(admission ->
            switch (admission) {
              case Admission.Queued queued -> answer(HttpStatus.ACCEPTED, queued.xt(), "QUEUED");
              case Admission.AlreadyKnown known ->
                  answer(HttpStatus.OK, known.xt(), known.status());
              case Admission.Refused refused ->
                  throw RefusalProblems.of(refused.reason()).exception(refused.detail());
            });
  }

  private static ResponseEntity<StatusResponse> answer(
      HttpStatus status, XtId xt, String xtStatus) {
    return ResponseEntity.status(status)
        .location(URI.create("/api/v1/xts/" + xt))
        .body(new StatusResponse(xt, xtStatus));
  }

  private static Page<XtReport> reports(Page<Listed> page) {
    return new Page<>(page.items().stream().map(Listed::report).toList(), page.next());
  }

  private static XtFilter filter(
      @Nullable String status, @Nullable Long chain, @Nullable String signer) {
    if (status != null && !StatusFacts.isName(status))
      throw ProblemType.INVALID_PARAMETER.exception("status is not a known xT status");
    try {
      return new XtFilter(
          Optional.ofNullable(status),
          Optional.ofNullable(chain).map(ChainId::new),
          Optional.ofNullable(signer).map(Address::fromHex));
    } catch (IllegalArgumentException e) {
      throw ProblemType.INVALID_PARAMETER.exception(String.valueOf(e.getMessage()));
    }
  }

  static XtId parse(String xtId) {
    try {
      if (xtId.startsWith("0x")) return XtId.fromHex(xtId);
    } catch (IllegalArgumentException _) {
      // Said below.
    }
    throw ProblemType.INVALID_PARAMETER.exception("an xT id is 0x and 64 hex digits");
  }

  static ProblemException unknown(XtId xt) {
    return ProblemType.NOT_FOUND.exception("No xT " + xt + " is known here");
  }
}
