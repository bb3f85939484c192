package network.superblock.xtqueue.simulation;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import network.superblock.api.xt.XtReason;
import network.superblock.clients.execution.rpc.BlockSimulation;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.clients.jsonrpc.CallGuardFactory;
import network.superblock.clients.simulation.BundleSimulator;
import network.superblock.clients.simulation.LegSimulator;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.planning.BundleRound;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.service.jsonrpc.FairCalls;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulationJson;
import network.superblock.service.simulation.SimulationPurpose;
import network.superblock.xtqueue.QueueMeters;
import network.superblock.xtqueue.RollupMailboxes;
import network.superblock.xtqueue.XtQueueProperties;
import network.superblock.xtqueue.domain.scheduler.planning.Planner;
import network.superblock.xtqueue.xt.XtReasons;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Runs the planner's simulations on each rollup's planning node: the configured execution client
 * (usually the one that verifies blocks), or else the rollup's sequencer. Calls fail with a {@link
 * SimulationException}. Thread-safe.
 */
@Component
final class PlanningNodes {

  private static final Logger log = LoggerFactory.getLogger(PlanningNodes.class);

  /** The response size limit. Traces are large: they include each modified account's code. */
  private static final long MAX_RESPONSE_BYTES = 8 << 20;

  private static final Duration POLL = Duration.ofMillis(20);

  private static final Duration NEVER_SLOW = ChronoUnit.FOREVER.getDuration();

  /**
   * An execution client that runs simulations. Their concurrency is limited so that it can still
   * validate blocks. Bundle planning has a separate limit, so other simulations cannot delay it.
   *
   * @param planning the JSON-RPC client for bundle planning, which has a shorter timeout
   */
  private record Node(
      JsonRpcClient rpc,
      JsonRpcClient planning,
      FairCalls forUsers,
      FairCalls forSoloSimulation,
      FairCalls forPlans) {}

  private record Mailbox(ChainId chain, Address address) {}

  private record SharedBlock(AnnouncedBlock block, long untilNanos) {}

  /** A wait for a node to import a block, shared by all simulations that build on that block. */
  private record ParentWait(BlockRef parent, AtomicBoolean hasResponded, Mono<Boolean> adopted) {}

  private final Map<ChainId, ParentWait> parents = new ConcurrentHashMap<>();
  private final Map<ChainId, SharedBlock> announced = new ConcurrentHashMap<>();
  private final Map<ChainId, Node> nodes = new HashMap<>();
  private final Map<Mailbox, BundleSimulator> simulators = new ConcurrentHashMap<>();
  private final SequencerClients sequencers;
  private final RollupMailboxes mailboxes;
  private final BareReverts bareReverts;
  private final QueueMeters meters;
  private final XtSimulator.Timeouts timeouts;

  PlanningNodes(
      XtQueueProperties settings,
      SequencerClients sequencers,
      RollupMailboxes mailboxes,
      BareReverts bareReverts,
      CallGuardFactory guards,
      QueueMeters meters,
      Optional<XtSimulator.Timeouts> timeouts) {
    this.sequencers = sequencers;
    this.mailboxes = mailboxes;
    this.bareReverts = bareReverts;
    this.meters = meters;
    this.timeouts = timeouts.orElse(XtSimulator.Timeouts.DEFAULT);
    settings
        .planningNodes()
        .forEach((chain, url) -> {
          var name = "planning-node-" + chain;
          var timeout = this.timeouts.of(SimulationPurpose.USER).call();
          var guard = guards.create(name);
          nodes.put(
              new ChainId(chain),
              new Node(
                  new JsonRpcClient(url, timeout, MAX_RESPONSE_BYTES, guard),
                  new JsonRpcClient(url, this.timeouts.call(), MAX_RESPONSE_BYTES, guard),
                  new FairCalls(name, 4, 2, NEVER_SLOW),
                  new FairCalls(name, 2, 2, NEVER_SLOW),
                  new FairCalls(name, 2, 2, NEVER_SLOW)));
        });
  }

  /**
   * Fetches the attributes of a rollup's next block from its sequencer, and caches them until that
   * block is due. Waits until the node that runs simulations has the parent block, so that they do
   * not run on stale state.
   */
  Mono<AnnouncedBlock> nextBlock(ChainId chain, Requester requester) {
    return Mono.defer(
            () -> {
              var shared = announced.get(chain);
              return shared != null && System.nanoTime() - shared.untilNanos() < 0
                  ? Mono.just(shared.block())
                  : announcement(chain, requester);
            })
        .delayUntil(block -> awaitParent(chain, block, requester));
  }

