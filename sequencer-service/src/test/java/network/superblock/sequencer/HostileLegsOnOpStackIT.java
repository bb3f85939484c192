package network.superblock.sequencer;

import static network.superblock.sequencer.TestRollup.ALICE;
import static network.superblock.sequencer.TestRollup.BOB;
import static network.superblock.sequencer.TestRollup.COORDINATOR;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import network.superblock.clients.execution.BuildResult;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.contracts.Revert;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.mailbox.CoordinatorCost;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.LegPolicy;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.sequencer.building.BlockBuilder;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.CommandResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** In every block here, a stranger's deposit fails and burns more gas than a leg may use. */
@Tag("acceptance")
class HostileLegsOnOpStackIT extends HostileLegsContract {

  private static final int MAP_TO_CURVE = 0x10;

  @Override
  TestRollup start() {
    return TestRollup.onOpStack(71_274);
  }

  @Test
  void aTrialWhoseDryRunTimesOutIsNotBuilt() {
    var slow = legs.sign(ALICE, legs.program().calls(MAP_TO_CURVE, 5_000, 64));
    var trial = legs.command(List.of(slow), NOTHING);
    legs.clock.set(trial.attributes().timestamp().minusMillis(40));

    assertThat(legs.runner.run(trial, () -> true)).isEqualTo(new CommandResponse.TooSlow());
    assertThat(legs.calls).contains("runsWithin").doesNotContain("build");
  }

  @Test
  void onlyGasLimitsThatCouldMakeTheBlockLateNeedADryRun() {
    var lowGas = List.of(legs.sign(ALICE, 0, 1_000_000, TestLegs.FEE, legs.program()));
    var heavy = legs.sign(ALICE, legs.program());
    legs.clock.set(legs.next().timestamp().minusSeconds(2));

    assertThat(legs.trial(lowGas, NOTHING)).isInstanceOf(SimulationResult.Succeeded.class);
    assertThat(legs.calls).doesNotContain("runsWithin");
    assertThat(legs.trial(heavy, NOTHING)).isInstanceOf(SimulationResult.Succeeded.class);
    assertThat(legs.calls).containsSubsequence("runsWithin", "build");
  }

  @Test
  void theDraftsGasLimitsCountTooBecauseItRunsAgain() {
    var draft = legs.command(List.of(legs.sign(BOB, legs.program())), NOTHING);
    var lowGas = List.of(legs.sign(ALICE, 0, 1_000_000, TestLegs.FEE, legs.program()));
    var top =
        List.of(draft.top().getFirst(), legs.command(List.of(lowGas), NOTHING).top().getFirst());
    legs.clock.set(draft.attributes().timestamp().minusSeconds(2));

    var results =
        resultsOf(new ClientCommand.Build(legs.next(), top, new ClientCommand.Pool.Empty()));

    assertThat(results).singleElement().isInstanceOf(SimulationResult.Succeeded.class);
    assertThat(legs.calls).containsSubsequence("runsWithin", "build");
  }

  @Test
  void anInvalidTransactionEndsTheDryRunAndIsBlamed() {
    var early = List.of(legs.sign(ALICE, 1, LegBudget.GAS_LIMITS, TestLegs.FEE, legs.program()));
    legs.clock.set(legs.next().timestamp().minusSeconds(2));

    assertRefused(legs.trial(early, NOTHING), VoteRefusal.Cause.NONCE_TOO_HIGH);
    assertThat(legs.calls).contains("runsWithin");
  }

  @Test
  void theEvidenceCoversTheDepositsAndTheTop() throws MalformedRlpException {
    var trial = legs.command(List.of(legs.sign(ALICE, legs.program().write(1))), NOTHING);
    var pool = legs.sign(BOB, legs.program());
    var command =
        new ClientCommand.Build(
            trial.attributes(), trial.top(), new ClientCommand.Pool.Listed(pool));

    var builder = new BlockBuilder(rollup.client(), rollup.coordinator());
    var block = ((CommandResponse.Built) builder.run(command)).block();

    assertThat(EthereumBlock.decode(block.rlp()).transactions())
        .hasSize(6)
        .endsWith(pool.getFirst());
    assertThat(block.evidence().receipts()).hasSize(5);
  }

  @Test
  void aDepositOfTheCoordinatorMovesItsNonce() {
    var node = rollup.opNode();
    var attributes = node.plan(node.deposit(COORDINATOR.address(), 100_000, Bytes.EMPTY));
    var top = legs.command(List.of(legs.sign(ALICE, legs.program())), NOTHING).top();

    var response =
        legs.runner.run(
            new ClientCommand.Build(attributes, top, new ClientCommand.Pool.Empty()), () -> true);

    assertThat(response).isInstanceOf(CommandResponse.Built.class);
  }

