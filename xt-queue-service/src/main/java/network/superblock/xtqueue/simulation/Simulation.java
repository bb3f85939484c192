package network.superblock.xtqueue.simulation;

import static java.util.Objects.requireNonNull;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.ReasonText;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.planning.Round;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.xtqueue.domain.scheduler.planning.Planner;
import reactor.core.publisher.Mono;

/**
 * Simulates one xT's legs repeatedly to find their messages, always in the same block per rollup.
 * Methods fail with a {@link SimulationException}.
 */
final class Simulation {

  /** Builds the simulation request for each of an xT's legs. */
  interface Legs {

    SimulateLegRequest request(Round round, AnnouncedBlock block);

    /**
     * Passes a leg's simulation result to the planner. An implementation may also extend the xT,
     * for example with a leg for a rollup that the simulated leg called.
     */
    default void recordResult(Planner planner, Round round, SimulatedLeg response) {
      planner.recordResult(round, response);
    }
  }

  private final PlanningNodes nodes;
  private final PaymentChecks payments;
  private final Requester requester;
  private final Map<ChainId, AnnouncedBlock> blocks = new ConcurrentHashMap<>();
  private final Map<ChainId, SimulateLegRequest> lastRequests =
      Collections.synchronizedMap(new LinkedHashMap<>());

  Simulation(PlanningNodes nodes, PaymentChecks payments, Requester requester) {
    this.nodes = nodes;
    this.payments = payments;
    this.requester = requester;
  }

  /**
   * Simulates an xT's legs until the planner knows whether it would commit.
   *
   * @param afterRound runs after each leg's simulation, and may throw to end the whole simulation
   */
  Mono<Planner> plan(Planner planner, Legs legs, Runnable afterRound) {
    return Mono.defer(() -> Mono.justOrEmpty(planner.next()))
        .flatMap(round -> run(round, legs).doOnNext(it -> legs.recordResult(planner, round, it)))
        .doOnNext(_ -> afterRound.run())
        .hasElement()
        .repeat()
        .takeWhile(hasRun -> hasRun)
        .then(payments.apply(List.of(planner), requester, (_, failure) -> failure))
        .then(Mono.fromCallable(() -> requirePrediction(planner)));
  }

  /** Simulates one leg once, in its rollup's next block. */
  Mono<SimulatedLeg> run(Round round, Legs legs) {
    var chain = round.chain();
    return nextBlock(chain)
        .map(block -> legs.request(round, block))
        .doOnNext(request -> lastRequests.put(chain, request))
        .flatMap(request -> nodes.run(request, requester));
  }

  /** Returns a rollup's next block. It stays the same throughout this simulation. */
  Mono<AnnouncedBlock> nextBlock(ChainId chain) {
    return Mono.justOrEmpty(blocks.get(chain))
        .switchIfEmpty(nodes.nextBlock(chain, requester).doOnNext(it -> blocks.put(chain, it)));
  }

  /** Returns each leg's latest simulation request, in the order in which the legs first ran. */
  List<SimulateLegRequest> lastRequests() {
    return List.copyOf(lastRequests.values());
  }

  /** Returns the block in which a rollup's leg was simulated. */
  AnnouncedBlock blockOf(ChainId chain) {
    return requireNonNull(blocks.get(chain));
  }

  PlanningNodes nodes() {
    return nodes;
  }

  Requester requester() {
    return requester;
  }

  /**
   * Throws if a rollup refused its leg for a temporary reason, because the simulation then cannot
   * predict whether the xT would commit. A nonce that is too high does not count as temporary.
   */
  private static Planner requirePrediction(Planner planner) {
    if (planner.objection().orElse(null) instanceof AbortReason.VotedDown(var chain, var refusal)
        && refusal.isTransient()
        && refusal.cause() != VoteRefusal.Cause.NONCE_TOO_HIGH) {
      throw SimulationException.at(
          chain, SimulationException.Kind.SEQUENCER_DECLINED, ReasonText.of(refusal));
    }
    return planner;
  }
}
