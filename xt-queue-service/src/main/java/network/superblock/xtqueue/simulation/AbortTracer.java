package network.superblock.xtqueue.simulation;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.queue.CallerName;
import network.superblock.service.lifecycle.ServiceTask;
import network.superblock.xtqueue.postgres.ReportRepository;
import network.superblock.xtqueue.postgres.ReportRepository.EventRow;
import network.superblock.xtqueue.trace.TraceNodes;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/**
 * Traces each xT that has just reverted, on a network with traces. That stores its failed call
 * before the rollups' state changes. An xT that is skipped or whose trace fails gets another chance
 * when a user traces it.
 */
@Component
final class AbortTracer implements ServiceTask {

  private static final CallerName CALLER = new CallerName.Service("abort-tracer");

  /** The pause after each poll and each trace, so that a flood of aborts costs little. */
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** The most aborts that wait for a trace. Older ones are skipped. */
  private static final int BACKLOG = 16;

  private final AtomicLong lastSeen = new AtomicLong(Long.MAX_VALUE);
  private final Disposable.Swap loop = Disposables.swap();

  private final ReportRepository reports;
  private final SubmittedXtTracer tracer;
  private final TraceNodes nodes;

  AbortTracer(ReportRepository reports, SubmittedXtTracer tracer, TraceNodes nodes) {
    this.reports = reports;
    this.tracer = tracer;
    this.nodes = nodes;
  }

  @Override
  public void start() {
    if (nodes.isEnabled()) {
      loop.update(andPause(Mono.defer(this::traceNewAborts)).repeat().subscribe());
    }
  }

  @Override
  public void stop() {
    loop.dispose();
  }

  private Mono<Void> traceNewAborts() {
    return reports
        .lastEventId()
        .flatMapMany(last -> reports.latestAborts(lastSeen.getAndSet(last), last, BACKLOG))
        .filter(AbortTracer::hasReverted)
        .map(EventRow::xtId)
        // Read all rows first, so that the traces do not hold a connection to Postgres.
        .collectList()
        .flatMapIterable(xts -> xts.reversed())
        .concatMap(xt -> andPause(tracer.trace(CALLER, xt)))
        .then();
  }

  private static boolean hasReverted(EventRow abort) {
    var reason = abort.report().reason();
    return reason != null && reason.cause() == VoteRefusal.Cause.EXECUTION_FAILED;
  }

  private static Mono<Long> andPause(Mono<?> work) {
    return work.onErrorComplete().then(Mono.delay(PAUSE));
  }
}
