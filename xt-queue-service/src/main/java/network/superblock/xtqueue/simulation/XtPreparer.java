package network.superblock.xtqueue.simulation;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.Decision.AbortReason;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulationPurpose;
import network.superblock.xtqueue.RollupMailboxes;
import network.superblock.xtqueue.admission.AdmissionResult;
import network.superblock.xtqueue.admission.XtValidator;
import network.superblock.xtqueue.postgres.ReportRepository;
import network.superblock.xtqueue.simulation.PreparedXt.Format;
import network.superblock.xtqueue.simulation.PreparedXt.PreparedLeg;
import network.superblock.xtqueue.simulation.PreparedXt.PreparedTransaction;
import network.superblock.xtqueue.simulation.UnsignedXt.UnsignedCall;
import network.superblock.xtqueue.simulation.UnsignedXt.UnsignedLeg;
import network.superblock.xtqueue.xt.XtReason;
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

  private final XtSimulator simulator;
  private final XtValidator validator;
  private final ReportRepository waiting;
  private final RollupMailboxes mailboxes;
  private final NetworkId network;
  private final InstantSource clock;

  XtPreparer(
      XtSimulator simulator,
      XtValidator validator,
      ReportRepository waiting,
      RollupMailboxes mailboxes,
      NetworkId network,
      InstantSource clock) {
    this.simulator = simulator;
    this.validator = validator;
    this.waiting = waiting;
    this.mailboxes = mailboxes;
    this.network = network;
    this.clock = clock;
  }

  /** Says why the queue would refuse the xT whatever its calls do. Call it first. */
  public Optional<AdmissionResult.Refused> refusalOf(UnsignedXt xt) {
    return validator.refusalOfUnsigned(xt.outline(), deadlineOf(xt));
  }

  /**
   * Prepares an xT within the capacity and the time of one simulation, or fails with a {@link
   * SimulationException}.
   *
   * @param caller names the user
   */
  public Mono<PreparedXt> prepare(String caller, UnsignedXt xt, Format format) {
    var legs = xt.legs().stream().collect(toMap(UnsignedLeg::chainId, leg -> leg));
    var machine = new XtSimulationStateMachine(new TreeSet<>(legs.keySet()));
    var simulation =
        Mono.defer(() ->
            simulator.play(
                machine,
                SimulationPurpose.USER,
                (chain, inbox) -> question(requireNonNull(legs.get(chain)), inbox)));
    return simulator.forUser(
        caller,
        simulation.flatMap(_ ->
            machine
                .objection()
                .map(reason -> Mono.just(PreparedXt.refused(XtReason.of(reason))))
                .orElseGet(() -> complete(xt, machine, format))));
  }

  private static SimulateLegRequest question(UnsignedLeg leg, List<MailboxMessage> inbox) {
    var calls = leg.calls().stream().map(call -> call.toSimulate(call.ownGas())).toList();
    return SimulateLegRequest.unsigned(calls, inbox);
  }

  private Mono<PreparedXt> complete(
      UnsignedXt xt, XtSimulationStateMachine machine, Format format) {
    return Flux.fromIterable(xt.legs())
        .flatMapSequential(leg -> prepareLeg(leg, machine))
        .collectList()
        .map(outcomes -> {
          var all = new ArrayList<XtBinding.Unsigned>();
          for (var i = 0; i < outcomes.size(); i++) {
            switch (outcomes.get(i)) {
              case LegPreparation.Ready(var transactions) -> all.addAll(transactions);
              case LegPreparation.Refused(var refusal) -> {
                var chain = xt.legs().get(i).chainId();
                return PreparedXt.refused(XtReason.of(new AbortReason.VotedDown(chain, refusal)));
              }
            }
          }
          var binding = XtBinding.of(network, deadlineOf(xt), all);
          return new PreparedXt(
              true,
              null,
              new PreparedXt.Binding(
                  network.value(), binding.hash(), binding.deadline().getEpochSecond()),
              xt.legs().stream().map(leg -> bound(leg.chainId(), all, binding, format)).toList(),
              xt.legs().stream()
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
        .map(nonces -> new LegPreparation(leg, inbox, first, nonces))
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
}
