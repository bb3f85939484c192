package network.superblock.client;

import java.time.Instant;
import java.util.List;
import network.superblock.api.Page;
import network.superblock.api.order.RelayHeaders;
import network.superblock.api.xt.AdmissionReport;
import network.superblock.api.xt.EventReport;
import network.superblock.api.xt.LegCalls;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.SignedCancellation;
import network.superblock.api.xt.SimulationReport;
import network.superblock.api.xt.StatusResponse;
import network.superblock.api.xt.SubmissionReport;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.XtReport;
import network.superblock.api.xt.XtSubmission;
import network.superblock.api.xt.XtTrace;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.DeleteExchange;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PostExchange;
import reactor.core.publisher.Flux;

/** Calls the queue. See docs/apps/submit.md. */
@HttpExchange("/api/v1")
public interface XtApi {

  /**
   * Simulates unsigned calls together, and fills in nonces, gas and fees. Reserves nothing. It
   * skips the simulation if the calls carry a quote of their shape; see {@link ReusableQuote}.
   */
  @PostExchange("/xts/prepare")
  PreparedXt prepare(@RequestBody UnsignedXt calls);

  /** Prepares calls with a simulation. If they carry a quote, the new quote also covers its gas. */
  @PostExchange("/xts/prepare?simulate=true")
  PreparedXt prepareWithSimulation(@RequestBody UnsignedXt calls);

  /** Predicts whether a signed xT would commit on the rollups' latest blocks. */
  @PostExchange("/xts/simulate")
  SimulationReport simulate(@RequestBody XtSubmission xt);

  /** Simulates unsigned calls, and returns their call tree. Only a devnet traces by default. */
  @PostExchange("/xts/trace")
  XtTrace trace(@RequestBody UnsignedXt calls);

  /** Returns a submitted xT's call tree. Only a devnet traces by default. */
  @GetExchange("/xts/{xt}/trace")
  XtTrace trace(@PathVariable XtId xt);

  /**
   * Submits a signed xT idempotently. The status is 202 if this call has queued the xT, and 200 if
   * it was under way or committed already.
   */
  @PostExchange("/xts")
  ResponseEntity<StatusResponse> submit(@RequestBody XtSubmission xt);

  /**
   * Submits a signed xT with one request, which waits some seconds for the status {@code wait}
   * unless that is null. {@link SuperblockClient#submitAndWait} also retries and keeps waiting.
   */
  @PostExchange("/xts")
  SubmissionReport submit(
      @RequestBody XtSubmission xt, @RequestParam(required = false) @Nullable StatusName wait);

  /**
   * Prepares an xT for a relayer's client. The queue attributes the request to that client only if
   * the API key has the role {@code relay}.
   *
   * @param caller the client that posted the order; see {@link RelayHeaders#CALLER}
   * @param checkFunds whether the senders must have the ether for their gas
   */
  @PostExchange("/xts/prepare")
  PreparedXt prepareFor(
      @RequestHeader(RelayHeaders.CALLER) String caller,
      @RequestParam boolean checkFunds,
      @RequestBody UnsignedXt calls);

  /**
   * Prepares the xT of a request that a relayer's client has already signed. A busy queue admits it
   * like a signed xT, so that clients who got a quote can finish.
   */
  @PostExchange("/xts/prepare?signed=true")
  PreparedXt prepareSignedFor(
      @RequestHeader(RelayHeaders.CALLER) String caller,
      @RequestParam boolean checkFunds,
      @RequestBody UnsignedXt calls);

  /**
   * Simulates calls for a relayer's client as {@link #prepareFor} does, and returns only their
   * results.
   */
  @PostExchange("/xts/prepare?resultsOnly=true&checkFunds=false")
  PreparedXt predictFor(
      @RequestHeader(RelayHeaders.CALLER) String caller, @RequestBody UnsignedXt calls);

  /**
   * Submits an xT as a relayer, on behalf of another HTTP caller.
   *
   * @param user the account whose reputation and penalties apply to the xT, or null for none
   */
  @PostExchange("/xts")
  StatusResponse submitFor(
      @RequestHeader(RelayHeaders.CALLER) String caller,
      @RequestHeader(name = RelayHeaders.USER, required = false) @Nullable Address user,
      @RequestBody XtSubmission xt);

  /** Submits an xT as {@link #submitFor} does, and waits some seconds for it to commit or fail. */
  @PostExchange("/xts?wait=COMMITTED")
  StatusResponse submitAndWaitFor(
      @RequestHeader(RelayHeaders.CALLER) String caller,
      @RequestHeader(name = RelayHeaders.USER, required = false) @Nullable Address user,
      @RequestBody XtSubmission xt);

