package network.superblock.xtqueue.simulation;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.PreparedXt.Format;
import network.superblock.api.xt.PreparedXt.PreparedLeg;
import network.superblock.api.xt.PreparedXt.PreparedTransaction;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.api.xt.XtReason;
import network.superblock.api.xt.XtSubmission;
import network.superblock.api.xt.XtTrace;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.queue.Account;
import network.superblock.protocol.queue.CallerName;
import network.superblock.service.postgres.JsonRows;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.xtqueue.RollupDirectory;
import network.superblock.xtqueue.RollupDirectory.Registration;
import network.superblock.xtqueue.RollupMailboxes;
import network.superblock.xtqueue.SharedOverload;
import network.superblock.xtqueue.admission.AdmissionResult;
import network.superblock.xtqueue.admission.XtValidator;
import network.superblock.xtqueue.domain.scheduler.planning.Planner;
import network.superblock.xtqueue.postgres.ReportRepository;
import network.superblock.xtqueue.postgres.ReportRepository.NonceRow;
import network.superblock.xtqueue.simulation.LegPreparation.Sender;
import network.superblock.xtqueue.trace.TraceException;
import network.superblock.xtqueue.trace.TraceNodes;
import network.superblock.xtqueue.xt.LegReports;
import network.superblock.xtqueue.xt.XtReasons;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Simulates a user's unsigned calls on several rollups, and turns them into an xT that is ready to
 * sign. Reserves no nonces or capacity. Thread-safe.
 */
@Component
public final class XtPreparer {

  private static final Duration LIFETIME = Duration.ofMinutes(10);

  /** How long a refusal waits for the trace that names its failed call. */
  private static final Duration TRACE_TIMEOUT = Duration.ofSeconds(4);

  /** The most bytes that a signed transaction of an xT takes in addition to its calldata. */
  static final int ENVELOPE = 288;

  /** Thrown if the xT being prepared would violate one of the queue's admission rules. */
  public static final class RefusedException extends RuntimeException {

    private final transient AdmissionResult.Refused refusal;

    private RefusedException(AdmissionResult.Refused refusal) {
      super(refusal.detail());
      this.refusal = refusal;
    }

    public AdmissionResult.Refused refusal() {
      return refusal;
    }
  }

  /** An xT whose legs have run until their messages stopped changing. */
  private record Plan(Simulation simulation, Planner planner, ServeLegs legs) {
    Optional<XtReason> reason() {
      return legs.objection(planner).map(XtReasons::of);
    }
  }

  private final XtSimulator simulator;
  private final SequencerClients sequencers;
  private final XtValidator validator;
  private final SharedOverload overload;
  private final ReportRepository waiting;
  private final RollupMailboxes mailboxes;
  private final UnsafeAlone unsafeAlone;
  private final RollupDirectory rollups;
  private final PreparedPlans plans;
  private final TraceNodes traces;
  private final NetworkId network;
  private final InstantSource clock;

  XtPreparer(
      XtSimulator simulator,
      SequencerClients sequencers,
      XtValidator validator,
      SharedOverload overload,
      ReportRepository waiting,
      RollupMailboxes mailboxes,
      RollupDirectory rollups,
      PreparedPlans plans,
      TraceNodes traces,
      NetworkId network,
      InstantSource clock) {
    this.simulator = simulator;
    this.sequencers = sequencers;
    this.validator = validator;
    this.overload = overload;
    this.waiting = waiting;
    this.mailboxes = mailboxes;
    this.unsafeAlone = new UnsafeAlone(mailboxes);
    this.rollups = rollups;
    this.plans = plans;
    this.traces = traces;
    this.network = network;
    this.clock = clock;
  }

  /**
   * Prepares an xT for signing, under the concurrency limit and timeout of a user's simulation.
   * Fails with a {@link SimulationException} or a {@link RefusedException}.
   *
   * @param caller names the user
   */
  public Mono<PreparedXt> prepare(
      CallerName caller, UnsignedXt xt, Format format, boolean checksFunds) {
    return withPlan(
        caller,
        xt,
        checksFunds,
        plan ->
            plan.reason()
                .map(reason -> withFailedCall(plan, reason).map(PreparedXt::refused))
                .orElseGet(() ->
                    complete(
                        plan.simulation(),
                        plan.planner(),
                        plan.legs(),
                        deadlineOf(xt),
                        format,
                        checksFunds)));
  }

