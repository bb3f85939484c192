package network.superblock.xtqueue.simulation;

import static java.util.stream.Collectors.toSet;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.PreparedXt.Format;
import network.superblock.api.xt.PreparedXt.PreparedLeg;
import network.superblock.api.xt.PreparedXt.PreparedTransaction;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.api.xt.XtSubmission;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.service.simulation.SimulationPurpose;
import network.superblock.xtqueue.RollupDirectory;
import network.superblock.xtqueue.RollupDirectory.Registration;
import network.superblock.xtqueue.RollupMailboxes;
import network.superblock.xtqueue.admission.AdmissionResult;
import network.superblock.xtqueue.admission.XtValidator;
import network.superblock.xtqueue.postgres.ReportRepository;
import network.superblock.xtqueue.xt.XtReasons;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Runs unsigned calls together, and turns them into bound transactions that are ready to sign. It
 * stores and reserves nothing. Safe for many threads.
 */
@Component
public final class XtPreparer {

  private static final Duration LIFETIME = Duration.ofMinutes(10);

  /** A signature, the binding and the other fields add at most this many bytes to the data. */
  private static final int ENVELOPE = 288;

  /** The queue would refuse the xT, whatever its calls do. */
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

  private final XtSimulator simulator;
  private final XtValidator validator;
  private final ReportRepository waiting;
  private final RollupMailboxes mailboxes;
  private final RollupDirectory rollups;
  private final NetworkId network;
  private final InstantSource clock;

  XtPreparer(
      XtSimulator simulator,
      XtValidator validator,
      ReportRepository waiting,
      RollupMailboxes mailboxes,
      RollupDirectory rollups,
      NetworkId network,
      InstantSource clock) {
    this.simulator = simulator;
    this.validator = validator;
    this.waiting = waiting;
    this.mailboxes = mailboxes;
    this.rollups = rollups;
    this.network = network;
    this.clock = clock;
  }

  /**
   * Prepares an xT within the capacity and the time of one simulation, or fails with a {@link
   * SimulationException} or a {@link RefusedException}.
   *
   * @param caller names the user
   */
  public Mono<PreparedXt> prepare(String caller, UnsignedXt xt, Format format) {
    return Mono.defer(() -> {
      requireAdmissible(xt.legs(), deadlineOf(xt), /* mayGrow= */ xt.serveFrom() != null);
      return simulator.forUser(caller, Mono.defer(() -> simulate(xt, format)));
    });
  }

  private void requireAdmissible(List<UnsignedLeg> legs, Instant deadline, boolean mayGrow) {
    var refusal = validator.refusalOfUnsigned(outline(legs), deadline, mayGrow);
    if (refusal.isPresent()) {
      throw new RefusedException(refusal.get());
    }
  }

  private Mono<PreparedXt> simulate(UnsignedXt xt, Format format) {
    var chains = xt.legs().stream().map(UnsignedLeg::chainId).toList();
    var mailbox = mailboxes.mailboxOf(chains.getFirst()).orElseThrow();
    var legs =
        new ServeLegs(xt, mailbox, chain -> rollups.registrationOf(chain) == Registration.ACTIVE);
    return simulator
        .play(new XtSimulationStateMachine(new TreeSet<>(chains)), SimulationPurpose.USER, legs)
        .flatMap(machine ->
            legs.objection(machine)
                .map(reason -> Mono.just(PreparedXt.refused(XtReasons.of(reason))))
                .orElseGet(() -> complete(legs.all(), deadlineOf(xt), machine, format)));
  }

  private Mono<PreparedXt> complete(
      List<UnsignedLeg> legs, Instant deadline, XtSimulationStateMachine machine, Format format) {
    requireAdmissible(legs, deadline, /* mayGrow= */ false);
    return Flux.fromIterable(legs)
        .flatMapSequential(leg -> prepareLeg(leg, machine))
        .collectList()
        .map(outcomes -> {
          var all = new ArrayList<XtBinding.Unsigned>();
          for (var i = 0; i < outcomes.size(); i++) {
            switch (outcomes.get(i)) {
              case LegPreparation.Ready(var transactions) -> all.addAll(transactions);
              case LegPreparation.Refused(var refusal) -> {
                var chain = legs.get(i).chainId();
                return PreparedXt.refused(XtReasons.of(new AbortReason.VotedDown(chain, refusal)));
              }
            }
          }
          var binding = XtBinding.of(network, deadline, all);
          return new PreparedXt(
              true,
              null,
              new PreparedXt.Binding(
                  network.value(), binding.hash(), binding.deadline().getEpochSecond()),
              legs.stream().map(leg -> bound(leg.chainId(), all, binding, format)).toList(),
              legs.stream()
                  .flatMap(leg -> machine.unsafeAlone(leg.chainId(), leg.calls().size()))
                  .toList());
        });
  }

  private Mono<LegPreparation.Outcome> prepareLeg(
      UnsignedLeg leg, XtSimulationStateMachine machine) {
    var chain = leg.chainId();
    var inbox = machine.inboxOf(chain);
    var first = machine.lastAnswerOf(chain);
    return Flux.fromIterable(leg.calls())
        .map(UnsignedCall::from)
        .distinct()
        .concatMap(sender -> noncesOf(chain, sender).map(nonces -> Map.entry(sender, nonces)))
        .collectMap(Map.Entry::getKey, Map.Entry::getValue)
        .map(nonces -> new LegPreparation(leg, machine.partnersOf(chain), inbox, first, nonces))
        .flatMap(preparation -> simulator.ask(chain, SimulationPurpose.USER, preparation::run));
  }

  /** The sequencer counts its mempool. It leaves waiting xTs out if the queue answers slowly. */
  private Mono<LegPreparation.Nonces> noncesOf(ChainId chain, Address sender) {
    return simulator
        .ask(chain, SimulationPurpose.USER, rpc -> LegPreparation.pendingNonce(rpc, sender))
        .flatMap(pending ->
            waiting
                .nonces(chain, sender, pending)
                .collect(toSet())
                .map(taken -> new LegPreparation.Nonces(pending, taken)));
  }

  private PreparedLeg bound(
      ChainId chain, List<XtBinding.Unsigned> all, XtBinding binding, Format format) {
    var mailbox = mailboxes.mailboxOf(chain).orElseThrow();
    var transactions =
        all.stream()
            .filter(each -> each.chain().equals(chain))
            .map(each ->
                PreparedTransaction.of(
                    chain, each.sender(), binding.attachTo(each.body(), mailbox), format));
    return new PreparedLeg(chain, transactions.toList());
  }

  private Instant deadlineOf(UnsignedXt xt) {
    return xt.deadline() == null
        ? clock.instant().plus(LIFETIME).truncatedTo(ChronoUnit.SECONDS)
        : Instant.ofEpochSecond(xt.deadline());
  }

  /** Returns a submission with the same chains and sizes, to check against the queue's limits. */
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
