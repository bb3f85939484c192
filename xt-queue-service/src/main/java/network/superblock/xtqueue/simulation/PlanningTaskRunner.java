package network.superblock.xtqueue.simulation;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import network.superblock.api.xt.XtReason;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.xtqueue.QueueMeters;
import network.superblock.xtqueue.domain.scheduler.PlanningTask;
import network.superblock.xtqueue.domain.scheduler.planning.BundlePlanner;
import network.superblock.xtqueue.domain.scheduler.planning.Planner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Runs the bundle scheduler's simulations and sequencer calls, each on a virtual thread with a
 * timeout. A response that arrives after the timeout has no effect.
 */
@Component
public final class PlanningTaskRunner {

  private static final Logger log = LoggerFactory.getLogger(PlanningTaskRunner.class);

  /** The outcome of fetching a rollup's next block, or of simulating a bundle or an xT. */
  public sealed interface Result {
    PlanningTask task();
  }

  /** The attributes of a rollup's next block are known, and simulations in it can start. */
  public record Announced(PlanningTask.Announce task, AnnouncedBlock block, Instant respondedAt)
      implements Result {}

  /**
   * All simulations of a bundle or a single xT have completed.
   *
   * @param failure why a single xT has failed, with details that the scheduler does not need
   */
  public record Finished(PlanningTask task, Optional<XtReason> failure) implements Result {}

  /** A simulation or sequencer call failed. Names the rollup, unless the error was internal. */
  public record Failed(PlanningTask task, Optional<ChainId> offender) implements Result {}

  private static final class NoResponseException extends RuntimeException {

    private final transient ChainId chain;

    NoResponseException(ChainId chain, Throwable cause) {
      super("chain " + chain + " did not respond", cause);
      this.chain = chain;
    }
  }

  private final ThreadFactory threads = Thread.ofVirtual().name("planning").factory();
  private final PlanningNodes nodes;
  private final PaymentChecks payments;
  private final QueueMeters meters;
  private final InstantSource clock;
  private final XtSimulator.Timeouts timeouts;

  PlanningTaskRunner(
      PlanningNodes nodes,
      PaymentChecks payments,
      QueueMeters meters,
      InstantSource clock,
      Optional<XtSimulator.Timeouts> timeouts) {
    this.nodes = nodes;
    this.payments = payments;
    this.meters = meters;
    this.clock = clock;
    this.timeouts = timeouts.orElse(XtSimulator.Timeouts.DEFAULT);
  }

  /** Starts a simulation or sequencer call on a new thread, which calls {@code ended} once. */
  public void start(PlanningTask task, Consumer<Result> ended) {
    threads.newThread(() -> ended.accept(measured(task))).start();
  }

  private Result measured(PlanningTask task) {
    var start = System.nanoTime();
    var result = run(task, start);
    var isFinished = result instanceof Finished;
    switch (task) {
      case PlanningTask.Announce _ -> {}
      case PlanningTask.Plan _ -> meters.planned(since(start), isFinished);
      case PlanningTask.SoloSimulation _ when !isFinished ->
          meters.soloSimulationEnded("no_response");
      case PlanningTask.SoloSimulation solo ->
          meters.soloSimulationEnded(solo.planner().objection().isEmpty() ? "passed" : "failed");
    }
    return result;
  }

  private Result run(PlanningTask task, long start) {
    try {
      return switch (task) {
        case PlanningTask.Announce announce -> announce(announce);
        case PlanningTask.Plan(var planner) -> {
          plan(planner, start);
          yield new Finished(task, Optional.empty());
        }
        case PlanningTask.SoloSimulation solo -> {
          simulateSolo(solo, start);
          yield new Finished(task, nodes.failureOf(solo.planner()));
        }
      };
    } catch (NoResponseException e) {
      log.debug("a planning task has failed: {}", Failures.describe(e));
      return new Failed(task, Optional.of(e.chain));
    } catch (RuntimeException e) {
      log.error("a planning task has failed", e);
      return new Failed(task, Optional.empty());
    }
  }

  /**
   * Fetches the attributes of a rollup's next block, then waits until the execution client that
   * simulates bundles has imported the parent block.
   */
  private Result announce(PlanningTask.Announce task) {
    var chain = task.chain();
    var announced =
        nodes
            .announcement(chain, Requester.PLANNER)
            .map(block -> new Announced(task, block, clock.instant()))
            .delayUntil(it -> nodes.awaitParent(chain, it.block(), Requester.PLANNER));
    return await(chain, announced, timeouts.simulation());
  }

  /**
   * Simulates a bundle repeatedly until its messages are known. No other bundle can use its rollups
   * meanwhile, so it gets only half the usual simulation timeout.
   */
  private void plan(BundlePlanner planner, long start) {
    do {
      runRounds(planner, start);
      checkPayments(planner.planners());
    } while (planner.planners().stream().anyMatch(xt -> xt.objection().isPresent()));
  }

  private void checkPayments(List<Planner> xts) {
    payments.apply(xts, Requester.QUEUE, NoResponseException::new).block();
  }

  private void runRounds(BundlePlanner planner, long start) {
    var limit = timeouts.simulation().dividedBy(2);
    for (var next = planner.next(clock.instant());
        next.isPresent();
        next = planner.next(clock.instant())) {
      var round = next.get();
      var askedAt = clock.instant();
      var response = await(round.chain(), nodes.run(round), limit.minus(since(start)));
      meters.roundRan(
          round.chain(), response.isPresent(), Duration.between(askedAt, clock.instant()));
      response.ifPresentOrElse(
          legs -> planner.recordResults(round, legs), () -> planner.refused(round));
    }
  }

  private void simulateSolo(PlanningTask.SoloSimulation task, long start) {
    var planner = task.planner();
    planner.runAlone(
        task.blocks(),
        (round, block) -> {
          var chain = round.chain();
          var request = SimulateLegRequest.signed(round, block, task.xt().transactionsOn(chain));
          var call = Mono.defer(() -> nodes.run(request, Requester.QUEUE));
          return await(chain, call, timeouts.simulation().minus(since(start)));
        });
    checkPayments(List.of(planner));
  }

  private static <T> T await(ChainId chain, Mono<T> call, Duration left) {
    return requireNonNull(
        call.timeout(left.isNegative() ? Duration.ZERO : left)
            .onErrorMap(failure -> new NoResponseException(chain, failure))
            .block());
  }

  private static Duration since(long start) {
    return Duration.ofNanos(System.nanoTime() - start);
  }
}
