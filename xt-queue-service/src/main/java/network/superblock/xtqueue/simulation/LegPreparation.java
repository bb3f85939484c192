package network.superblock.xtqueue.simulation;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.clients.simulation.LegSimulator;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.Round;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.xtqueue.simulation.SimulationException.Kind;
import reactor.core.publisher.Mono;

/**
 * Finds the gas limits of a leg whose calls have succeeded in a simulation. See
 * docs/apps/submit.md, "Prepare".
 */
final class LegPreparation {

  private static final int GAS_TRIALS = 4;

  /** The result of measuring a leg: its gas, or why it would fail. */
  sealed interface Outcome permits MeasuredLeg, Refused {}

  record Refused(VoteRefusal refusal) implements Outcome {}

  private final Simulation simulation;
  private final UnsignedLeg leg;
  private final Round round;
  private final SimulatedLeg first;

  /**
   * Starts preparing a leg for signing, from its last simulation result.
   *
   * @param round the request that produced that result, used to simulate the leg again
   */
  LegPreparation(Simulation simulation, UnsignedLeg leg, Round round, SimulatedLeg first) {
    this.simulation = simulation;
    this.leg = leg;
    this.round = round;
    this.first = first;
  }

  /** Finds the leg's gas limits, or fails with a {@link SimulationException}. */
  Mono<Outcome> run() {
    var limits =
        indexes()
            .mapToLong(i ->
                call(i).gas() == null
                    ? LegSimulator.gasLimitFor(used(first, i), call(i).input())
                    : ownGas(call(i)))
            .toArray();
    // Reduce the calls' gas safety margins if their total would exceed the gas allowed per leg.
    for (var i = 0; i < limits.length; i++) {
      if (call(i).gas() == null) {
        limits[i] -= Math.clamp(withBindings(limits) - LegBudget.GAS_LIMITS, 0, used(first, i) / 4);
      }
    }
    return LongStream.of(limits).boxed().toList().equals(first.triedGas())
        ? Mono.just(measured(limits, first))
        : tryWith(limits, 1);
  }

  private static long withBindings(long[] limits) {
    return LongStream.of(limits).map(gas -> gas + XtBinding.ENTRY_GAS).sum();
  }

  private Mono<Outcome> tryWith(long[] limits, int trial) {
    var calls = indexes().mapToObj(i -> toSimulate(call(i), limits[i])).toList();
    return simulation
        .run(round, (again, block) -> SimulateLegRequest.unsigned(again, block, calls))
        .flatMap(response -> {
          var mayLackGas = shortOfGas(response);
          if (mayLackGas.isEmpty()) {
            return Mono.just(measured(limits, response));
          }
          return trial < GAS_TRIALS && raise(limits, mayLackGas)
              ? tryWith(limits, trial + 1)
              : giveUp(response);
        });
  }

  private Mono<Outcome> giveUp(SimulatedLeg last) {
    if (last.result() instanceof SimulationResult.Failed(var refusal) && !refusal.isTransient()) {
      return Mono.just(new Refused(refusal));
    }
    return Mono.error(
        SimulationException.at(
            leg.chainId(),
            Kind.SEQUENCER_DECLINED,
            "the calls have another result on each run; try again, or name their gas"));
  }

  /**
   * Lists a leg's calls whose estimated gas limits may be too low, because the leg behaves
   * differently when simulated under those limits. A leg can succeed despite too little gas, since
   * a contract may catch a failed inner call.
   */
  private List<Integer> shortOfGas(SimulatedLeg response) {
    if (response.result() instanceof SimulationResult.Succeeded now
        && first.result() instanceof SimulationResult.Succeeded before
        && now.accesses().equals(before.accesses())) {

      return indexes()
          .filter(i -> Math.abs(used(response, i) - used(first, i)) > used(first, i) / 10)
          .boxed()
          .toList();
    }
    if (response.result() instanceof SimulationResult.Failed(var refusal)) {
      var named = refusal.transaction().map(VoteRefusal.LegTransaction::index);
      if (named.filter(index -> index < leg.calls().size()).isPresent()) {
        return List.of(named.get());
      }
    }
    return indexes().boxed().toList();
  }

  /** Raises these calls' gas limits up to fivefold. Returns false if none could be raised. */
  private boolean raise(long[] limits, List<Integer> mayLackGas) {
    var remaining = LegBudget.GAS_LIMITS - withBindings(limits);
    var open = mayLackGas.stream().filter(i -> call(i).gas() == null).toList();
    if (open.isEmpty() || remaining < open.size()) {
      return false;
    }
    for (var i : open) {
      limits[i] += Math.min(4 * limits[i], remaining / open.size());
    }
    return true;
  }

  private MeasuredLeg measured(long[] limits, SimulatedLeg response) {
    // As a safety margin, the tips must be enough even if the leg uses only two thirds of this gas.
    var leastGas = indexes().mapToLong(i -> used(first, i)).sum() * 2 / 3;
    return new MeasuredLeg(
        leg,
        round,
        simulation.blockOf(leg.chainId()),
        LongStream.of(limits).boxed().toList(),
        response.transactions(),
        leastGas);
  }

  private static long used(SimulatedLeg response, int index) {
    return response.transactions().get(index).gasUsed();
  }

  private UnsignedCall call(int index) {
    return leg.calls().get(index);
  }

  private IntStream indexes() {
    return IntStream.range(0, leg.calls().size());
  }

  /**
   * Converts a user's unsigned call to a simulation request. Simulations omit the xT's binding, so
   * {@code gasLimit} must exclude the gas for it.
   */
  static SimulateLegRequest.Call toSimulate(UnsignedCall call, long gasLimit) {
    return new SimulateLegRequest.Call(
        call.from(),
        Optional.ofNullable(call.to()),
        call.wei(),
        call.input(),
        gasLimit,
        call.authorizations());
  }

  /**
   * Returns the gas that a call may use for execution: its gas limit minus the cost of attaching
   * the xT's binding. Returns 0 if the user set no gas limit.
   */
  static long ownGas(UnsignedCall call) {
    return call.gas() == null ? 0 : call.gas() - XtBinding.ENTRY_GAS;
  }
}
