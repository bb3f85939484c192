package network.superblock.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.scp.Leg;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.protocol.sequencer.client.BlockAttributes;
import network.superblock.protocol.sequencer.client.ClientAnswer;
import network.superblock.protocol.sequencer.client.ClientCommand;
import network.superblock.protocol.sequencer.client.TopXt;
import network.superblock.sequencer.building.BlockBuilder;
import network.superblock.sequencer.building.LegSimulator;
import network.superblock.sequencer.building.TrialRunner;
import network.superblock.service.clock.ManualClock;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulatedLeg;

/** Runs legs on a real client, in trials and in simulations. The clock stands still. */
final class TestLegs {

  static final Wei FEE = Wei.of(100_000_000_000L);

  /** The names of the client's methods that were called, in order. */
  final List<String> calls = new CopyOnWriteArrayList<>();

  final ManualClock clock;
  final BlockBuilder builder;
  final TrialRunner runner;

  /** This runs after each call of the client, with the method's name. */
  volatile Consumer<String> afterCall = _ -> {};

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
    this.clock = new ManualClock(next().timestamp().minusSeconds(1));
    this.builder = new BlockBuilder(client, rollup.coordinator());
    this.runner = new TrialRunner(builder, client, rollup.coordinator(), clock);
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

  static Transaction creation(long nonce, long gas, Wei fee, InitCode program) {
    var type = Transaction.Type.DYNAMIC_FEE;
    return new Transaction(
        type, nonce, gas, fee, fee, Optional.empty(), Wei.ZERO, program.bytes(), List.of());
  }

  /** Returns the result of Alice's leg, which must be the same in a trial and in a simulation. */
  SimulationResult run(List<MailboxMessage> inbox, InitCode... programs) {
    return run(inbox, sign(TestRollup.ALICE, programs));
  }

  SimulationResult run(List<MailboxMessage> inbox, List<Bytes> leg) {
    var simulated = simulate(new SimulateLegRequest(leg, inbox)).result();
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

  SimulationResult trial(List<Bytes> leg, List<MailboxMessage> inbox) {
    calls.clear();
    var answer = runner.run(command(List.of(leg), inbox), () -> true).orElseThrow();
    return switch (answer) {
      case ClientAnswer.Built built -> built.results().getFirst();
      case ClientAnswer.TopRefused refused -> new SimulationResult.Failed(refused.refusal());
      default -> throw new AssertionError(answer);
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

  SimulatedLeg simulate(SimulateLegRequest request) {
    calls.clear();
    var head = rollup.client().head();
    return new LegSimulator(
            client, rollup.coordinator(), head, next(), request.with(Set.of(PingPongXts.PEER)))
        .run();
  }

  BlockAttributes next() {
    return rollup.next(TestRollup.COORDINATOR.address());
  }
}
