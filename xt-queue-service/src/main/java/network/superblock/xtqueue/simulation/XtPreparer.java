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
import java.util.stream.Stream;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.PreparedXt.Format;
import network.superblock.api.xt.PreparedXt.PreparedLeg;
import network.superblock.api.xt.PreparedXt.PreparedTransaction;
import network.superblock.api.xt.TransactionPosition;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.api.xt.XtQuote;
import network.superblock.api.xt.XtReason;
import network.superblock.api.xt.XtSubmission;
import network.superblock.api.xt.XtTrace;
import network.superblock.clients.simulation.SetupCalls;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Authorization;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.queue.Account;
import network.superblock.protocol.queue.CallerName;
import network.superblock.service.postgres.JsonRows;
import network.superblock.xtqueue.RollupDirectory;
import network.superblock.xtqueue.RollupDirectory.Registration;
import network.superblock.xtqueue.RollupMailboxes;
import network.superblock.xtqueue.SharedOverload;
import network.superblock.xtqueue.admission.AdmissionResult;
import network.superblock.xtqueue.admission.Overload;
import network.superblock.xtqueue.admission.XtValidator;
import network.superblock.xtqueue.domain.scheduler.planning.Planner;
import network.superblock.xtqueue.postgres.ReportRepository;
import network.superblock.xtqueue.postgres.ReportRepository.NonceRow;
import network.superblock.xtqueue.simulation.LegPricing.Sender;
import network.superblock.xtqueue.trace.TraceException;
import network.superblock.xtqueue.trace.TraceNodes;
import network.superblock.xtqueue.xt.LegReports;
import network.superblock.xtqueue.xt.XtReasons;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Simulates a user's unsigned calls on several rollups, and turns them into an xT that is ready to
 * sign. A quote from an earlier simulation can replace the simulation. Reserves no nonces or
 * capacity. Thread-safe.
 */
@Component
public final class XtPreparer {

  /**
   * The caller for whom calls are prepared.
   *
   * @param hasSigned whether a relayer prepares them for a request that the caller has signed
   */
  public record User(CallerName name, boolean hasSigned) {

    boolean isAdmitted(Overload overload, Set<ChainId> chains) {
      return hasSigned ? overload.admitsSigned(chains, name) : overload.admitsQuote(chains, name);
    }
  }

  private static final Duration LIFETIME = Duration.ofMinutes(10);

  /**
   * The default lifetime of an xT that was not simulated. It is short because an xT whose tips turn
   * out too low waits until its deadline, and only then can its sender quote again.
   */
  private static final Duration UNSIMULATED_LIFETIME = Duration.ofSeconds(30);

  /** How long a refusal waits for the trace that names its failed call. */
  private static final Duration TRACE_TIMEOUT = Duration.ofSeconds(4);