  /** Asks a sequencer for the attributes of its next block, and caches them for simulations. */
  Mono<AnnouncedBlock> announcement(ChainId chain, Requester requester) {
    return sequencers.ask(
        chain,
        requester,
        rpc -> {
          var askedAt = System.nanoTime();
          var block = SimulationJson.block(rpc.forward(AnnouncedBlock.METHOD));
          announced.put(chain, new SharedBlock(block, askedAt + block.dueIn().toNanos()));
          return block;
        });
  }

  /** Waits until the node that simulates bundles has the parent of the rollup's next block. */
  Mono<Void> awaitParent(ChainId chain, AnnouncedBlock block, Requester requester) {
    return Mono.justOrEmpty(nodes.get(chain))
        .flatMap(node -> awaitParent(chain, node, block.parent(), requester))
        .then();
  }

  private Mono<Boolean> awaitParent(ChainId chain, Node node, BlockRef parent, Requester asking) {
    var wait =
        parents.compute(
            chain,
            (_, last) ->
                last != null && last.parent().equals(parent) ? last : waitFor(node, parent));
    var lack = "it does not have block %s yet".formatted(parent.number());
    Mono<Boolean> late =
        Mono.defer(() ->
            wait.hasResponded().get() ? unavailable(chain, "behind", lack) : unresponsive(chain));
    return wait.adopted()
        .timeout(timeouts.of(asking.purpose()).call(), late)
        .transform(call -> explained(chain, call));
  }

  private static ParentWait waitFor(Node node, BlockRef parent) {
    var hasResponded = new AtomicBoolean();
    var polls =
        Mono.fromCallable(() -> hasAdopted(node, parent))
            .subscribeOn(SequencerClients.THREADS)
            .doOnNext(_ -> hasResponded.set(true))
            .filter(has -> has)
            .repeatWhenEmpty(tries -> tries.delayElements(POLL));
    // Simulations that wait for the same parent block share one poll. Unlike cache(),
    // cacheInvalidateIf() caches no error, and stops polling when the last subscriber leaves.
    return new ParentWait(parent, hasResponded, polls.cacheInvalidateIf(_ -> false));
  }

  /**
   * Returns whether the block is on the node's canonical chain. An execution client serves a header
   * before it has stored the block's state, but makes the block canonical only afterwards.
   */
  private static boolean hasAdopted(Node node, BlockRef block) {
    var header = node.rpc().callUntrusted("eth_getHeaderByNumber", Hex.of(block.number().value()));
    return header.path("hash").asString("").equals(block.hash().toString());
  }

  /** Simulates one leg in its rollup's next block. */
  Mono<SimulatedLeg> run(SimulateLegRequest request, Requester requester) {
    if (requester.purpose() == SimulationPurpose.USER) {
      meters.userRoundRan();
    }
    return ask(request, requester).map(response -> bareReverts.explain(request.round(), response));
  }

  /** Adds to the reason for a planner's objection the calls that the failed leg serves. */
  XtReason withServedCalls(XtReason reason, Planner planner) {
    return bareReverts.explain(reason, planner);
  }

  /** Returns why a simulated xT would not commit, as the API reports it; empty if it would. */
  Optional<XtReason> failureOf(Planner planner) {
    return planner.objection().map(XtReasons::of).map(it -> withServedCalls(it, planner));
  }

  private Mono<SimulatedLeg> ask(SimulateLegRequest request, Requester requester) {
    var chain = request.round().chain();
    var node = nodes.get(chain);
    if (node == null) {
      return runOnSequencer(chain, requester, rpc -> askSequencer(rpc, request))
          .doOnNext(it -> recordResponse(chain, List.of(it)));
    }
    var mailbox = mailboxes.mailboxOf(chain).orElseThrow();
    var block =
        new BlockSimulation(
            node.rpc()::callUntrusted, BlockSimulation.Dialect.GETH, request.block());
    var leg = new LegSimulator(block, mailbox, request);
    var calls =
        requester.purpose() == SimulationPurpose.USER ? node.forUsers() : node.forSoloSimulation();
    return calls
        .run(requester.name(), leg::run)
        .doOnNext(it -> recordResponse(chain, List.of(it)))
        .transform(call -> explained(chain, call));
  }

  /** Makes read-only calls to a rollup's planning node. */
  <T> Mono<T> read(ChainId chain, Requester requester, Function<BlockSimulation.Rpc, T> calls) {
    var node = nodes.get(chain);
    return node == null
        ? runOnSequencer(chain, requester, rpc -> calls.apply(rpc::forward))
        : Mono.fromCallable(() -> calls.apply(node.planning()::callUntrusted))
            .subscribeOn(SequencerClients.THREADS)
            .transform(call -> explained(chain, call));
  }

