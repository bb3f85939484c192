package network.superblock.xtqueue;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import network.superblock.protocol.XtId;
import network.superblock.xtqueue.admission.Admission;
import network.superblock.xtqueue.admission.Examination;
import network.superblock.xtqueue.admission.Examiner;
import network.superblock.xtqueue.admission.Submission;
import network.superblock.xtqueue.postgres.AdmissionStore;
import network.superblock.xtqueue.postgres.QueueStore;
import network.superblock.xtqueue.xt.Withdrawal;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Submits and withdraws xTs for the REST API. Safe for many threads. */
@Component
public final class XtQueue {

  private final Examiner examiner;
  private final AdmissionStore admissions;
  private final QueueStore queue;
  private final AdmissionBatcher batcher;
  private final InstantSource clock;

  XtQueue(
      Examiner examiner,
      AdmissionStore admissions,
      QueueStore queue,
      AdmissionBatcher batcher,
      InstantSource clock) {
    this.examiner = examiner;
    this.admissions = admissions;
    this.queue = queue;
    this.batcher = batcher;
    this.clock = clock;
  }

  /** Lets a request in, or says why not; what is queued is durable. */
  public Mono<Admission> submit(Submission submission) {
    // Signatures cost time that the threads of the connections do not have.
    return Mono.fromCallable(() -> examiner.examine(submission, now()))
        .subscribeOn(Schedulers.parallel())
        .flatMap(examination ->
            switch (examination) {
              case Examination.Passed passed -> Mono.fromFuture(() -> batcher.admit(passed));
              case Examination.Failed failed -> {
                batcher.refused(failed.why());
                yield Mono.just(failed.why());
              }
            });
  }

  /** Takes an xT back for its user. */
  public Mono<Withdrawal> withdraw(XtId xt) {
    return queue.withdraw(xt, now());
  }

  /** Closes the admission on all replicas, or opens it. */
  public Mono<Void> pause(boolean paused) {
    return admissions.pause(paused, now());
  }

  // What is stored must read back as it was.
  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }
}
