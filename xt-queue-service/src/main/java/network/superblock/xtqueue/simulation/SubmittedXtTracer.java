package network.superblock.xtqueue.simulation;

import java.util.ArrayList;
import java.util.List;
import network.superblock.api.xt.XtTrace;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.TransactionDecoding;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.CallerName;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.xtqueue.domain.scheduler.planning.Planner;
import network.superblock.xtqueue.postgres.XtCalls;
import network.superblock.xtqueue.trace.TraceNodes;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Traces the calls of an xT that the queue has stored. Thread-safe. */
@Component
public final class SubmittedXtTracer {

  private final XtCalls stored;
  private final XtSimulator simulator;
  private final TraceNodes traces;

  SubmittedXtTracer(XtCalls stored, XtSimulator simulator, TraceNodes traces) {
    this.stored = stored;
    this.simulator = simulator;
    this.traces = traces;
  }

  /**
   * Returns what an xT did in its blocks. One that is in no block runs again on the newest blocks.
   * Fails with a {@link SimulationException} or a {@link TraceException}.
   *
   * @return empty if the xT is unknown
   */
  public Mono<XtTrace> trace(CallerName caller, XtId id) {
    return simulator.forUser(
        caller.value(),
        simulation ->
            stored
                .withSecrets(id)
                .flatMap(xt ->
                    xt.isInBlocks()
                        ? traces.replay(xt.request())
                        : simulate(simulation, xt.request())
                            .delayUntil(it -> keepFailedCall(id, it))));
  }

  private Mono<Void> keepFailedCall(XtId id, XtTrace trace) {
    var reason = trace.reason();
    // The caller gets the trace even if Postgres takes no writes.
    return reason == null
        ? Mono.empty()
        : stored.keepFailedCall(id, reason).onErrorComplete(DataAccessException.class);
  }

  private Mono<XtTrace> simulate(Simulation simulation, XtRequest xt) {
    var chains = xt.transactions().stream().map(TransactionRequest::chain).toList();
    return simulation
        .plan(
            new Planner(chains),
            (round, block) -> SimulateLegRequest.unsigned(round, block, callsOf(xt, round.chain())),
            () -> {})
        .flatMap(planner ->
            traces.simulate(
                simulation.lastRequests(), simulation.nodes().failureOf(planner).orElse(null)));
  }

  /** Drops a leg's nonces and fees, which may have become invalid since the xT ended. */
  private static List<SimulateLegRequest.Call> callsOf(XtRequest xt, ChainId chain) {
    var calls = new ArrayList<SimulateLegRequest.Call>();
    for (var raw : xt.transactionsOn(chain)) {
      if (new TransactionDecoder(chain).decode(raw)
          instanceof TransactionDecoding.Decoded(var signed)) {
        var body = signed.body();
        // A simulation has no binding, so it must not get the gas that pays for one.
        var gas = body.gasLimit() - (body.accessList().isEmpty() ? 0 : XtBinding.ENTRY_GAS);
        calls.add(SimulateLegRequest.Call.of(signed, gas));
      }
    }
    return calls;
  }
}
