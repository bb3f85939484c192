package network.superblock.xtqueue.simulation;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.superblock.clients.execution.rpc.BlockSimulation;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.clients.jsonrpc.CallGuardFactory;
import network.superblock.clients.simulation.LegSimulator;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.service.jsonrpc.FairCalls;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.simulation.AnnouncedBlock;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulationJson;
import network.superblock.service.simulation.SimulationPurpose;
import network.superblock.xtqueue.QueueMeters;
import network.superblock.xtqueue.RollupMailboxes;
import network.superblock.xtqueue.XtQueueProperties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Runs the planner's rounds. A rollup's planning node is the client that the settings name for it,
 * which is usually its verifying client. Without one, the rollup's sequencer runs the rounds. A
 * call fails with a {@link SimulationException}. Safe for many threads.
 */
@Component
final class PlanningNodes {

  private static final Logger log = LoggerFactory.getLogger(PlanningNodes.class);

  /** A trace holds the code of each account that a transaction has changed. */
  private static final long MAX_ANSWER = 8 << 20;

  /** A verifying client gets each block after the block store, some tens of milliseconds late. */
  private static final Duration POLL = Duration.ofMillis(20);

  private static final Duration SLOW = Duration.ofMillis(250);

  /** One client. Its queues leave it time for verdicts, and users delay no round for an offer. */
  private record Node(JsonRpcClient rpc, FairCalls forUsers, FairCalls forOffers) {}

  private final Map<ChainId, Node> nodes = new HashMap<>();
  private final SequencerClients sequencers;
  private final RollupMailboxes mailboxes;
  private final QueueMeters meters;
  private final XtSimulator.Timeouts timeouts;

  PlanningNodes(
      XtQueueProperties settings,
      SequencerClients sequencers,
      RollupMailboxes mailboxes,
      CallGuardFactory guards,
      QueueMeters meters,
      Optional<XtSimulator.Timeouts> timeouts) {
    this.sequencers = sequencers;
    this.mailboxes = mailboxes;
    this.meters = meters;
    this.timeouts = timeouts.orElse(XtSimulator.Timeouts.DEFAULT);
    settings
        .planningNodes()
        .forEach((chain, url) -> {
          var name = "planning-node-" + chain;
          var timeout = this.timeouts.of(SimulationPurpose.USER).call();
          nodes.put(
              new ChainId(chain),
              new Node(
                  new JsonRpcClient(url, timeout, MAX_ANSWER, guards.create(name)),
                  new FairCalls(name, 4, 2, SLOW),
                  new FairCalls(name, 2, 2, ChronoUnit.FOREVER.getDuration())));
        });
  }

  /**
   * Asks a rollup's sequencer for its next block, and waits until the planning node has the parent.
   * So a simulation sees every transaction whose receipt a user has read.
   */
  Mono<AnnouncedBlock> nextBlock(ChainId chain, Requester requester) {
    return sequencers
        .ask(chain, requester, rpc -> SimulationJson.block(rpc.forward(AnnouncedBlock.METHOD)))
        .delayUntil(block ->
            Mono.justOrEmpty(nodes.get(chain))
                .flatMap(node -> awaitParent(chain, node, block.parent(), requester)));
  }

  private Mono<Boolean> awaitParent(ChainId chain, Node node, BlockRef parent, Requester asking) {
    var lack = "it does not have block %s yet".formatted(parent.number());
    return Mono.fromCallable(() -> hasAdopted(node, parent))
        .subscribeOn(SequencerClients.THREADS)
        .filter(has -> has)
        .repeatWhenEmpty(tries -> tries.delayElements(POLL))
        .timeout(timeouts.of(asking.purpose()).call(), unavailable(chain, "behind", lack))
        .transform(call -> explained(chain, call));
  }

  /** A client shows a header before it has stored the block's state, but adopts it only later. */
  private static boolean hasAdopted(Node node, BlockRef block) {
    var header = node.rpc().callUntrusted("eth_getHeaderByNumber", Hex.of(block.number().value()));
    return header.path("hash").asString("").equals(block.hash().toString());
  }

  /** Runs one round in a block that {@link #nextBlock} has returned. */
  Mono<SimulatedLeg> run(SimulateLegRequest question, Requester requester) {
    var chain = question.round().chain();
    var node = nodes.get(chain);
    if (node == null) {
      return sequencers.ask(chain, requester, rpc -> askSequencer(rpc, question));
    }
    var mailbox = mailboxes.mailboxOf(chain).orElseThrow();
    var block =
        new BlockSimulation(
            node.rpc()::callUntrusted, BlockSimulation.Dialect.GETH, question.block());
    var queue = requester.purpose() == SimulationPurpose.USER ? node.forUsers() : node.forOffers();
    return queue
        .run(requester.name(), new LegSimulator(block, mailbox, question)::run)
        .doOnNext(_ -> meters.planningNodeAsked(chain, "answered"))
        .transform(call -> explained(chain, call));
  }

  private static SimulatedLeg askSequencer(JsonRpcClient rpc, SimulateLegRequest question) {
    var answer =
        SimulationJson.answer(
            rpc.forward(SimulateLegRequest.METHOD, SimulationJson.write(question)));
    var expected = answer.result() instanceof SimulationResult.Succeeded ? question.size() : 0;
    if (answer.transactions().size() != expected) {
      throw new IllegalArgumentException("the results do not fit the leg");
    }
    return answer;
  }

  /** The client's words may name its address, so only the log gets them. */
  private <T> Mono<T> explained(ChainId chain, Mono<T> call) {
    return call.onErrorResume(
        failure -> !(failure instanceof SimulationException),
        failure -> {
          log.debug("the planning node of chain {} failed: {}", chain, Failures.describe(failure));
          return failure instanceof UnavailableException
              ? unavailable(chain, "silent", "it does not answer")
              : unavailable(chain, "failed", "it cannot run the leg");
        });
  }

  private <T> Mono<T> unavailable(ChainId chain, String result, String detail) {
    return Mono.error(() -> {
      meters.planningNodeAsked(chain, result);
      return new SimulationException(
          SimulationException.Kind.PLANNING_NODE_UNAVAILABLE,
          "The planning node of chain %s: %s. Try again in a moment".formatted(chain, detail));
    });
  }
}
