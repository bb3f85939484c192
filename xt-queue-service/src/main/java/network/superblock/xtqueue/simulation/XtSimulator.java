package network.superblock.xtqueue.simulation;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import network.superblock.api.xt.SimulationReport;
import network.superblock.api.xt.SimulationReport.VoteReport;
import network.superblock.ethereum.ChainId;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulatedLeg;
import network.superblock.service.simulation.SimulationJson;
import network.superblock.service.simulation.SimulationPurpose;
import network.superblock.xtqueue.simulation.SimulationException.Kind;
import network.superblock.xtqueue.xt.XtReasons;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Predicts whether an xT would commit. It has each rollup's sequencer execute its leg, round after
 * round, and stores nothing. A report is always about the xT: when a rollup cannot try its leg, the
 * simulation fails with a {@link SimulationException}. Safe for many threads.
 */
@Component
public final class XtSimulator {

  /** The queue may run this many simulations before offers, and its users as many again. */
  public static final int AT_A_TIME = 16;

  private static final int PER_CALLER = 8;
  private static final int MAX_ROUNDS = 64;
  private static final Timeouts DEFAULT_TIMEOUTS =
      new Timeouts(Duration.ofSeconds(10), Duration.ofSeconds(3));

  /** How long a whole simulation may take, and one call to a sequencer. */
  public record Timeouts(Duration simulation, Duration call) {

    /** At a sequencer, users' simulations take turns with all other users' calls. */
    private Timeouts of(SimulationPurpose purpose) {
      return switch (purpose) {
        case OFFER -> this;
        case USER -> new Timeouts(simulation.multipliedBy(2), call.multipliedBy(2));
      };
    }
  }

  private final SequencerClients sequencers;
  private final Timeouts timeouts;
  private final Places forOffers = new Places(AT_A_TIME);
  private final Places forUsers = new Places(PER_CALLER);

  XtSimulator(SequencerClients sequencers, Optional<Timeouts> timeouts) {
    this.sequencers = sequencers;
    this.timeouts = timeouts.orElse(DEFAULT_TIMEOUTS);
  }

  /**
   * Simulates an xT that the queue is about to offer. These simulations have their own capacity,
   * here and at the sequencers, so no user's simulation delays them.
   */
  public Mono<SimulationReport> beforeOffer(XtRequest xt) {
    var purpose = SimulationPurpose.OFFER;
    return forOffers.take("queue", inTime(purpose, Mono.defer(() -> report(xt, purpose))));
  }

  /**
   * Simulates an xT for a user.
   *
   * @param caller names the user, who gets only a part of the users' capacity
   * @param validation yields the xT; it runs only if there is room for another simulation
   */
  public Mono<SimulationReport> simulate(String caller, Mono<XtRequest> validation) {
    return forUser(caller, validation.flatMap(xt -> report(xt, SimulationPurpose.USER)));
  }

  /** Runs a user's work within the capacity and the time of one simulation. */
  <T> Mono<T> forUser(String caller, Mono<T> work) {
    return forUsers.take(
        caller, inTime(SimulationPurpose.USER, SequencerClients.onBehalfOf(caller, work)));
  }

  <T> Mono<T> ask(ChainId chain, SimulationPurpose purpose, Function<JsonRpcClient, T> calls) {
    return sequencers.ask(chain, purpose, timeouts.of(purpose).call(), calls);
  }

  private <T> Mono<T> inTime(SimulationPurpose purpose, Mono<T> work) {
    return work.timeout(
        timeouts.of(purpose).simulation(), fail(Kind.TOO_SLOW, "Try again in a moment"));
  }

  private Mono<SimulationReport> report(XtRequest xt, SimulationPurpose purpose) {
    return play(
            new XtSimulationStateMachine(xt.chains()),
            purpose,
            (chain, inbox) -> new SimulateLegRequest(xt.transactionsOn(chain), inbox))
        .map(machine -> report(xt, machine));
  }

  /** Makes the question for a leg that gets these messages. */
  interface Legs {
    SimulateLegRequest question(ChainId chain, List<MailboxMessage> inbox);

    /** Passes a round's answers to the machine. Legs that grow with the answers do more here. */
    default void answered(
        XtSimulationStateMachine machine, SortedMap<ChainId, SimulatedLeg> answers) {
      machine.answered(answers);
    }
  }

  /** Runs rounds until the machine has no more questions. */
  Mono<XtSimulationStateMachine> play(
      XtSimulationStateMachine machine, SimulationPurpose purpose, Legs legs) {
    return play(machine, purpose, legs, 1);
  }

  private Mono<XtSimulationStateMachine> play(
      XtSimulationStateMachine machine, SimulationPurpose purpose, Legs legs, int round) {
    var questions = machine.questions();
    if (questions.isEmpty()) {
      return Mono.just(machine);
    }
    if (round > MAX_ROUNDS) {
      return fail(Kind.TOO_DEEP, "The xT exchanges more messages than a simulation allows");
    }
    return Flux.fromIterable(questions.entrySet())
        // Errors are raised in chain order, so the result does not depend on who answers first.
        .flatMapSequential(leg -> {
          var question =
              legs.question(leg.getKey(), leg.getValue().exchange().delivered())
                  .with(machine.partnersOf(leg.getKey()));
          return execute(leg.getKey(), machine.inSameBlock(leg.getKey(), question), purpose)
              .materialize();
        })
        .<Map.Entry<ChainId, SimulatedLeg>>dematerialize()
        .collectMap(Map.Entry::getKey, Map.Entry::getValue)
        .doOnNext(answers -> legs.answered(machine, new TreeMap<>(answers)))
        .flatMap(_ -> play(machine, purpose, legs, round + 1));
  }

  private Mono<Map.Entry<ChainId, SimulatedLeg>> execute(
      ChainId chain, SimulateLegRequest question, SimulationPurpose purpose) {
    return ask(
        chain,
        purpose,
        rpc -> {
          var answer = rpc.forward(SimulateLegRequest.METHOD, SimulationJson.write(question));
          return Map.entry(chain, SimulationJson.answer(answer));
        });
  }

  private static <T> Mono<T> fail(Kind kind, String detail) {
    return Mono.error(() -> new SimulationException(kind, detail));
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

  private static SimulationReport report(XtRequest xt, XtSimulationStateMachine machine) {
    var reason = machine.objection().map(XtReasons::of).orElse(null);
    var refusals = machine.refusals();
    var votes =
        xt.chains().stream()
            .map(chain -> vote(chain, machine.hasSucceeded(chain), refusals.get(chain)))
            .toList();
    if (reason != null) {
      return new SimulationReport(xt.id(), false, reason, votes, null);
    }
    var unsafe =
        xt.transactions().stream()
            .flatMap(leg -> machine.unsafeAlone(leg.chain(), leg.transactions().size()));
    return new SimulationReport(xt.id(), true, null, votes, unsafe.toList());
  }

  private static VoteReport vote(ChainId chain, boolean succeeded, @Nullable VoteRefusal refusal) {
    return refusal == null
        ? new VoteReport(chain, succeeded, null, null)
        : new VoteReport(chain, false, refusal.cause(), refusal.detail());
  }
}