  /** Simulates a bundle on one rollup. Returns empty if the node rejects the whole request. */
  Mono<Optional<List<SimulatedLeg>>> run(BundleRound round) {
    var chain = round.chain();
    var node = nodes.get(chain);
    if (node == null) {
      return runOnSequencer(chain, Requester.PLANNER, rpc -> askSequencer(rpc, round))
          .doOnNext(legs -> recordResponse(chain, legs.orElse(List.of())));
    }
    var block =
        new BlockSimulation(
            node.planning()::callUntrusted, BlockSimulation.Dialect.GETH, round.block());
    return node.forPlans()
        .run(Requester.PLANNER.name(), () -> simulatorOf(chain).run(block, round))
        .doOnNext(legs -> recordResponse(chain, legs.orElse(List.of())))
        .transform(call -> explained(chain, call));
  }

  /**
   * Runs a simulation on the rollup's sequencer, and counts failures in the metrics. Failed user
   * requests are not counted, since users can exhaust their own quota.
   */
  private <T> Mono<T> runOnSequencer(
      ChainId chain, Requester requester, Function<JsonRpcClient, T> round) {
    return sequencers
        .ask(chain, requester, round)
        .doOnError(
            SimulationException.class,
            e -> {
              if (requester.purpose() != SimulationPurpose.USER) {
                var isUnresponsive = e.kind() == SimulationException.Kind.SEQUENCER_UNRESPONSIVE;
                meters.recordPlanningCall(chain, isUnresponsive ? "unresponsive" : "failed");
              }
            });
  }

  /**
   * Counts a simulation response, and whether the mailbox contract failed in it. Such an xT never
   * reaches a vote, so only this metric reveals a faulty mailbox.
   */
  private void recordResponse(ChainId chain, List<SimulatedLeg> legs) {
    var hasMailboxFailed =
        legs.stream()
            .anyMatch(leg ->
                leg.result() instanceof SimulationResult.Failed(var why)
                    && why.cause() == VoteRefusal.Cause.MAILBOX_FAILED);
    meters.recordPlanningCall(chain, hasMailboxFailed ? "mailbox_failed" : "responded");
  }

  private BundleSimulator simulatorOf(ChainId chain) {
    return simulators.computeIfAbsent(
        new Mailbox(chain, mailboxes.mailboxOf(chain).orElseThrow()),
        mailbox -> new BundleSimulator(mailbox.chain(), mailbox.address()));
  }

  private static SimulatedLeg askSequencer(JsonRpcClient rpc, SimulateLegRequest request) {
    var response =
        SimulationJson.response(
            rpc.forward(SimulateLegRequest.METHOD, SimulationJson.write(request)));
    SimulationJson.requireFit(response, request.size());
    return response;
  }

  /**
   * Simulates a bundle on the sequencer. Returns empty if the request is too large, so that the
   * planner retries with fewer legs.
   */
  private static Optional<List<SimulatedLeg>> askSequencer(JsonRpcClient rpc, BundleRound round) {
    var request = SimulationJson.write(round);
    return SimulationJson.fits(request)
        ? SimulationJson.bundleResponse(rpc.forward(SimulationJson.BUNDLE_METHOD, request), round)
        : Optional.empty();
  }

  /**
   * Converts any failure into a {@link SimulationException}. The original message may contain the
   * node's URL, so it is only logged.
   */
  private <T> Mono<T> explained(ChainId chain, Mono<T> call) {
    return call.onErrorResume(
        failure -> !(failure instanceof SimulationException),
        failure -> {
          log.debug("the planning node of chain {} failed: {}", chain, Failures.describe(failure));
          return failure instanceof UnavailableException
              ? unresponsive(chain)
              : unavailable(chain, "failed", "it cannot run the leg");
        });
  }

  private <T> Mono<T> unresponsive(ChainId chain) {
    return unavailable(chain, "unresponsive", "it does not respond");
  }

  private <T> Mono<T> unavailable(ChainId chain, String result, String detail) {
    return Mono.error(() -> {
      // The node may have lost blocks in a restart, so check for the parent block again next time.
      parents.remove(chain);
      meters.recordPlanningCall(chain, result);
      return new SimulationException(
          SimulationException.Kind.PLANNING_NODE_UNAVAILABLE,
          "The planning node of chain %s: %s. Try again in a moment".formatted(chain, detail));
    });
  }
}