  /**
   * Simulates unsigned calls as {@link #prepare} does, and returns their call tree. It may also
   * fail with a {@link TraceException}.
   */
  public Mono<XtTrace> trace(CallerName caller, UnsignedXt xt) {
    return withPlan(
        caller,
        xt,
        /* checksFunds= */ true,
        plan -> traces.simulate(plan.simulation().lastRequests(), plan.reason().orElse(null)));
  }

  /** Adds the failed call to the reason for a revert, if the network traces and does so in time. */
  private Mono<XtReason> withFailedCall(Plan plan, XtReason reason) {
    if (!traces.isEnabled() || reason.cause() != VoteRefusal.Cause.EXECUTION_FAILED) {
      return Mono.just(reason);
    }
    return traces
        .simulate(plan.simulation().lastRequests(), reason)
        .map(trace -> requireNonNull(trace.reason()))
        .timeout(TRACE_TIMEOUT, Mono.just(reason))
        .onErrorReturn(TraceException.class, reason);
  }

  private <T> Mono<T> withPlan(
      CallerName caller, UnsignedXt xt, boolean checksFunds, Function<Plan, Mono<T>> work) {
    return Mono.defer(() -> {
      requireAdmissible(xt.legs(), deadlineOf(xt), /* mayGrow= */ xt.serveFrom() != null);
      var admitted = ConcurrentHashMap.<Set<ChainId>>newKeySet();
      // The simulation may add rollups to the xT, and each new set of rollups must admit it.
      Consumer<List<UnsignedLeg>> admission =
          legs -> {
            if (admitted.add(chainsOf(legs)) && !overload.admitsQuote(chainsOf(legs), caller)) {
              throw SimulationException.overloaded();
            }
          };
      admission.accept(xt.legs());
      return simulator.forUser(
          caller.value(), simulation -> plan(simulation, xt, admission, checksFunds).flatMap(work));
    });
  }

  private static Set<ChainId> chainsOf(List<UnsignedLeg> legs) {
    return Set.copyOf(legs.stream().map(UnsignedLeg::chainId).toList());
  }

  private void requireAdmissible(List<UnsignedLeg> legs, Instant deadline, boolean mayGrow) {
    var refusal = validator.refusalOfUnsigned(outline(legs), deadline, mayGrow);
    if (refusal.isPresent()) {
      throw new RefusedException(refusal.get());
    }
  }

  private Mono<Plan> plan(
      Simulation simulation,
      UnsignedXt xt,
      Consumer<List<UnsignedLeg>> admission,
      boolean checksFunds) {
    var chains = xt.legs().stream().map(UnsignedLeg::chainId).toList();
    var mailbox = mailboxes.mailboxOf(chains.getFirst()).orElseThrow();
    var legs =
        new ServeLegs(xt, mailbox, chain -> rollups.registrationOf(chain) == Registration.ACTIVE);
    var fresh = new Planner(chains);
    if (!checksFunds) {
      chains.forEach(chain ->
          fresh.assumeNoReads(
              chain, SimulateLegRequest.countLeadingTokenCalls(legs.callsOn(chain))));
    }
    return simulation
        .plan(fresh, legs, () -> admission.accept(legs.all()))
        .map(planner -> new Plan(simulation, planner, legs));
  }

  private Mono<PreparedXt> complete(
      Simulation simulation,
      Planner planner,
      ServeLegs found,
      Instant deadline,
      Format format,
      boolean checksFunds) {
    var legs = found.all();
    requireAdmissible(legs, deadline, /* mayGrow= */ false);
    var chains = legs.stream().map(UnsignedLeg::chainId).toList();
    return sendersOf(legs, simulation.requester())
        .flatMapMany(senders ->
            Flux.fromIterable(legs)
                .flatMapSequential(
                    leg -> prepareLeg(simulation, planner, leg, senders, checksFunds)))
        .collectList()
        .map(outcomes -> {
          var ready = new ArrayList<LegPreparation.Ready>();
          for (var i = 0; i < outcomes.size(); i++) {
            switch (outcomes.get(i)) {
              case LegPreparation.Ready leg -> ready.add(leg);
              case LegPreparation.Refused(var refusal) -> {
                var reason = new AbortReason.VotedDown(chains.get(i), refusal);
                return PreparedXt.refused(XtReasons.of(reason));
              }
            }
          }
          var all = ready.stream().flatMap(leg -> leg.transactions().stream()).toList();
          var binding = XtBinding.of(network, deadline, all);
          plans.add(binding, planner.messages());
          return new PreparedXt(
              true,
              null,
              new PreparedXt.Binding(
                  network.value(), binding.hash(), binding.deadline().getEpochSecond()),
              ready.stream().map(leg -> bound(leg, binding, format)).toList(),
              unsafeAlone.in(simulation, planner, chains).stream()
                  .filter(it -> !found.needsAView(it))
                  .toList());
        });
  }

