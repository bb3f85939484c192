package network.superblock.xtqueue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import network.superblock.api.xt.XtSubmission;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.queue.AccountStates;
import network.superblock.protocol.queue.RequestLimits;
import network.superblock.service.failpoint.Failpoints;
import network.superblock.service.inbox.Inbox;
import network.superblock.service.inbox.InboxOptions;
import network.superblock.service.inbox.InboxStoppedException;
import network.superblock.service.inbox.Inboxes;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.tracing.XtTracer;
import network.superblock.xtqueue.admission.AdmissionResult;
import network.superblock.xtqueue.admission.BatchAdmission;
import network.superblock.xtqueue.admission.Overload;
import network.superblock.xtqueue.admission.XtOrigin;
import network.superblock.xtqueue.admission.XtValidation;
import network.superblock.xtqueue.admission.XtValidation.Passed;
import network.superblock.xtqueue.admission.XtValidator;
import network.superblock.xtqueue.domain.mempool.AdmissionRefusal;
import network.superblock.xtqueue.postgres.QueueStore;
import network.superblock.xtqueue.simulation.AccountReader;
import network.superblock.xtqueue.simulation.PreparedPlans;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Validates submissions and stores them in batches. The next batch gathers while one is being
 * written, so many requests share a transaction. Thread-safe.
 */
@Component
public final class AdmissionBatcher implements AutoCloseable {

  private static final InboxOptions INBOX =
      new InboxOptions("admission", /* capacity= */ 8192, /* maxBatch= */ 256);
  private static final int MAX_BYTES_WAITING = 64 << 20;
  private static final int MAX_BYTES_PER_BATCH = 4 << 20;

  /** Under load, a batch gathers until it has this many xTs, for at most {@link #LINGER}. */
  private static final int GOOD_BATCH = 8;

  private static final Duration LINGER = Duration.ofMillis(200);

  private record PendingAdmission(
      BatchAdmission.Request request, int bytes, CompletableFuture<AdmissionResult> result) {}

  private final XtValidator validator;
  private final AccountReader accounts;
  private final QueueStore store;
  private final SharedOverload overload;
  private final QueueMeters meters;
  private final XtTracer tracer;
  private final PreparedPlans plans;
  private final Semaphore freeBytes = new Semaphore(MAX_BYTES_WAITING);
  private final Inbox<PendingAdmission> inbox;

  AdmissionBatcher(
      XtValidator validator,
      AccountReader accounts,
      QueueStore store,
      SharedOverload overload,
      Inboxes inboxes,
      QueueMeters meters,
      XtTracer tracer,
      PreparedPlans plans) {
    this.validator = validator;
    this.accounts = accounts;
    this.store = store;
    this.overload = overload;
    this.meters = meters;
    this.tracer = tracer;
    this.plans = plans;
    this.inbox = inboxes.open(INBOX, this::step);
  }

  /**
   * Queues an xT durably, or returns why it was rejected. Fails if too many requests are pending or
   * Postgres does not respond. The xT may then be queued or not, and posting it again is safe.
   */
  public Mono<AdmissionResult> submit(XtOrigin origin, XtSubmission submission) {
    return Mono.defer(() -> refusalForLoad(submission, origin))
        .switchIfEmpty(validator.validate(submission))
        .flatMap(validation ->
            switch (validation) {
              case Passed passed -> {
                plans.recognize(passed.binding(), passed.legs());
                yield withAccounts(passed, origin).flatMap(it -> Mono.fromFuture(enqueue(it)));
              }
              case AdmissionResult.Refused refused -> Mono.<AdmissionResult>just(refused);
            })
        .onErrorMap(
            InboxStoppedException.class, e -> new UnavailableException("the service stops", e))
        .doOnNext(meters::recordAdmission);
  }

  /** Completes the pending xT submissions, and stops accepting new ones. */
  @Override
  public void close() {
    inbox.close();
  }

  /**
   * Rejects a new xT if its rollups are overloaded, before any signature is recovered. An xT that
   * the queue already has is let through, because a rejection would wrongly tell its user that it
   * cannot commit. So is a submission that the validator will certainly refuse.
   */
  private Mono<XtValidation> refusalForLoad(XtSubmission submission, XtOrigin origin) {
    if (XtValidator.checkShape(submission).isPresent()) {
      return Mono.empty();
    }
    var xt = XtValidator.requestOf(submission);
    if (overload.current().admitsXt(xt, origin.caller())) {
      return Mono.empty();
    }
    var first = xt.transactions().getFirst().transactions().getFirst();
    return Mono.justOrEmpty(XtBinding.hashClaimedBy(first))
        .flatMap(store::holds)
        .filter(isHeld -> !isHeld)
        .map(_ -> new AdmissionResult.Refused(AdmissionRefusal.OVERLOADED, Overload.DETAIL));
  }

  /**
   * Fetches the nonces and balances of the xT's signers. Skipped for an xT that already violates a
   * rule, since it may name unknown chains.
   */
  private Mono<BatchAdmission.Request> withAccounts(Passed xt, XtOrigin origin) {
    var states =
        xt.objection().isPresent() ? Mono.just(AccountStates.UNKNOWN) : accounts.read(xt.nonces());
    return states.map(found -> new BatchAdmission.Request(xt.pricedBy(found), origin, found));
  }

  private CompletableFuture<AdmissionResult> enqueue(BatchAdmission.Request request) {
    var waiting =
        new PendingAdmission(
            request,
            Math.toIntExact(RequestLimits.sizeOf(request.xt().xt())),
            new CompletableFuture<>());
    if (freeBytes.tryAcquire(waiting.bytes())) {
      if (inbox.offer(waiting)) {
        return waiting.result();
      }
      freeBytes.release(waiting.bytes());
    }
    throw new UnavailableException("requests come faster than they can be stored");
  }

  /**
   * Stores a batch, and lets the next one gather if submissions overlap. A transaction takes about
   * ten statements, however many xTs it has. A client that sends one xT at a time never waits.
   */
  private void step(List<PendingAdmission> batch) throws InterruptedException {
    storeAll(batch);
    if (batch.size() > 1) {
      inbox.awaitDepth(GOOD_BATCH, LINGER);
    }
  }

  private void storeAll(List<PendingAdmission> batch) {
    var bytes = batch.stream().mapToInt(PendingAdmission::bytes).sum();
    if (bytes > MAX_BYTES_PER_BATCH) {
      storeAll(batch.subList(0, batch.size() / 2));
      storeAll(batch.subList(batch.size() / 2, batch.size()));
      return;
    }
    freeBytes.release(bytes);
    try {
      var responses = store.admit(batch.stream().map(PendingAdmission::request).toList());
      Failpoints.reach("xt-queue.admitted");
      for (var i = 0; i < batch.size(); i++) {
        result(batch.get(i), responses.get(i));
      }
    } catch (RuntimeException e) {
      batch.forEach(each -> each.result().completeExceptionally(e));
    }
  }

  private void result(PendingAdmission waiting, AdmissionResult admission) {
    if (admission instanceof AdmissionResult.Queued(var xt)) {
      tracer.admitted(xt, waiting.request().xt().receivedAt());
    }
    waiting.result().complete(admission);
  }
}