  /** Returns the statuses of 1 to 50 xTs, in any order. It leaves out those that are not known. */
  default List<StatusResponse> statuses(List<XtId> xts) {
    return statuses(String.join(",", xts.stream().map(XtId::toString).toList()));
  }

  /** Returns the statuses of the xTs with these comma-separated ids. */
  @GetExchange("/xts/statuses")
  List<StatusResponse> statuses(@RequestParam String ids);

  /** Streams the events of all xTs from now on. It ends or fails when its connection does. */
  @GetExchange(url = "/xts/events", accept = "text/event-stream")
  Flux<ServerSentEvent<EventReport>> events();

  /** Returns an xT's details and status history. */
  @GetExchange("/xts/{xt}")
  XtReport get(@PathVariable XtId xt);

  /** Lists the contract calls of a committed xT, or the failed call of an aborted one. */
  @GetExchange("/xts/{xt}/calls")
  List<LegCalls> calls(@PathVariable XtId xt);

  /** Lists all xTs, newest first. */
  @GetExchange("/xts")
  Page<XtReport> list(
      @RequestParam(required = false) @Nullable Integer limit,
      @RequestParam(required = false) @Nullable String cursor);

  /** Lists the xTs that currently have this status, newest first. */
  @GetExchange("/xts")
  Page<XtReport> withStatus(
      @RequestParam StatusName status,
      @RequestParam(required = false) @Nullable Integer limit,
      @RequestParam(required = false) @Nullable String cursor);

  /**
   * Lists the xTs in which an account is a signer, an order's user, the target of a call or paid.
   */
  @GetExchange("/xts")
  Page<XtReport> ofAccount(
      @RequestParam Address address,
      @RequestParam(required = false) @Nullable Integer limit,
      @RequestParam(required = false) @Nullable String cursor);

  /**
   * Lists the xTs that were admitted from {@code since} on and before {@code until}, newest first.
   * Any filter may be null.
   *
   * @param address an account as in {@link #ofAccount}
   */
  @GetExchange("/xts")
  Page<XtReport> between(
      @RequestParam(required = false) @Nullable Instant since,
      @RequestParam(required = false) @Nullable Instant until,
      @RequestParam(required = false) @Nullable Address address,
      @RequestParam(required = false) @Nullable Integer limit,
      @RequestParam(required = false) @Nullable String cursor);

  /** Lists the xTs that involve an account and have a leg on the given rollup. */
  @GetExchange("/xts")
  Page<XtReport> ofAccountOn(
      @RequestParam Address address,
      @RequestParam ChainId chain,
      @RequestParam(required = false) @Nullable Integer limit,
      @RequestParam(required = false) @Nullable String cursor);

  /** Lists the xTs in which an account has signed a transaction, newest first. */
  @GetExchange("/xts")
  Page<XtReport> signedBy(
      @RequestParam Address signer,
      @RequestParam(required = false) @Nullable Integer limit,
      @RequestParam(required = false) @Nullable String cursor);

  /** Lists the xTs whose last vote was in this slot, newest first, whatever its outcome. */
  @GetExchange("/xts")
  Page<XtReport> inSlot(
      @RequestParam Slot slot,
      @RequestParam(required = false) @Nullable Integer limit,
      @RequestParam(required = false) @Nullable String cursor);

  /**
   * Finds an xT by its id, its binding hash or the hash of one of its transactions.
   *
   * @param chain a rollup on which the xT must have a leg, or null for any
   */
  @GetExchange("/xts")
  Page<XtReport> withHash(
      @RequestParam Hash32 hash, @RequestParam(required = false) @Nullable ChainId chain);

  /**
   * Lists the nonces, starting at {@code from}, that an account uses in queued, running or
   * committed xTs. Ignores xTs that are blocked by a nonce gap on any of their rollups.
   */
  @GetExchange("/xts/nonces")
  List<Long> nonces(
      @RequestParam ChainId chain, @RequestParam Address signer, @RequestParam long from);

  /** Cancels an xT as one of its signers. An xT that is {@code STARTED} may still commit. */
  @PostExchange("/xts/{xt}/cancellation")
  StatusResponse cancel(@PathVariable XtId xt, @RequestBody SignedCancellation signature);

  /** Cancels any user's xT. Needs an operator's API key. */
  @DeleteExchange("/xts/{xt}")
  StatusResponse cancelAsOperator(@PathVariable XtId xt);

  /** Returns whether the queue admits new xTs. */
  @GetExchange("/admission")
  AdmissionReport admission();

  /** Stops admitting xTs, while the queued ones go on. It needs an operator's API key. */
  @PostExchange("/admission/pause")
  AdmissionReport pause();

  /** Resumes the queue's admission of new xTs after a pause. Needs an operator's API key. */
  @PostExchange("/admission/resume")
  AdmissionReport resume();
}
