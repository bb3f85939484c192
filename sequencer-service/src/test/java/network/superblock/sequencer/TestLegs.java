package network.superblock.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.clients.simulation.LegSimulator;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.AccessListEntry;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.planning.LegPolicy;
import network.superblock.protocol.planning.Round;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.sequencer.building.BlockBuilder;
import network.superblock.sequencer.building.TrialRunner;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.sequencer.domain.client.Leg;
import network.superblock.sequencer.domain.client.TopXt;
import network.superblock.service.clock.ManualClock;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.xtqueue.domain.scheduler.planning.Planner;

/** Runs legs on a real client, in trials and in simulations. The clock stands still. */
final class TestLegs {

  static final Wei FEE = Wei.of(100_000_000_000L);

  /** The next block is due after this time, so no trial needs a dry run. */
  static final Duration TIME_LEFT = Duration.ofMinutes(1);

  /** The names of the client's methods that were called, in order. */
  final List<String> calls = new CopyOnWriteArrayList<>();

  final ManualClock clock;
  final BlockBuilder builder;
  final TrialRunner runner;

  /** This runs after each call of the client, with the method's name. */
  volatile Consumer<String> afterCall = _ -> {};

  volatile LegPolicy policy = LegPolicy.DEFAULT;

  private final TestRollup rollup;
  private final ExecutionClient client;
  private int instances;

