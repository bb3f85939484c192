package network.superblock.relayer.xts;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toSet;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Gatherers;
import network.superblock.api.ApiLimits;
import network.superblock.api.xt.AdmissionReport;
import network.superblock.api.xt.SignedCancellation;
import network.superblock.api.xt.XtReason;
import network.superblock.api.xt.XtSubmission;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.client.XtApi;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.CancellationSignature;
import network.superblock.protocol.queue.StatusName;
import network.superblock.relayer.domain.relay.RelayInput;
import network.superblock.relayer.domain.relay.RelayInput.Reported;
import network.superblock.relayer.domain.relay.SignedXt;
import network.superblock.relayer.domain.terms.Setback;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.OutageLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;

/** Submits, follows and cancels the relayer's xTs. Calls block. Thread-safe. */
@Component
public final class QueueClient {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Logger log = LoggerFactory.getLogger(QueueClient.class);

  private final OutageLog outage = new OutageLog(log, "calling the queue works again");
  private final SuperblockClient patient;
  private final SuperblockClient quick;
  private volatile boolean isStreamDown;

  public QueueClient(SuperblockClient queue) {
    this.patient = queue;
    this.quick = queue.withTimeout(TIMEOUT);
  }

  /** Streams the events of all xTs, and reconnects for ever. Events during an outage are lost. */
  public Flux<Reported> events() {
    return Flux.defer(() -> patient.xts().events())
        .doOnNext(_ -> {
          if (isStreamDown) {
            isStreamDown = false;
            outage.worked();
          }
        })
        .doOnError(failure -> {
          failed(failure);
          isStreamDown = true;
        })
        .onErrorComplete()
        .repeatWhen(ends -> ends.delayElements(Duration.ofSeconds(1)))
        .mapNotNull(ServerSentEvent::data)
        .map(it -> reportOf(it.xtId(), it.status(), it.reason()));
  }

  /** Makes a call that may take as long as a simulation. */
  public <T> T call(Function<XtApi, T> call) {
    return call(patient, call);
  }

  private <T> T call(SuperblockClient client, Function<XtApi, T> call) {
    try {
      var result = call.apply(client.xts());
      if (!isStreamDown) {
        outage.worked();
      }
      return result;
    } catch (ApiException e) {
      if (NetworkFailures.of(e).equals(NetworkFailures.NO_QUEUE)) {
        failed(e);
      }
      throw e;
    }
  }

  /** Logs an outage once. While the stream is down, it alone says when the outage has ended. */
  private void failed(Throwable failure) {
    if (!isStreamDown) {
      outage.failed("calling the queue fails: " + Failures.describe(failure));
    }
  }

  /** Submits an xT, and waits some seconds for it to commit or fail if {@code waits}. */
  public Reported submit(String caller, SignedXt xt, boolean waits) {
    var user = xt.user().orElse(null);
    var body = XtSubmission.of(xt.request());
    var response =
        waits
            ? call(it -> it.submitAndWaitFor(caller, user, body))
            : call(quick, it -> it.submitFor(caller, user, body));
    return withReason(xt.request().id(), response.status());
  }

  public RelayInput.Polled poll(List<XtId> xts) {
    var asked = Set.copyOf(xts);
    var known =
        xts.stream()
            .gather(Gatherers.windowFixed(ApiLimits.STATUSES))
            .flatMap(some -> call(quick, it -> it.statuses(some)).stream())
            .filter(it -> asked.contains(it.xtId()))
            .map(it -> withReason(it.xtId(), it.status()))
            .toList();
    var found = known.stream().map(Reported::xt).collect(toSet());
    return new RelayInput.Polled(known, xts.stream().filter(it -> !found.contains(it)).toList());
  }

  public void cancel(XtId xt, Hash32 binding, SigningKey key) {
    var signature = new SignedCancellation(CancellationSignature.sign(binding, key).bytes());
    var _ = call(quick, it -> it.cancel(xt, signature));
  }

  /** Returns why an xT has aborted; empty if the queue does not say. */
  public Optional<XtReason> reasonOf(XtId xt) {
    return unlessDown(it -> it.get(xt).reason());
  }

  /** Returns the queue's state; empty if it does not respond. */
  public Optional<AdmissionReport> admission() {
    return unlessDown(XtApi::admission);
  }

  private <T> Optional<T> unlessDown(Function<XtApi, @Nullable T> read) {
    try {
      return call(quick, it -> Optional.ofNullable(read.apply(it)));
    } catch (ApiException _) {
      return Optional.empty();
    }
  }

  private Reported withReason(XtId xt, StatusName status) {
    return reportOf(xt, status, status == StatusName.ABORTED ? reasonOf(xt).orElse(null) : null);
  }

  private static Reported reportOf(XtId xt, StatusName status, @Nullable XtReason reason) {
    var isAborted = status == StatusName.ABORTED && reason != null;
    return new Reported(
        xt,
        status,
        isAborted ? Setback.of(NetworkFailures.of(requireNonNull(reason))) : Setback.NONE);
  }
}
