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
import network.superblock.xtqueue.domain.scheduler.planning.Planner;
import network.superblock.xtqueue.simulation.SimulationException.Kind;
import network.superblock.xtqueue.xt.XtReasons;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Predicts whether an xT would commit, and stores nothing. A report is always about the xT: when a
 * rollup cannot try its leg, the simulation fails with a {@link SimulationException}. Safe for many
 * threads.
 */
@Component
public final class XtSimulator {

  /** One caller may take half of the places. */
  private static final int AT_A_TIME = 2 * ApiLimits.SIMULATIONS_PER_CALLER;

  /** A waiting simulation holds its request. */
  private static final int WAITING = 64;

  /** How long a whole simulation may take, one call to a rollup, and a user's wait in line. */
  public record Timeouts(Duration simulation, Duration call, Duration line) {

    static final Timeouts DEFAULT =
        new Timeouts(ApiLimits.SIMULATION, Duration.ofSeconds(3), Duration.ofSeconds(1));

    /**
     * Returns the timeouts for a purpose. A user's are longer, because all users' rounds take
     * turns.
     */
    Timeouts of(SimulationPurpose purpose) {
      return switch (purpose) {
        case PLAN, OFFER -> this;
        case USER ->
            new Timeouts(
                simulation.multipliedBy(ApiLimits.USER_TIME_FACTOR),
                call.multipliedBy(ApiLimits.USER_TIME_FACTOR),
                line);
      };
    }
  }

  private final PlanningNodes nodes;
  private final Timeouts timeouts;
  private final FairCalls users;

  XtSimulator(PlanningNodes nodes, Optional<Timeouts> timeouts) {
    this.nodes = nodes;
    this.timeouts = timeouts.orElse(Timeouts.DEFAULT);
    var target = this.timeouts.line().dividedBy(2);
    this.users = FairCalls.withShortLine("user-simulation", AT_A_TIME, WAITING, target);
  }

  /**
   * Simulates an xT for a user.
   *
   * @param caller names the user, who gets only a part of the users' capacity
   * @param validation yields the xT; it runs only in the caller's turn
   */
  public Mono<SimulationReport> simulate(String caller, Mono<XtRequest> validation) {
    return forUser(caller, simulation -> validation.flatMap(xt -> report(xt, simulation)));
  }

  /**
   * Runs a user's work in that user's turn, and answers within the time of one simulation, which
   * includes the wait. It refuses the work only if the line is full or too slow. A user who hangs
   * up frees the place.
   */
  <T> Mono<T> forUser(String caller, Function<Simulation, Mono<T>> work) {
    var simulation = Mono.defer(() -> work.apply(new Simulation(nodes, Requester.user(caller))));
    return Mono.deferContextual(context -> {
      var hungUp = Sinks.<Boolean>one();
      var running = simulation.takeUntilOther(hungUp.asMono()).contextWrite(context);
      var hasBegun = new AtomicBoolean();
      var waitedTooLong =
          Mono.delay(timeouts.line()).filter(_ -> !hasBegun.get()).switchIfEmpty(Mono.never());
      return users
          .run(
              caller,
              () -> {
                hasBegun.set(true);
                return running.blockOptional();
              })
          .timeout(waitedTooLong, failure(Kind.LINE_TOO_LONG))
          .onErrorResume(JsonRpcException.class, _ -> failure(Kind.LINE_TOO_LONG))
          .flatMap(Mono::justOrEmpty)
          .doOnCancel(() -> {
            var _ = hungUp.tryEmitValue(true);
          })
          .timeout(timeouts.of(SimulationPurpose.USER).simulation(), failure(Kind.TOO_SLOW));
    });
  }

  private static <T> Mono<T> failure(Kind kind) {
    return Mono.error(() ->
        new SimulationException(
            kind, "The network has no time for this simulation now. Ask again after a pause"));
  }

  private static Mono<SimulationReport> report(XtRequest xt, Simulation simulation) {
    var chains = xt.transactions().stream().map(TransactionRequest::chain).toList();
    return simulation
        .plan(
            new Planner(chains),
            (round, block) ->
                SimulateLegRequest.signed(round, block, xt.transactionsOn(round.chain())))
        .map(planner -> report(xt, chains, planner));
  }

  private static SimulationReport report(XtRequest xt, List<ChainId> chains, Planner planner) {
    var reason = planner.objection().map(XtReasons::of).orElse(null);
    var refusals = planner.refusals();
    var votes =
        xt.chains().stream()
            .map(chain -> vote(chain, planner.hasSucceeded(chain), refusals.get(chain)))
            .toList();
    return reason == null
        ? new SimulationReport(xt.id(), true, null, votes, Simulation.unsafeAlone(planner, chains))
        : new SimulationReport(xt.id(), false, reason, votes, null);
  }

  private static VoteReport vote(ChainId chain, boolean succeeded, @Nullable VoteRefusal refusal) {
    return refusal == null
        ? new VoteReport(chain, succeeded, null, null)
        : new VoteReport(chain, false, refusal.cause(), refusal.detail());
  }
}
