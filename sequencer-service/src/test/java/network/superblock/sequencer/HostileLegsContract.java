package network.superblock.sequencer;

import static network.superblock.protocol.message.vote.VoteRefusal.Cause.EXECUTION_FAILED;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.INVALID_TRANSACTION;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.NONCE_TOO_HIGH;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.OVER_BUDGET;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.TIPS_TOO_LOW;
import static network.superblock.sequencer.TestRollup.ALICE;
import static network.superblock.sequencer.TestRollup.BOB;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import network.superblock.clients.execution.BuildResult;
import network.superblock.clients.execution.CallSummary;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.simulation.CrossingCheck;
import network.superblock.clients.simulation.TracedCall;
import network.superblock.contracts.PingPongContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.transaction.Authorization;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.Payees;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.planning.SimulatedLeg.CallResult;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.protocol.scp.SimulationResult.Failed;
import network.superblock.protocol.scp.SimulationResult.MissingMessage;
import network.superblock.protocol.scp.SimulationResult.Succeeded;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.sequencer.domain.client.CommandResponse.TopRefused;
import network.superblock.service.simulation.SimulateLegRequest.Call;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.web3j.crypto.ContractUtils;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Trials and simulations must treat hostile legs alike, on every client. Only a traced simulation
 * counts calls, and sees a failed read that a contract catches.
 */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class HostileLegsContract {

  static final List<MailboxMessage> NOTHING = List.of();
  static final int EMPTY_ACCOUNT = 0xeeee;

  TestRollup rollup;
  TestLegs legs;

  abstract TestRollup start();

  @BeforeAll
  void startClient() {
    rollup = start();
  }

  @BeforeEach
  void forgetEarlierTrials() {
    legs = new TestLegs(rollup);
  }

  @AfterAll
  void stopClient() {
    rollup.close();
  }

  @Test
  void anHonestExchangeNeedsOneImportAndOnlyAMissingMessageNeedsATrace() {
    var ping = legs.program().write(1).read(2).write(3);

    var waiting = missing(legs.run(NOTHING, ping), 2, 1);
    assertThat(legs.calls).containsOnlyOnce("build", "execute", "trace");

    assertThat(legs.run(responseTo(waiting), ping)).isInstanceOf(Succeeded.class);
    assertThat(legs.calls).containsOnlyOnce("build", "execute").doesNotContain("trace");
  }

  @Test
  void allFailedLegsOfABundleShareOneTrace() {
    var reverting = legs.sign(ALICE, legs.program().write(1), legs.program().add("60015ffd"));
    var waiting = legs.sign(BOB, legs.program().write(2), legs.program().write(3).read(4));

    var results = resultsOf(legs.command(List.of(reverting, waiting), NOTHING));

    var refusal = assertRefused(results.getFirst(), EXECUTION_FAILED);
    assertThat(refusal.revertData().size()).isOne();
    assertThat(refusal.transaction()).map(VoteRefusal.LegTransaction::index).contains(1);
    missing(results.getLast(), 4, 2, 3);
    assertThat(legs.calls).containsOnlyOnce("trace");
  }

  @Test
  void aFailedLegIsBlamedWithoutAReasonIfATraceWouldEndTooLate() {
    legs.delay("execute", TestLegs.TIME_LEFT.plusSeconds(1));

    var result = legs.trial(legs.sign(ALICE, legs.program().read(1)), NOTHING);

    assertThat(assertRefused(result, EXECUTION_FAILED).transaction()).isPresent();
    assertThat(legs.calls).doesNotContain("trace");
  }

  @Test
  void aFailedLegIsBlamedAlthoughItsTraceFails() {
    legs.afterCall =
        method -> {
          if (method.equals("trace")) {
            throw JsonRpcException.refused("execution timeout");
          }
        };

    assertRefused(legs.trial(legs.sign(ALICE, legs.program().revert()), NOTHING), EXECUTION_FAILED);
  }

  @Test
  void theReceiptsShowWhichLegOfABundleUsesTooMuchGas() {
    var heavy = legs.sign(BOB, legs.program().fill(70), legs.program().fill(70));
    var trial = legs.command(List.of(legs.sign(ALICE, legs.program().fill(130)), heavy), NOTHING);

    var results = resultsOf(trial);

    assertThat(results.getFirst()).isInstanceOf(Succeeded.class);
    assertRefused(results.getLast(), OVER_BUDGET);
    assertThat(legs.calls).doesNotContain("trace");
  }

  @Test
  void aBundleThatUsesMoreThanHalfOfTheBlockIsNotImported() {
    var burning = legs.program().add("fe");
    var all =
        LongStream.rangeClosed(0, rollup.client().head().gasLimit() / 2 / LegBudget.GAS_LIMITS)
            .mapToObj(nonce ->
                List.of(legs.sign(ALICE, nonce, LegBudget.GAS_LIMITS, TestLegs.FEE, burning)));
    var trial = legs.command(all.toList(), NOTHING);

    assertThat(legs.runner.run(trial, () -> true))
        .isInstanceOfSatisfying(
            TopRefused.class,
            it -> assertThat(it.refusal().cause()).isEqualTo(VoteRefusal.Cause.BLOCK_FULL));
    assertThat(legs.calls).doesNotContain("execute");
  }

  @Test
  void aCaughtMissingMessageWaitsAndNothingWrittenAfterItIsSent() {
    var catching = legs.program().write(1).tryRead(2).write(3);

    var waiting = missing(legs.simulateSolo(NOTHING, catching), 2, 1);

    assertThat(legs.run(responseTo(waiting), catching))
        .isInstanceOfSatisfying(Succeeded.class, it -> assertThat(it.accesses()).hasSize(3));
  }

  @Test
  void theFirstMissingMessageCountsWhateverFollowsIt() {
    missing(legs.simulateSolo(NOTHING, legs.program().tryRead(1).write(2).read(3)), 1);
    missing(legs.simulateSolo(NOTHING, legs.program().tryRead(1).write(2).revert()), 1);
    missing(legs.simulateSolo(NOTHING, legs.program().inner(legs.program().read(1)).write(2)), 1);
  }

  @Test
  void aMissingMessageHidesTheWritesOfLaterTransactionsButNotOfEarlierOnes() {
    var result =
        legs.simulateSolo(
            NOTHING,
            legs.program().write(1),
            legs.program().write(2).tryRead(3),
            legs.program().write(4));

    missing(result, 3, 1, 2);
  }

  @Test
  void aWriteThatWasUndoneBeforeTheMissingMessageIsNotSent() {
    var undone = legs.program().write(1).revert();
    var lasting = legs.program().write(2);

    missing(legs.run(NOTHING, legs.program().inner(undone).inner(lasting).read(3)), 3, 2);
  }

  @Test
  void everyOtherFailedReadAbortsAlthoughItIsCaught() {
    assertRefused(
        legs.simulateSolo(NOTHING, legs.program().tryReadWithoutGas(1)), EXECUTION_FAILED);

    var twice = legs.program().read(1).tryRead(1);
    var inbox = responseTo(missing(legs.run(NOTHING, twice), 1));
    assertThat(assertRefused(legs.simulateSolo(inbox, twice), EXECUTION_FAILED).detail())
        .contains("MessageAlreadyRead");
  }

  @Test
  void aForeignFunctionNamedReadIsAllowedInFewTransactions() {
    var imitating = legs.program().imitateRead();

    assertThat(legs.run(NOTHING, imitating, imitating)).isInstanceOf(Succeeded.class);
    assertRefused(legs.simulateSolo(NOTHING, imitating, imitating, imitating), OVER_BUDGET);
  }

  @Test
  void aLegThatDelegatesItsAccountIsSimulatedAndTracedLikeAnyOther() {
    var own = ALICE.address();
    var ping = PingPongContract.ping(PingPongXts.PEER, own, Hash32.ZERO, Bytes.EMPTY).input();
    var delegation = Authorization.sign(rollup.chain(), rollup.pingPong(), 1, ALICE);
    var body =
        new Transaction(
            Transaction.Type.SET_CODE,
            0,
            1_000_000,
            TestLegs.FEE,
            TestLegs.FEE,
            Optional.of(own),
            Wei.ZERO,
            ping,
            List.of(),
            List.of(delegation));
    var leg = List.of(SignedTransaction.sign(body, ALICE, rollup.chain()).raw());
    // With a message that the leg does not read, the count of its reads proves nothing.
    var unread = responseTo(missing(legs.run(NOTHING, legs.program().read(9)), 9));

    var waiting = missing(legs.run(unread, leg), 0, 0);

    assertThat(waiting.header().receiver()).isEqualTo(own);
    assertThat(legs.run(responseTo(waiting), leg)).isInstanceOf(Succeeded.class);
  }

  @Test
  void aLegThatUsesTheCoordinatorsKeyIsBlamedAndNotRun() {
    var thief = new KeyThief(rollup);

    for (var leg : List.of(thief.theft(), List.of(thief.delegationBy(BOB)))) {
      assertThat(assertRefused(legs.trial(leg, NOTHING), INVALID_TRANSACTION).detail())
          .contains("coordinator");
      assertThat(legs.calls).isEmpty();
    }
  }

  @Test
  void theCoordinatorsKeyGetsNothingFromTheMempoolIntoABlock() throws MalformedRlpException {
    var thief = new KeyThief(rollup);
    var theft = thief.theft();
    var honest = legs.sign(BOB, 0, 100_000, TestLegs.FEE, legs.program());
    var client = rollup.client();
    theft.forEach(client::submit);
    client.submit(honest);
    var next = awaitJobWith(honest, theft.getLast());
    assertThat(client.trace(unchecked(next)).stream().skip(next.depositCount()))
        .as("the theft would work")
        .noneMatch(CallSummary::failed);

    for (var isLowGas : List.of(false, true)) {
      var pool =
          new ClientCommand.Pool.Mempool(
              new TreeSet<>(), ClientCommand.Pool.LONG_TIMEOUT, isLowGas);
      var built =
          (CommandResponse.Built) legs.builder.run(new ClientCommand.Build(next, List.of(), pool));

      assertThat(EthereumBlock.decode(built.block().rlp()).transactions())
          .contains(honest)
          .doesNotContainAnyElementsOf(theft);
    }
  }

  /** Finds attributes whose block gets these transactions. Reading an OP client's job ends it. */
  private BlockAttributes awaitJobWith(Bytes... pool) {
    var started = new AtomicReference<>(legs.next());
    return await()
        .atMost(TIMEOUT)
        .until(
            () -> started.getAndSet(legs.next()),
            job -> unchecked(job).block().transactions().containsAll(List.of(pool)));
  }

  private Payload unchecked(BlockAttributes job) {
    return ((BuildResult.Built) rollup.client().build(job, List.of(), _ -> true)).payload();
  }

  @Test
  void callsWithLargeInputsAbortTheLeg() {
    var bomb = legs.program().calls(EMPTY_ACCOUNT, 150, 500_000).revert();

    assertRefused(legs.simulateSolo(NOTHING, bomb), OVER_BUDGET);
    assertRefused(legs.trial(legs.sign(ALICE, bomb), NOTHING), EXECUTION_FAILED);
  }

  @Test
  void callsThatOnlyTheTracerCountsAbortTheLeg() {
    var withoutInput = legs.program().tryRead(1).calls(EMPTY_ACCOUNT, 1_001, 0);

    assertRefused(legs.simulateSolo(NOTHING, withoutInput), OVER_BUDGET);
  }

  @Test
  void tooMuchGasOrRevertDataAbortsTheLeg() {
    assertThat(legs.run(NOTHING, legs.program().fill(130))).isInstanceOf(Succeeded.class);
    assertRefused(legs.run(NOTHING, legs.program().fill(140)), OVER_BUDGET);
    assertRefused(legs.run(NOTHING, legs.program().fill(70), legs.program().fill(70)), OVER_BUDGET);
    assertRefused(legs.run(NOTHING, legs.program().add("fe")), OVER_BUDGET);
    assertRefused(legs.simulateSolo(NOTHING, legs.program().add("621000015ffd")), OVER_BUDGET);
  }

  @Test
  void gasLimitsOverTheBudgetAreNotEvenExecuted() {
    var fee = TestLegs.FEE;
    var leg =
        Stream.of(0, 1)
            .map(nonce -> legs.sign(BOB, nonce, LegBudget.GAS_LIMITS / 2 + 1, fee, legs.program()))
            .toList();

    assertRefused(legs.simulate(leg).result(), OVER_BUDGET);
    assertRefused(legs.trial(leg, NOTHING), OVER_BUDGET);
    assertThat(legs.calls).isEmpty();
  }

  @Test
  void aSlowClientBlamesNoLegAndImportsNothingThatWouldDelayTheBlock() {
    var trial = legs.command(List.of(legs.sign(ALICE, legs.program().write(1))), NOTHING);
    legs.delay("build", TestLegs.TIME_LEFT.dividedBy(2).plusMillis(1));

    assertThat(legs.runner.run(trial, () -> true)).isEqualTo(new CommandResponse.TooSlow());
    assertThat(legs.calls).contains("build").doesNotContain("execute", "trace");
  }

  @Test
  void aSimulationChecksWhatABlockWould() {
    var fee = TestLegs.FEE;
    var empty = legs.program();
    var first = legs.sign(BOB, 0, 100_000, fee, empty);
    var baseFee = rollup.client().blockStart(rollup.client().head(), legs.next()).baseFee();

    assertSimulated(NONCE_TOO_HIGH, legs.sign(BOB, 1, 100_000, fee, empty));
    assertSimulated(INVALID_TRANSACTION, first, first);
    assertSimulated(TIPS_TOO_LOW, legs.sign(BOB, 0, 100_000, Wei.of(1), empty));
    assertSimulated(INVALID_TRANSACTION, legs.sign(BOB, 0, 21_000, fee, empty));
    assertSimulated(INVALID_TRANSACTION, legs.sign(BOB, 0, 100_000, fee.times(1L << 50), empty));
    assertSimulated(INVALID_TRANSACTION, Bytes.of((byte) 2, (byte) 0xc0));
    assertSimulated(TIPS_TOO_LOW, legs.sign(BOB, 0, 100_000, baseFee, empty));
  }

  @Test
  void unsignedCallsSeeEachOtherAndReportTheirGas() {
    var stranger = Address.fromHex("ab".repeat(20));
    var ping = PingPongContract.ping(PingPongXts.PEER, stranger, Hash32.ZERO, Bytes.EMPTY).input();
    var funding = new Call(ALICE.address(), Optional.of(stranger), Wei.of(5), Bytes.EMPTY, 0);
    var asking = new Call(stranger, Optional.of(rollup.pingPong()), Wei.ZERO, ping, 0);
    var paying = new Call(stranger, Optional.of(BOB.address()), Wei.of(5), Bytes.EMPTY, 0);

    var waiting = legs.simulate(NOTHING, funding, asking, paying).result();
    var done = legs.simulate(responseTo((MissingMessage) waiting), funding, asking, paying);

    assertThat(done.transactions())
        .extracting(CallResult::usedMailbox)
        .containsExactly(false, true, false);
    assertThat(done.transactions().getFirst().gasUsed()).isEqualTo(21_000);
    assertThat(legs.calls).containsExactly("simulation");
    var unfunded = legs.simulate(NOTHING, paying);
    assertRefused(unfunded.result(), INVALID_TRANSACTION);
  }

  @Test
  void aRoundWithoutATraceGivesWhatTheTraceGives() {
    var ping = PingPongContract.ping(PingPongXts.PEER, BOB.address(), Hash32.ZERO, Bytes.EMPTY);
    var call =
        Transaction.call(0, 1_000_000, TestLegs.FEE, TestLegs.FEE, rollup.pingPong(), ping.input());
    var leg = List.of(SignedTransaction.sign(call, ALICE, rollup.chain()).raw());

    var first = legs.simulate(leg);
    var inbox = responseTo(missing(first.result(), 0, 0));
    var second = legs.simulate(legs.round(inbox, false), leg);
    var traced = legs.simulate(legs.round(inbox, true), leg);

    assertThat(List.of(first, second)).noneMatch(SimulatedLeg::traced);
    assertThat(second.result()).isEqualTo(legs.trial(leg, inbox)).isInstanceOf(Succeeded.class);
    assertThat(second.transactions()).isEqualTo(traced.transactions());
    assertThat(second.transactions().getFirst().logs()).hasSizeGreaterThan(1);
  }

  @Test
  void thePlannerFindsAMissingMessageThatAContractWrapsOrCatches() {
    var exchange = legs.program().write(1).read(2).write(3).read(4);
    var catching = legs.program().inner(exchange);
    var wrapping = legs.program().innerOrRevert(exchange);

    for (var program : List.of(exchange, catching, wrapping)) {
      var planner = legs.plan(program);
      var inbox = planner.repetitionOf(rollup.chain()).inbox();

      assertThat(planner.objection()).isEmpty();
      assertThat(inbox).hasSize(2);
      assertThat(legs.trial(legs.sign(ALICE, program), inbox))
          .isEqualTo(planner.lastResultOf(rollup.chain()).result());
    }
  }

  @Test
  void aCaughtReadGetsItsMessageAlthoughTheTransactionUsesTheMailboxAfterwards() {
    for (var program :
        List.of(
            legs.program().write(1).tryRead(2).write(3),
            legs.program().write(1).tryReadWithLimit(2).write(3))) {
      missing(legs.simulate(legs.sign(ALICE, program)).result(), 2, 1);
    }
  }

  @Test
  void aCaughtWriteThatFailsAbortsTheLeg() {
    var result = legs.simulate(legs.sign(ALICE, legs.program().write(1).tryWrite(1))).result();

    assertThat(assertRefused(result, EXECUTION_FAILED).detail())
        .contains("catches", "MessageExists");
  }

  @Test
  void aCallOutsideAnXtCrossesWhateverItMakesOfTheRevert() {
    assertThat(crosses(legs.program().tryRead(1))).isTrue();
    assertThat(crosses(legs.program().tryWrite(1).revert())).isTrue();
    assertThat(crosses(legs.program().imitateRead())).isFalse();
    assertThat(crosses(legs.program().revert())).isFalse();
  }

  private boolean crosses(InitCode program) {
    return CrossingCheck.crosses(rollup.client(), rollup.mailbox(), callOf(program).add("pending"));
  }

  @Test
  void aCallOutsideAnXtHasLogsUnlessItRevertsOrPassesTooMuchData() {
    assertThat(logsOf(legs.program().add("5f5fa0"))).hasSize(1);
    assertThat(logsOf(legs.program().add("5f5fa0").revert())).isEmpty();
    assertThatThrownBy(() -> logsOf(legs.program().calls(0xbeef, 20, 60_000)))
        .hasMessageContaining("passes more than 1048576 bytes");
  }

  private List<ContractLog> logsOf(InitCode program) {
    return TracedCall.logsOnHead(rollup.client(), callOf(program));
  }

  private static ArrayNode callOf(InitCode program) {
    var parameters = JsonNodeFactory.instance.arrayNode();
    parameters.addObject().put("input", program.bytes().toString()).put("gas", "0x100000");
    return parameters;
  }

  @Test
  void aLegReportsWhoKeepsItsEtherAndWhatTheyAreAfterwards() {
    var stranger = Address.fromHex("ab".repeat(20));
    var created =
        Address.fromHex(
            ContractUtils.generateContractAddress(BOB.address().toString(), BigInteger.ZERO));
    var paying = new Call(ALICE.address(), Optional.of(stranger), Wei.of(5), Bytes.EMPTY, 0);
    var funding = new Call(ALICE.address(), Optional.of(created), Wei.of(5), Bytes.EMPTY, 0);
    var creating =
        new Call(BOB.address(), Optional.empty(), Wei.ZERO, Bytes.fromHex("60015f5360015ff3"), 0);

    var untraced = legs.simulate(NOTHING, paying);
    var traced = legs.simulate(NOTHING, paying, funding, creating);

    var withoutCode = new Payees.Payee(stranger, Payees.Kind.WITHOUT_CODE);
    assertThat(untraced.traced()).isFalse();
    assertThat(untraced.payees().paid()).containsExactly(withoutCode);
    assertThat(untraced.transactions().getFirst().logs()).isEmpty();
    assertThat(traced.payees().paid())
        .containsExactly(withoutCode, new Payees.Payee(created, Payees.Kind.OTHER_CONTRACT));
  }

  @Test
  void aRoundWithoutATraceKeepsTheBudgetOfGas() {
    var leg = legs.sign(ALICE, legs.program().write(1).fill(140));

    assertRefused(legs.simulate(leg).result(), OVER_BUDGET);
  }

  @Test
  void aLegsResultsKeepTheirOrderAndAreCutToSize() {
    // Each of these writes a log without topics, of 1, 2 and 3 bytes and of 32 KiB.
    var inner = legs.program().add("60025fa0");
    var program = legs.program().add("60015fa0").inner(inner).add("60035fa0").add("6180005fa0");

    var result = legs.simulate(legs.sign(ALICE, program)).transactions().getFirst();

    assertThat(result.logs()).map(log -> log.data().size()).containsExactly(1, 2, 3);
    assertThat(result.cut()).isTrue();
  }

  @Test
  void aSimulationCarriesNewCodeAndClearedSlotsToTheNextCall() {
    // The contract reverts if slot 0 is zero, and otherwise clears it.
    var code = "5f546008575f5ffd5b5f5f55";
    var creation = Bytes.fromHex("60015f556b" + code + "5f52600c6014f3");
    var contract =
        Optional.of(
            Address.fromHex(
                ContractUtils.generateContractAddress(BOB.address().toString(), BigInteger.ZERO)));
    var create = new Call(BOB.address(), Optional.empty(), Wei.ZERO, creation, 0);
    var clear = new Call(BOB.address(), contract, Wei.ZERO, Bytes.EMPTY, 0);

    var result = legs.simulate(NOTHING, create, clear, clear);

    assertThat(assertRefused(result.result(), EXECUTION_FAILED).transaction())
        .map(VoteRefusal.LegTransaction::index)
        .contains(2);
  }

  @Test
  void aPrecompileStillWorksInTheNextCallOfASimulation() {
    // The code reverts if the identity precompile returns nothing.
    var creation = Bytes.fromHex("5f5f60015f60045afa3d6010575f5ffd5b");
    var create = new Call(BOB.address(), Optional.empty(), Wei.ZERO, creation, 0);

    var result = legs.simulate(NOTHING, create, create);

    assertThat(result.result()).isInstanceOf(Succeeded.class);
  }

  List<SimulationResult> resultsOf(ClientCommand.Build trial) {
    var response = legs.runner.run(trial, () -> true);
    assertThat(response).isInstanceOf(CommandResponse.Built.class);
    return ((CommandResponse.Built) response).results();
  }

  private void assertSimulated(VoteRefusal.Cause cause, Bytes... leg) {
    assertRefused(legs.simulate(List.of(leg)).result(), cause);
  }

  static VoteRefusal assertRefused(SimulationResult result, VoteRefusal.Cause cause) {
    assertThat(result).isInstanceOf(Failed.class);
    var refusal = ((Failed) result).refusal();
    assertThat(refusal.cause()).as(refusal.detail()).isEqualTo(cause);
    return refusal;
  }

  /** Asserts that the leg waits for one session, and has written exactly the others. */
  private static MissingMessage missing(SimulationResult result, int awaited, Integer... written) {
    assertThat(result).isInstanceOf(MissingMessage.class);
    var missing = (MissingMessage) result;
    assertThat(sessionOf(missing.header())).isEqualTo(awaited);
    assertThat(missing.written()).map(it -> sessionOf(it.header())).containsExactly(written);
    return missing;
  }

  private static int sessionOf(MailboxHeader header) {
    return new BigInteger(header.session().toArray()).intValueExact();
  }

  private static List<MailboxMessage> responseTo(MissingMessage waiting) {
    return List.of(new MailboxMessage(waiting.header(), Bytes.EMPTY));
  }
}