  /** The most bytes that a signed transaction of an xT takes in addition to its calldata. */
  private static final int ENVELOPE = 288;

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
      return legs.objection(planner).map(it -> simulation.nodes().withServedCalls(it, planner));
    }

    PreparedLeg resultsOf(ChainId chain) {
      var results = planner.lastResultOf(chain).transactions().stream();
      return new PreparedLeg(chain, List.of(), results.map(it -> reportOf(it, Wei.ZERO)).toList());
    }

    Mono<LegPreparation.Outcome> measure(UnsignedLeg leg) {
      var chain = leg.chainId();
      var round = planner.repetitionOf(chain);
      return new LegPreparation(simulation, leg, round, planner.lastResultOf(chain)).run();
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
   * @param simulates whether to simulate the calls even if they carry a quote of their shape
   */
  public Mono<PreparedXt> prepare(
      User caller, UnsignedXt xt, Format format, boolean checksFunds, boolean simulates) {
    var quote = Quotes.fitting(xt).filter(it -> !simulates && isUsable(it));
    if (quote.isPresent()) {
      // A quote may overstate the gas. So only a simulation refuses calls, and it replaces the
      // quote.
      return Mono.defer(() -> fromQuote(caller, xt, quote.get(), format, checksFunds))
          .filter(PreparedXt::wouldCommit)
          .onErrorComplete(e ->
              e instanceof SimulationException it
                  && it.kind() == SimulationException.Kind.SEQUENCER_DECLINED)
          .switchIfEmpty(prepare(caller, xt.withQuote(null), format, checksFunds, simulates));
    }
    return withPlan(
        caller, xt, checksFunds, unlessRefused(plan -> complete(xt, plan, format, checksFunds)));
  }

  /**
   * Simulates calls as {@link #prepare} does, but returns only their results. That saves the search
   * for gas limits and the reads of nonces and balances.
   */
  public Mono<PreparedXt> predict(CallerName caller, UnsignedXt xt) {
    return withPlan(
        new User(caller, /* hasSigned= */ false),
        xt,
        /* checksFunds= */ false,
        unlessRefused(plan -> Mono.just(resultsOf(xt, plan))));
  }

  private Function<Plan, Mono<PreparedXt>> unlessRefused(Function<Plan, Mono<PreparedXt>> work) {
    return plan ->
        plan.reason()
            .map(reason -> withFailedCall(plan, reason).map(PreparedXt::refused))
            .orElseGet(() -> work.apply(plan));
  }

  private PreparedXt resultsOf(UnsignedXt xt, Plan plan) {
    var legs = plan.legs().all();
    requireAdmissible(legs, deadlineOf(xt, LIFETIME), /* mayGrow= */ false);
    return PreparedXt.resultsOnly(legs.stream().map(leg -> plan.resultsOf(leg.chainId())).toList());
  }

  private boolean isUsable(XtQuote quote) {
    return hasOnlyActiveRollups(quote)
        && Quotes.namesItsOrders(quote, mailboxes.mailboxOf(quote.chainId()).orElseThrow());
  }

  private boolean hasOnlyActiveRollups(XtQuote quote) {
    return Stream.concat(
            Stream.of(quote.chainId()), quote.addedLegs().stream().map(XtQuote.AddedLeg::chainId))
        .allMatch(chain -> rollups.registrationOf(chain) == Registration.ACTIVE);
  }

  /** Prepares calls with the legs and the gas of a quote, and with the current nonces and fees. */
  private Mono<PreparedXt> fromQuote(
      User caller, UnsignedXt xt, XtQuote quote, Format format, boolean checksFunds) {
    var quoted = Quotes.legsOf(xt, quote, mailboxes.mailboxOf(quote.chainId()).orElseThrow());
    var legs = quoted.stream().map(Quotes.QuotedLeg::leg).toList();
    var deadline = deadlineOf(xt, UNSIMULATED_LIFETIME);
    requireAdmissible(legs, deadline, /* mayGrow= */ false);
    admissionOf(caller).accept(legs);
    var unsafe = unsafeAlone.inQuoted(legs.getFirst());
    return simulator.forQuotedUser(
        caller.name().value(),
        simulation ->
            Flux.fromIterable(quoted)
                .flatMapSequential(it -> simulation.nextBlock(it.leg().chainId()).map(it::in))
                .collectList()
                .zipWith(
                    sendersOf(legs, simulation.requester()),
                    (measured, senders) ->
                        priced(
                            measured,
                            senders,
                            checksFunds,
                            ready ->
                                bound(
                                    ready,
                                    bindingOf(ready, deadline),
                                    format,
                                    unsafe,
                                    null,
                                    true))));
  }

  /**
   * Simulates unsigned calls as {@link #prepare} does, and returns their call tree. It may also
   * fail with a {@link TraceException}.
   */
  public Mono<XtTrace> trace(CallerName caller, UnsignedXt xt) {
    return withPlan(
        new User(caller, /* hasSigned= */ false),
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
      User caller, UnsignedXt xt, boolean checksFunds, Function<Plan, Mono<T>> work) {
    return Mono.defer(() -> {
      requireAdmissible(xt.legs(), deadlineOf(xt, LIFETIME), /* mayGrow= */ xt.serveFrom() != null);
      var admission = admissionOf(caller);
      admission.accept(xt.legs());
      Function<Simulation, Mono<T>> planned =
          simulation -> plan(simulation, xt, admission, checksFunds).flatMap(work);
      var name = caller.name().value();
      return caller.hasSigned()
          ? simulator.forQuotedUser(name, planned)
          : simulator.forUser(name, planned);
    });
  }

  /** Returns a check that throws if the rollups of some legs are too busy for a caller's quote. */
  private Consumer<List<UnsignedLeg>> admissionOf(User caller) {
    var admitted = ConcurrentHashMap.<Set<ChainId>>newKeySet();
    // The simulation may add rollups to the xT, and each new set of rollups must admit it.
    return legs -> {
      if (admitted.add(chainsOf(legs)) && !caller.isAdmitted(overload.current(), chainsOf(legs))) {
        throw SimulationException.overloaded();
      }
    };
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
          fresh.assumeNoReads(chain, SetupCalls.countWithoutReads(legs.callsOn(chain), mailbox)));
    }
    return simulation
        .plan(fresh, legs, () -> admission.accept(legs.all()))
        .map(planner -> new Plan(simulation, planner, legs));
  }

  private Mono<PreparedXt> complete(UnsignedXt xt, Plan plan, Format format, boolean checksFunds) {
    var legs = plan.legs().all();
    var deadline = deadlineOf(xt, LIFETIME);
    requireAdmissible(legs, deadline, /* mayGrow= */ false);
    return Flux.fromIterable(legs)
        .flatMapSequential(plan::measure)
        .collectList()
        .zipWith(
            sendersOf(legs, plan.simulation().requester()),
            (outcomes, senders) -> {
              var measured = new ArrayList<MeasuredLeg>();
              for (var outcome : outcomes) {
                switch (outcome) {
                  case MeasuredLeg leg -> measured.add(leg);
                  case LegPreparation.Refused(var refusal) -> {
                    return refused(legs.get(measured.size()).chainId(), refusal);
                  }
                }
              }
              return priced(
                  measured,
                  senders,
                  checksFunds,
                  ready -> {
                    var binding = bindingOf(ready, deadline);
                    plans.add(binding, transactionsOf(ready), plan.planner().messages());
                    var quote = Quotes.of(xt, plan.legs(), measured).orElse(null);
                    return bound(ready, binding, format, unsafeIn(plan), quote, null);
                  });
            });
  }

  private List<TransactionPosition> unsafeIn(Plan plan) {
    var chains = plan.legs().all().stream().map(UnsignedLeg::chainId).toList();
    return unsafeAlone.in(plan.simulation(), plan.planner(), chains).stream()
        .filter(it -> !plan.legs().needsAView(it))
        .toList();
  }

  /** Prices all legs and passes them to {@code finish}, or returns the first leg's refusal. */
  private static PreparedXt priced(
      List<MeasuredLeg> legs,
      Map<Account, Sender> senders,
      boolean checksFunds,
      Function<List<LegPricing.Ready>, PreparedXt> finish) {
    var bid = LegPricing.bidOf(legs);
    var ready = new ArrayList<LegPricing.Ready>();
    for (var leg : legs) {
      switch (new LegPricing(leg, senders, bid).run(checksFunds)) {
        case LegPricing.Ready priced -> ready.add(priced);
        case LegPricing.Refused(var refusal) -> {
          return refused(leg.chain(), refusal);
        }
      }
    }
    return finish.apply(ready);
  }

  private static PreparedXt refused(ChainId chain, VoteRefusal refusal) {
    return PreparedXt.refused(XtReasons.of(new AbortReason.VotedDown(chain, refusal)));
  }

  private XtBinding bindingOf(List<LegPricing.Ready> legs, Instant deadline) {
    return XtBinding.of(network, deadline, transactionsOf(legs));
  }

  private static List<XtBinding.Unsigned> transactionsOf(List<LegPricing.Ready> legs) {
    return legs.stream().flatMap(leg -> leg.transactions().stream()).toList();
  }

  private PreparedXt bound(
      List<LegPricing.Ready> legs,
      XtBinding binding,
      Format format,
      List<TransactionPosition> unsafe,
      @Nullable XtQuote quote,
      @Nullable Boolean reused) {
    return new PreparedXt(
        true,
        null,
        new PreparedXt.Binding(
            network.value(), binding.hash(), binding.deadline().getEpochSecond()),
        legs.stream().map(leg -> bound(leg, binding, format)).toList(),
        unsafe,
        quote,
        reused);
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
        .concatMapIterable(call -> LegPricing.signersOf(leg.chainId(), call))
        .distinct()
        .concatMap(from ->
            sequencers
                .ask(leg.chainId(), requester, rpc -> LegPricing.readSender(rpc, from))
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
                account.chain(), requester, rpc -> LegPricing.pendingNonce(rpc, account.signer()))
            : Mono.just(sender.pending());
    return pending.map(it -> Map.entry(account, new Sender(it, own, sender.balance())));
  }

  private PreparedLeg bound(LegPricing.Ready leg, XtBinding binding, Format format) {
    var chain = leg.transactions().getFirst().chain();
    var mailbox = mailboxes.mailboxOf(chain).orElseThrow();
    var transactions =
        leg.transactions().stream()
            .map(each ->
                PreparedTransaction.of(
                    chain, each.sender(), binding.attachTo(each.body(), mailbox), format));
    var results =
        IntStream.range(0, leg.results().size())
            .mapToObj(i -> reportOf(leg.results().get(i), leg.l1Fees().get(i)));
    return new PreparedLeg(chain, transactions.toList(), results.toList());
  }

  private static PreparedXt.PredictedResult reportOf(SimulatedLeg.CallResult result, Wei l1Fee) {
    return new PreparedXt.PredictedResult(
        result.gasUsed(),
        l1Fee.amount().toString(),
        result.returnData(),
        LegReports.of(result.logs()),
        result.cut());
  }

  private Instant deadlineOf(UnsignedXt xt, Duration lifetime) {
    return xt.deadline() == null
        ? clock.instant().plus(lifetime).truncatedTo(ChronoUnit.SECONDS)
        : Instant.ofEpochSecond(xt.deadline());
  }

  /** Returns the most bytes that a call takes as a signed transaction of an xT. */
  static int signedSizeOf(UnsignedCall call) {
    return ENVELOPE + call.input().size() + Authorization.MAX_SIZE * call.authorizations().size();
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
                        .map(call -> Bytes.of(new byte[signedSizeOf(call)]))
                        .toList()));
    return new XtSubmission(sizes.toList());
  }
}