  @Test
  void aDepositOfTheCoordinatorCannotOpenTheMailbox() {
    var node = rollup.opNode();
    var begin =
        node.call(COORDINATOR.address(), rollup.mailbox(), new KeyThief(rollup).inventedBegin());

    var built = (BuildResult.Built) rollup.client().build(node.plan(begin), List.of());

    assertThat(Revert.of(rollup.client().trace(built.payload()).getLast().output()).text())
        .isEqualTo("NoGasPrice()");
  }

  @Test
  void theTipsMustCoverTheL1FeesToo() {
    var start = rollup.client().blockStart(rollup.client().head(), legs.next());
    var baseFee = start.baseFee();
    var generous = legs.sign(BOB, legs.program());
    var gas = legs.simulate(generous).transactions().getFirst().gasUsed();
    var forGas = CoordinatorCost.sufficientTip(1, NOTHING, gas, baseFee, L1Fees.NONE);
    var forAll = CoordinatorCost.sufficientTip(1, NOTHING, gas, baseFee, start.l1Fees());
    var low = legs.sign(BOB, 0, 100_000, baseFee.plus(forGas), legs.program());
    var enough = legs.sign(BOB, 0, 100_000, baseFee.plus(forAll), legs.program());

    assertRefused(legs.run(NOTHING, List.of(low)), VoteRefusal.Cause.TIPS_TOO_LOW);
    assertThat(legs.run(NOTHING, List.of(enough))).isInstanceOf(SimulationResult.Succeeded.class);
    assertRefused(legs.simulate(List.of(low)).result(), VoteRefusal.Cause.TIPS_TOO_LOW);
  }

  @Test
  void aRoundKnowsThatTheSignerOfAllItsEtherCannotPayTheL1Fee() {
    var balance =
        Hex.integer(rollup.client().read("eth_getBalance", BOB.address().toString(), "latest"));
    var rest = new Wei(balance.subtract(TestLegs.FEE.times(21_000).amount()));
    var all =
        new Transaction(
            Transaction.Type.DYNAMIC_FEE,
            0,
            21_000,
            TestLegs.FEE,
            TestLegs.FEE,
            Optional.of(ALICE.address()),
            rest,
            Bytes.EMPTY,
            List.of());
    var leg = List.of(SignedTransaction.sign(all, BOB, rollup.chain()).raw());

    assertRefused(legs.run(NOTHING, leg), VoteRefusal.Cause.INVALID_TRANSACTION);
  }

  @Test
  void aRoundAndATrialObeyTheSamePolicyWhichSparesTheDraft() {
    var heavy = legs.sign(BOB, legs.program());
    var draft = legs.command(List.of(heavy), NOTHING).top().getFirst();
    var lowGas = List.of(legs.sign(ALICE, 0, 100_000, TestLegs.FEE, legs.program()));
    legs.policy = new LegPolicy(true, Wei.ZERO, 5, LegPolicy.Throttle.NONE, false);

    var top = List.of(draft, legs.command(List.of(lowGas), NOTHING).top().getFirst());

    assertRefused(legs.run(NOTHING, heavy), VoteRefusal.Cause.OPERATOR_POLICY);
    assertThat(resultsOf(new ClientCommand.Build(legs.next(), top, new ClientCommand.Pool.Empty())))
        .singleElement()
        .isInstanceOf(SimulationResult.Succeeded.class);
  }

  @Test
  void noLegMayNameTheInteropInbox() {
    var leg = List.of(legs.namingTheInteropInbox(BOB));

    assertRefused(legs.run(NOTHING, leg), VoteRefusal.Cause.INVALID_TRANSACTION);
  }

  /** A round leaves the deposits out, so it holds for each block whose deposits leave it alone. */
  @Test
  void noDepositBreaksARound() {
    var node = rollup.opNode();
    var ether = Wei.of(1_000_000_000_000_000_000L);
    var stranger = Address.fromHex("dd".repeat(20));
    var attributes =
        node.plan(
            node.payment(stranger, ether, ALICE.address(), ether, 21_000),
            // The first pays more than it mints, and the second lacks the intrinsic gas.
            node.payment(stranger, ether, BOB.address(), ether.times(9), 21_000),
            node.payment(stranger, ether, BOB.address(), ether, 1),
            node.deposit(stranger, LegBudget.GAS_USED, Bytes.fromHex("fe")),
            node.deposit(stranger, 1_000_000, legs.program().write(1).bytes()));
    var program = legs.program().write(1).read(2);

    var planner = legs.plan(program);
    var planned = planner.lastResultOf(rollup.chain());
    var inbox = planner.repetitionOf(rollup.chain()).inbox();
    var top = legs.command(List.of(legs.sign(ALICE, program)), inbox).top();
    var response =
        legs.runner.run(
            new ClientCommand.Build(attributes, top, new ClientCommand.Pool.Empty()), () -> true);

    assertThat(planner.objection()).isEmpty();
    assertThat(planned.traced()).isFalse();
    assertThat(((CommandResponse.Built) response).results()).containsExactly(planned.result());
  }
}