  private static Mono<LegPreparation.Outcome> prepareLeg(
      Simulation simulation,
      Planner planner,
      UnsignedLeg leg,
      Map<Account, Sender> senders,
      boolean checksFunds) {
    var chain = leg.chainId();
    var round = planner.repetitionOf(chain);
    var first = planner.lastResultOf(chain);
    return new LegPreparation(simulation, leg, round, first, senders, checksFunds).run();
  }

  /** Finds each sender's balance and next nonce, and the later nonces that waiting xTs hold. */
  private Mono<Map<Account, Sender>> sendersOf(List<UnsignedLeg> legs, Requester requester) {
    return Flux.fromIterable(legs)
        .flatMap(leg -> sendersOf(leg, requester))
        .collectList()
        .flatMapMany(senders ->
            takenNonces(senders)
                .flatMapMany(taken ->
                    Flux.fromIterable(senders)
                        .concatMap(it -> withQueuedNonces(it, taken, requester))))
        .collectMap(Map.Entry::getKey, Map.Entry::getValue);
  }

  private Flux<Map.Entry<Account, Sender>> sendersOf(UnsignedLeg leg, Requester requester) {
    return Flux.fromIterable(leg.calls())
        .map(UnsignedCall::from)
        .distinct()
        .concatMap(from ->
            sequencers
                .ask(leg.chainId(), requester, rpc -> LegPreparation.readSender(rpc, from))
                .map(sender -> Map.entry(new Account(leg.chainId(), from), sender)));
  }

  private Mono<Map<Account, Collection<Long>>> takenNonces(
      List<Map.Entry<Account, Sender>> senders) {
    var firsts =
        JsonRows.of(
            senders,
            it -> new NonceRow(it.getKey().chain(), it.getKey().signer(), it.getValue().pending()));
    return waiting
        .noncesFrom(firsts)
        .collectMultimap(row -> new Account(row.chain(), row.signer()), NonceRow::nonce);
  }

  /**
   * Adds the nonces that xTs have reserved to a sender's account state. If they include the
   * sender's pending nonce, that value may be outdated, so it is fetched from the sequencer again.
   */
  private Mono<Map.Entry<Account, Sender>> withQueuedNonces(
      Map.Entry<Account, Sender> read, Map<Account, Collection<Long>> taken, Requester requester) {
    var account = read.getKey();
    var sender = read.getValue();
    var own = Set.copyOf(taken.getOrDefault(account, List.of()));
    Mono<Long> pending =
        own.contains(sender.pending())
            ? sequencers.ask(
                account.chain(),
                requester,
                rpc -> LegPreparation.pendingNonce(rpc, account.signer()))
            : Mono.just(sender.pending());
    return pending.map(it -> Map.entry(account, new Sender(it, own, sender.balance())));
  }

  private PreparedLeg bound(LegPreparation.Ready leg, XtBinding binding, Format format) {
    var chain = leg.transactions().getFirst().chain();
    var mailbox = mailboxes.mailboxOf(chain).orElseThrow();
    var transactions =
        leg.transactions().stream()
            .map(each ->
                PreparedTransaction.of(
                    chain, each.sender(), binding.attachTo(each.body(), mailbox), format));
    var results =
        IntStream.range(0, leg.results().size())
            .mapToObj(i -> {
              var each = leg.results().get(i);
              return new PreparedXt.PredictedResult(
                  each.gasUsed(),
                  leg.l1Fees().get(i).amount().toString(),
                  each.returnData(),
                  LegReports.of(each.logs()),
                  each.cut());
            });
    return new PreparedLeg(chain, transactions.toList(), results.toList());
  }

  private Instant deadlineOf(UnsignedXt xt) {
    return xt.deadline() == null
        ? clock.instant().plus(LIFETIME).truncatedTo(ChronoUnit.SECONDS)
        : Instant.ofEpochSecond(xt.deadline());
  }

  /**
   * Builds a dummy submission with these legs' chains and estimated signed sizes, so that the
   * queue's size limits can be checked before anything is signed.
   */
  private static XtSubmission outline(List<UnsignedLeg> legs) {
    var sizes =
        legs.stream()
            .map(leg ->
                new XtSubmission.SubmittedLeg(
                    leg.chainId(),
                    leg.calls().stream()
                        .map(call -> Bytes.of(new byte[call.input().size() + ENVELOPE]))
                        .toList()));
    return new XtSubmission(sizes.toList());
  }
}