  TestLegs(TestRollup rollup) {
    this.rollup = rollup;
    this.client =
        rollup.client((_, method, arguments) -> {
          calls.add(method.getName());
          try {
            return method.invoke(rollup.client(), arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          } finally {
            afterCall.accept(method.getName());
          }
        });
    this.clock = new ManualClock(next().timestamp().minus(TIME_LEFT));
    this.builder = new BlockBuilder(client, rollup.coordinator());
    this.runner = new TrialRunner(builder, client, rollup.coordinator(), () -> policy, clock);
  }

  InitCode program() {
    return new InitCode(rollup.mailbox());
  }

  /** Signs one creation for each program. They share the highest gas limit that a leg may have. */
  List<Bytes> sign(SigningKey sender, InitCode... programs) {
    var address = sender.address().toString();
    var nonce = Hex.quantity(rollup.client().read("eth_getTransactionCount", address, "latest"));
    var leg = new ArrayList<Bytes>();
    for (var program : programs) {
      leg.add(sign(sender, nonce++, LegBudget.GAS_LIMITS / programs.length, FEE, program));
    }
    return leg;
  }

  Bytes sign(SigningKey sender, long nonce, long gas, Wei fee, InitCode program) {
    return SignedTransaction.sign(creation(nonce, gas, fee, program), sender, rollup.chain()).raw();
  }

  Bytes namingTheInteropInbox(SigningKey sender) {
    var inbox = Address.fromHex("42" + "00".repeat(18) + "22");
    var nonce =
        Hex.quantity(
            rollup.client().read("eth_getTransactionCount", sender.address().toString(), "latest"));
    var call =
        new Transaction(
            Transaction.Type.DYNAMIC_FEE,
            nonce,
            100_000,
            FEE,
            FEE,
            Optional.of(sender.address()),
            Wei.ZERO,
            Bytes.EMPTY,
            List.of(new AccessListEntry(inbox, List.of(Hash32.ZERO))));
    return SignedTransaction.sign(call, sender, rollup.chain()).raw();
  }

  static Transaction creation(long nonce, long gas, Wei fee, InitCode program) {
    var type = Transaction.Type.DYNAMIC_FEE;
    return new Transaction(
        type, nonce, gas, fee, fee, Optional.empty(), Wei.ZERO, program.bytes(), List.of());
  }

  /** Returns the result of Alice's leg, which must be the same in a trial and in a traced round. */
  SimulationResult run(List<MailboxMessage> inbox, InitCode... programs) {
    return run(inbox, sign(TestRollup.ALICE, programs));
  }

  SimulationResult run(List<MailboxMessage> inbox, List<Bytes> leg) {
    var simulated = simulate(round(inbox, true), leg).result();
    var tried = trial(leg, inbox);
    if (tried instanceof SimulationResult.Failed(var one)
        && simulated instanceof SimulationResult.Failed(var other)) {
      assertThat(other.cause()).isEqualTo(one.cause());
      assertThat(other.revertData()).isEqualTo(one.revertData());
    } else {
      assertThat(simulated).isEqualTo(tried);
    }
    return tried;
  }

  /** Returns the result of Alice's leg in a traced round, which sees more than a trial does. */
  SimulationResult simulateSolo(List<MailboxMessage> inbox, InitCode... programs) {
    return simulate(round(inbox, true), sign(TestRollup.ALICE, programs)).result();
  }

  /** Moves the clock when the client has responded to a call of this method. */
  void delay(String method, Duration by) {
    afterCall =
        called -> {
          if (called.equals(method)) {
            clock.advance(by);
          }
        };
  }

  SimulationResult trial(List<Bytes> leg, List<MailboxMessage> inbox) {
    calls.clear();
    var response = runner.run(command(List.of(leg), inbox), () -> true);
    return switch (response) {
      case CommandResponse.Built built -> built.results().getFirst();
      case CommandResponse.TopRefused refused -> new SimulationResult.Failed(refused.refusal());
      default -> throw new AssertionError(response);
    };
  }

  /** Returns the trial of a new instance with these legs. */
  ClientCommand.Build command(List<List<Bytes>> legs, List<MailboxMessage> inbox) {
    var instance = new InstanceId(new Slot(1), new SequenceNumber(++instances));
    var peers = new TreeSet<>(List.of(PingPongXts.PEER));
    var top =
        legs.stream()
            .map(leg -> new TopXt(new Leg(instance, idOf(leg), rollup.chain(), peers, leg), inbox))
            .toList();
    return new ClientCommand.Build(next(), top, new ClientCommand.Pool.Empty());
  }

  static XtId idOf(List<Bytes> leg) {
    return new XtId(Keccak256.hash(leg.getFirst()));
  }

  Round round(List<MailboxMessage> inbox, boolean isTraced) {
    return new Round(rollup.chain(), new TreeSet<>(Set.of(PingPongXts.PEER)), inbox, isTraced);
  }

  /** Runs the first round of a leg, as the planner asks for it. */
  SimulatedLeg simulate(List<Bytes> leg) {
    return simulate(round(List.of(), false), leg);
  }

  SimulatedLeg simulate(Round round, List<Bytes> leg) {
    return simulate(SimulateLegRequest.signed(round, announce(), leg));
  }

  SimulatedLeg simulate(List<MailboxMessage> inbox, SimulateLegRequest.Call... leg) {
    return simulate(SimulateLegRequest.unsigned(round(inbox, false), announce(), List.of(leg)));
  }

  private SimulatedLeg simulate(SimulateLegRequest request) {
    calls.clear();
    return new LegSimulator(client.simulation(request.block()), rollup.mailbox(), request).run();
  }

  /** Plans a leg whose peer reads all its messages, and responds to each with the next session. */
  Planner plan(InitCode program) {
    var leg = sign(TestRollup.ALICE, program);
    var planner = new Planner(List.of(rollup.chain(), PingPongXts.PEER));
    for (var next = planner.next(); next.isPresent(); next = planner.next()) {
      var round = next.get();
      planner.recordResult(
          round, round.chain().equals(rollup.chain()) ? simulate(round, leg) : responding(round));
    }
    return planner;
  }

  private static SimulatedLeg responding(Round round) {
    var accesses = new ArrayList<MailboxAccess>();
    for (var query : round.inbox()) {
      var it = query.header();
      var session = AbiWord.of(new BigInteger(it.session().toArray()).longValueExact() + 1);
      var back =
          new MailboxHeader(
              /* source= */ it.destination(),
              /* destination= */ it.source(),
              /* sender= */ it.receiver(),
              /* receiver= */ it.sender(),
              session,
              it.label());
      accesses.add(new MailboxAccess.Consumed(query));
      accesses.add(new MailboxAccess.Written(new MailboxMessage(back, Bytes.EMPTY)));
    }
    return new SimulatedLeg(new SimulationResult.Succeeded(accesses), List.of(), true);
  }

  AnnouncedBlock announce() {
    var next = next();
    return rollup
        .coordinator()
        .announce(
            next,
            rollup.client().head().gasLimit(),
            rollup.client().blockStart(rollup.client().head(), next),
            policy,
            clock.instant());
  }

  BlockAttributes next() {
    return rollup.next(TestRollup.COORDINATOR.address());
  }
}
