package network.superblock.xtqueue.simulation;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import network.superblock.api.ApiLimits;
import network.superblock.api.xt.SimulationReport;
import network.superblock.api.xt.SimulationReport.VoteReport;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.service.jsonrpc.FairCalls;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulationPurpose;
import network.superblock.xtqueue.RollupMailboxes;
import network.superblock.xtqueue.domain.scheduler.planning.Planner;
import network.superblock.xtqueue.simulation.SimulationException.Kind;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Predicts whether an xT would commit, and stores nothing. If a rollup cannot simulate its leg,
 * fails with a {@link SimulationException} instead of predicting an abort. Thread-safe.
 */
@Component
public final class XtSimulator {

  /** The limit on concurrent simulations, of which one caller may use half. */
  private static final int CONCURRENCY = 2 * ApiLimits.SIMULATIONS_PER_CALLER;

  /** The limit on queued simulations, each of which keeps its request in memory. */
  private static final int WAITING = 64;

  public record Timeouts(Duration simulation, Duration call, Duration queueing) {

    static final Timeouts DEFAULT =
        new Timeouts(ApiLimits.SIMULATION, Duration.ofSeconds(3), Duration.ofSeconds(1));

    Timeouts of(SimulationPurpose purpose) {
      return switch (purpose) {
        case PLAN, OFFER -> this;
        case USER ->
            new Timeouts(
                simulation.multipliedBy(ApiLimits.USER_TIME_FACTOR),
                call.multipliedBy(ApiLimits.USER_TIME_FACTOR),
                queueing);
      };
    }
  }

  private final PlanningNodes nodes;
  private final PaymentChecks payments;
  private final UnsafeAlone unsafeAlone;
  private final Timeouts timeouts;
  private final Scheduler clock;
  private final FairCalls users;
  private final FairCalls quotedUsers;

  @Autowired
  XtSimulator(
      PlanningNodes nodes,
      PaymentChecks payments,
      RollupMailboxes mailboxes,
      Optional<Timeouts> timeouts) {
    this(nodes, payments, mailboxes, timeouts, Schedulers.parallel());
  }

  /** Creates a simulator whose queues and timeouts follow this scheduler's time. */
  XtSimulator(
      PlanningNodes nodes,
      PaymentChecks payments,
      RollupMailboxes mailboxes,
      Optional<Timeouts> timeouts,
      Scheduler clock) {
    this.clock = clock;
    this.nodes = nodes;
    this.payments = payments;
    this.unsafeAlone = new UnsafeAlone(mailboxes);
    this.timeouts = timeouts.orElse(Timeouts.DEFAULT);
    var target = this.timeouts.queueing().dividedBy(2);
    this.users =
        FairCalls.withShortQueue("user-simulation", CONCURRENCY, WAITING, target).timedBy(clock);
    this.quotedUsers =
        FairCalls.withShortQueue("user-preparation", CONCURRENCY, WAITING, target).timedBy(clock);
  }

  /**
   * Simulates an xT for a user.
   *
   * @param caller identifies the user, who gets a limited share of the capacity
   * @param validation supplies the xT; it runs only once the request is dequeued
   */
  public Mono<SimulationReport> simulate(String caller, Mono<XtRequest> validation) {
    return forUser(caller, simulation -> validation.flatMap(xt -> report(xt, simulation)));
  }

  /**
   * Runs a user's simulation with fair queueing, under a timeout that includes the wait. Rejects it
   * only if too many are waiting or the wait is too long. A client disconnect cancels it.
   */
  <T> Mono<T> forUser(String caller, Function<Simulation, Mono<T>> work) {
    return run(users, caller, work);
  }

  /**
   * Runs work as {@link #forUser} does, for a user who has a quote or has signed already. It never
   * waits behind new quotes, because refusing it would waste the simulation that it follows.
   */
  <T> Mono<T> forQuotedUser(String caller, Function<Simulation, Mono<T>> work) {
    return run(quotedUsers, caller, work);
  }

  private <T> Mono<T> run(FairCalls queue, String caller, Function<Simulation, Mono<T>> work) {
    var simulation =
        Mono.defer(() -> work.apply(new Simulation(nodes, payments, Requester.user(caller))));
    return Mono.deferContextual(context -> {
      var disconnected = Sinks.<Boolean>one();
      var running = simulation.takeUntilOther(disconnected.asMono()).contextWrite(context);
      var hasBegun = new AtomicBoolean();
      var waitedTooLong =
          Mono.delay(timeouts.queueing(), clock)
              .filter(_ -> !hasBegun.get())
              .switchIfEmpty(Mono.never());
      return queue
          .run(
              caller,
              () -> {
                hasBegun.set(true);
                return running.blockOptional();
              })
          .timeout(waitedTooLong, failure(Kind.BACKLOG_TOO_LONG))
          .onErrorResume(JsonRpcException.class, _ -> failure(Kind.BACKLOG_TOO_LONG))
          .flatMap(Mono::justOrEmpty)
          .doOnCancel(() -> {
            var _ = disconnected.tryEmitValue(true);
          })
          .timeout(timeouts.of(SimulationPurpose.USER).simulation(), failure(Kind.TOO_SLOW), clock);
    });
  }

  private static <T> Mono<T> failure(Kind kind) {
    return Mono.error(() ->
        new SimulationException(
            kind, "The network has no capacity for this simulation. Back off and retry"));
  }

  private Mono<SimulationReport> report(XtRequest xt, Simulation simulation) {
    var chains = xt.transactions().stream().map(TransactionRequest::chain).toList();
    return simulation
        .plan(
            new Planner(chains),
            (round, block) ->
                SimulateLegRequest.signed(round, block, xt.transactionsOn(round.chain())),
            () -> {})
        .map(planner -> report(xt, chains, simulation, planner));
  }

  private SimulationReport report(
      XtRequest xt, List<ChainId> chains, Simulation simulation, Planner planner) {
    var reason = simulation.nodes().failureOf(planner).orElse(null);
    var refusals = planner.refusals();
    var votes =
        xt.chains().stream()
            .map(chain -> vote(chain, planner.hasSucceeded(chain), refusals.get(chain)))
            .toList();
    return reason == null
        ? new SimulationReport(
            xt.id(), true, null, votes, unsafeAlone.in(simulation, planner, chains))
        : new SimulationReport(xt.id(), false, reason, votes, null);
  }

  private static VoteReport vote(ChainId chain, boolean succeeded, @Nullable VoteRefusal refusal) {
    return refusal == null
        ? new VoteReport(chain, succeeded, null, null)
        : new VoteReport(chain, false, refusal.cause(), refusal.detail());
  }
}
