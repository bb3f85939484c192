package network.superblock.xtqueue.simulation;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import network.superblock.api.xt.SimulationReport;
import network.superblock.api.xt.SimulationReport.VoteReport;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.Planner;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulationPurpose;
import network.superblock.xtqueue.simulation.SimulationException.Kind;
import network.superblock.xtqueue.xt.XtReasons;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Predicts whether an xT would commit, and stores nothing. A report is always about the xT: when a
 * rollup cannot try its leg, the simulation fails with a {@link SimulationException}. Safe for many
 * threads.
 */
@Component
public final class XtSimulator {

  /** The queue may run this many simulations before offers, and its users as many again. */
  public static final int AT_A_TIME = 16;

  private static final int PER_CALLER = 8;

  /** How long a whole simulation may take, and one call to a rollup. */
  public record Timeouts(Duration simulation, Duration call) {

    static final Timeouts DEFAULT = new Timeouts(Duration.ofSeconds(10), Duration.ofSeconds(3));

    /** Users' rounds take turns with those of all other users. */
    Timeouts of(SimulationPurpose purpose) {
      return switch (purpose) {
        case OFFER -> this;
        case USER -> new Timeouts(simulation.multipliedBy(2), call.multipliedBy(2));
      };
    }
  }

  private final PlanningNodes nodes;
  private final Timeouts timeouts;
  private final Places forOffers = new Places(AT_A_TIME);
  private final Places forUsers = new Places(PER_CALLER);

  XtSimulator(PlanningNodes nodes, Optional<Timeouts> timeouts) {
    this.nodes = nodes;
    this.timeouts = timeouts.orElse(Timeouts.DEFAULT);
  }

  /**
   * Simulates an xT that the queue is about to offer. These simulations have their own capacity,
   * here and at the planning nodes, so no user's simulation delays them.
   */
  public Mono<SimulationReport> beforeOffer(XtRequest xt) {
    return within(forOffers, Requester.QUEUE, simulation -> report(xt, simulation));
  }

  /**
   * Simulates an xT for a user.
   *
   * @param caller names the user, who gets only a part of the users' capacity
   * @param validation yields the xT; it runs only if there is room for another simulation
   */
  public Mono<SimulationReport> simulate(String caller, Mono<XtRequest> validation) {
    return forUser(caller, simulation -> validation.flatMap(xt -> report(xt, simulation)));
  }

  /** Runs a user's work within the capacity and the time of one simulation. */
  <T> Mono<T> forUser(String caller, Function<Simulation, Mono<T>> work) {
    return within(forUsers, Requester.user(caller), work);
  }

  private <T> Mono<T> within(
      Places places, Requester requester, Function<Simulation, Mono<T>> work) {
    return places.take(
        requester.name(),
        Mono.defer(() -> work.apply(new Simulation(nodes, requester)))
            .timeout(
                timeouts.of(requester.purpose()).simulation(),
                Mono.error(() -> new SimulationException(Kind.TOO_SLOW, "Try again in a moment"))));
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

  /** Counts the running simulations of one purpose. */
  private static final class Places {

    private final int perCaller;
    private final Map<String, Integer> taken = new HashMap<>();

    Places(int perCaller) {
      this.perCaller = perCaller;
    }

    /** The place is free again before the result is given, so the receiver can use it at once. */
    <T> Mono<T> take(String caller, Mono<T> work) {
      return Mono.using(() -> enter(caller), _ -> work, this::leave);
    }

    private synchronized String enter(String caller) {
      var all = taken.values().stream().mapToInt(Integer::intValue).sum();
      if (all >= AT_A_TIME || taken.getOrDefault(caller, 0) >= perCaller) {
        throw new SimulationException(Kind.BUSY, "Try again in a moment");
      }
      taken.merge(caller, 1, Integer::sum);
      return caller;
    }

    private synchronized void leave(String caller) {
      taken.computeIfPresent(caller, (_, count) -> count == 1 ? null : count - 1);
    }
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
