package network.superblock.xtqueue.simulation;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import network.superblock.clients.jsonrpc.CallGuardFactory;
import network.superblock.clients.jsonrpc.JsonRpcThreads;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.jsonrpc.MalformedResponseException;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.scp.ParticipantState.Executing;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulationJson;
import network.superblock.xtqueue.SequencerEndpoints;
import network.superblock.xtqueue.simulation.SimulationException.Kind;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Predicts whether an xT would commit. It has each rollup's sequencer execute its leg, round after
 * round, and stores nothing. Safe for many threads.
 */
@Component
public final class XtSimulator {

  private static final int AT_A_TIME = 16;
  private static final int MAX_ROUNDS = 64;
  private static final Timeouts DEFAULT_TIMEOUTS =
      new Timeouts(Duration.ofSeconds(10), Duration.ofSeconds(3));
  private static final long MAX_ANSWER = 2 << 20;

  /** How long a whole simulation may take, and one call to a sequencer. */
  public record Timeouts(Duration simulation, Duration call) {}

  private record Client(URI endpoint, JsonRpcClient rpc) {}

  private final SequencerEndpoints endpoints;
  private final CallGuardFactory guards;
  private final Timeouts timeouts;
  private final Map<ChainId, Client> clients = new ConcurrentHashMap<>();
  private final Semaphore free = new Semaphore(AT_A_TIME);

  XtSimulator(SequencerEndpoints endpoints, CallGuardFactory guards, Optional<Timeouts> timeouts) {
    this.endpoints = endpoints;
    this.guards = guards;
    this.timeouts = timeouts.orElse(DEFAULT_TIMEOUTS);
  }

  /**
   * Simulates an xT, or fails with a {@link SimulationException}.
   *
   * @param validation yields the xT; it runs only if there is room for another simulation
   */
  public Mono<SimulationReport> simulate(Mono<XtRequest> validation) {
    var simulation =
        validation
            .flatMap(xt -> play(xt, new XtSimulationStateMachine(xt), 1))
            .timeout(timeouts.simulation(), fail(Kind.TOO_SLOW, "Try again, or submit it"))
            .doFinally(_ -> free.release());
    return Mono.defer(
        () -> free.tryAcquire() ? simulation : fail(Kind.BUSY, "Try again in a moment"));
  }

  private Mono<SimulationReport> play(XtRequest xt, XtSimulationStateMachine machine, int round) {
    var questions = machine.questions();
    if (questions.isEmpty()) {
      return Mono.just(SimulationReport.of(xt, machine));
    }
    if (round > MAX_ROUNDS) {
      return fail(Kind.TOO_DEEP, "The xT exchanges more messages than a simulation allows");
    }
    return Flux.fromIterable(questions.entrySet())
        // Errors are raised in chain order, so the result does not depend on who answers first.
        .flatMapSequential(leg -> ask(leg.getKey(), leg.getValue()).materialize())
        .<Map.Entry<ChainId, SimulationResult>>dematerialize()
        .collectMap(Map.Entry::getKey, Map.Entry::getValue)
        .doOnNext(answers -> machine.answered(new TreeMap<>(answers)))
        .flatMap(_ -> play(xt, machine, round + 1));
  }

  private Mono<Map.Entry<ChainId, SimulationResult>> ask(ChainId chain, Executing leg) {
    var question = new SimulateLegRequest(leg.leg().transactions(), leg.exchange().delivered());
    var who = "The sequencer of chain " + chain + ": ";
    return Mono.defer(() -> Mono.justOrEmpty(endpoints.endpointOf(chain)))
        .switchIfEmpty(fail(Kind.SEQUENCER_SILENT, who + "no endpoint is registered for it"))
        .publishOn(JsonRpcThreads.SCHEDULER)
        .map(endpoint ->
            client(chain, endpoint).call(SimulateLegRequest.METHOD, SimulationJson.write(question)))
        .map(result -> Map.entry(chain, SimulationJson.answer(result).result()))
        .onErrorResume(failure ->
            switch (failure) {
              case UnavailableException _ ->
                  fail(Kind.SEQUENCER_SILENT, who + "it does not answer");
              case JsonRpcException e -> fail(Kind.SEQUENCER_DECLINED, who + e.nodeMessage());
              case MalformedResponseException _, IllegalArgumentException _ ->
                  fail(Kind.SEQUENCER_DECLINED, who + "its answer cannot be read");
              default -> Mono.error(failure);
            });
  }

  /** A sequencer that has moved gets a new client, whose guard knows no earlier failures. */
  private JsonRpcClient client(ChainId chain, URI endpoint) {
    var known = clients.get(chain);
    if (known != null && known.endpoint().equals(endpoint)) {
      return known.rpc();
    }
    var guard = guards.create("sequencer-" + chain + "@" + endpoint);
    var rpc = new JsonRpcClient(endpoint, timeouts.call(), MAX_ANSWER, guard);
    clients.put(chain, new Client(endpoint, rpc));
    return rpc;
  }

  private static <T> Mono<T> fail(Kind kind, String detail) {
    return Mono.error(() -> new SimulationException(kind, detail));
  }
}
