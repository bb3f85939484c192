package network.superblock.xtqueue;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import network.superblock.protocol.queue.RequestLimits;
import network.superblock.runtime.failpoint.Failpoints;
import network.superblock.runtime.inbox.Inbox;
import network.superblock.runtime.inbox.InboxOptions;
import network.superblock.runtime.inbox.InboxStoppedException;
import network.superblock.runtime.inbox.Inboxes;
import network.superblock.runtime.lifecycle.UnavailableException;
import network.superblock.runtime.tracing.XtTracer;
import network.superblock.xtqueue.admission.Admission;
import network.superblock.xtqueue.admission.Examination.Passed;
import network.superblock.xtqueue.postgres.AdmissionStore;
import org.springframework.stereotype.Component;

/**
 * Stores requests in batches. The next batch gathers while one is being written, so many requests
 * share a transaction. Safe for many threads.
 */
@Component
public final class AdmissionBatcher implements AutoCloseable {

  private static final int ROOM = 8192;
  private static final int BATCH = 256;
  private static final long MAX_BYTES_WAITING = 64L << 20;
  private static final long MAX_BYTES_PER_BATCH = 4L << 20;

  private record Waiting(
      Passed request, long bytes, Instant since, CompletableFuture<Admission> answer) {}

  private final AdmissionStore store;
  private final InstantSource clock;
  private final QueueMeters meters;
  private final XtTracer tracer;
  private final AtomicLong bytesWaiting = new AtomicLong();
  private final Inbox<Waiting> inbox;

  AdmissionBatcher(
      AdmissionStore store,
      Inboxes inboxes,
      InstantSource clock,
      QueueMeters meters,
      XtTracer tracer) {
    this.store = store;
    this.clock = clock;
    this.meters = meters;
    this.tracer = tracer;
    this.inbox = inboxes.open(new InboxOptions("admission", ROOM, BATCH), this::admitAll);
  }

  /**
   * Lets a request in, or says why not; what is queued is durable. Fails with an {@link
   * UnavailableException} when too many requests wait, and with the store's own failure when it
   * does not answer: nobody knows then whether the request is in, and asking again is safe.
   */
  public CompletableFuture<Admission> admit(Passed request) {
    var waiting =
        new Waiting(
            request,
            RequestLimits.sizeOf(request.xt()),
            clock.instant(),
            new CompletableFuture<>());
    try {
      if (!reserve(waiting.bytes())) return overrun();
      if (inbox.offer(waiting)) return waiting.answer();
      bytesWaiting.addAndGet(-waiting.bytes());
      return overrun();
    } catch (InboxStoppedException e) {
      return CompletableFuture.failedFuture(new UnavailableException("the service stops", e));
    }
  }

  /** Counts a request that never came as far as here. */
  void refused(Admission.Refused why) {
    meters.answered(why);
  }

  /** Answers what waits, and takes no more. */
  @Override
  public void close() {
    inbox.close();
  }

  private boolean reserve(long bytes) {
    if (bytesWaiting.addAndGet(bytes) <= MAX_BYTES_WAITING) return true;
    bytesWaiting.addAndGet(-bytes);
    return false;
  }

  private static CompletableFuture<Admission> overrun() {
    return CompletableFuture.failedFuture(
        new UnavailableException(
            "requests come faster than they can be stored",
            new RejectedExecutionException("too many xTs wait to be stored")));
  }

  private void admitAll(List<Waiting> waiting) {
    var batch = new ArrayList<Waiting>();
    long bytes = 0;
    for (var each : waiting) {
      if (bytes + each.bytes() > MAX_BYTES_PER_BATCH && !batch.isEmpty()) {
        admit(List.copyOf(batch));
        batch.clear();
        bytes = 0;
      }
      batch.add(each);
      bytes += each.bytes();
    }
    admit(List.copyOf(batch));
  }

  private void admit(List<Waiting> batch) {
    batch.forEach(each -> bytesWaiting.addAndGet(-each.bytes()));
    try {
      var requests = batch.stream().map(Waiting::request).toList();
      var answers = store.admit(requests, clock.instant()).blockOptional().orElseThrow();
      Failpoints.reach("xt-queue.admitted");
      for (int i = 0; i < batch.size(); i++) answer(batch.get(i), answers.get(i));
    } catch (RuntimeException e) {
      batch.forEach(each -> each.answer().completeExceptionally(e));
    }
  }

  private void answer(Waiting waiting, Admission admission) {
    meters.answered(admission);
    if (admission instanceof Admission.Queued(var xt)) tracer.admitted(xt, waiting.since());
    waiting.answer().complete(admission);
  }
}
