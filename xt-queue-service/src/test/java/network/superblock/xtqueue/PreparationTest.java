package network.superblock.xtqueue;

import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.function.LongFunction;
import network.superblock.contracts.CallRouterContract;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.mailbox.CoordinatorCost;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.service.simulation.SimulatedLeg;
import network.superblock.testkit.TestNetwork;
import network.superblock.xtqueue.QueueClient.Answer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The sequencers are scripted here. {@code WalletsTest} signs and commits prepared xTs. */
@Timeout(240)
class PreparationTest {

  private static final long USED = 50_000;
  private static final long BASE_FEE = 1_000;
  private static final SimulatedLeg REVERTED =
      new SimulatedLeg(
          new SimulationResult.Failed(new VoteRefusal(VoteRefusal.Cause.EXECUTION_FAILED, "no")),
          List.of());

  private final QueueScene scene = QueueScene.shared();
  private final Wallet wallet = new Wallet(710);
  private final String call = "{\"from\":\"%s\"}".formatted(wallet.address());
  private final ScriptedSequencer onA = new ScriptedSequencer();
  private final ScriptedSequencer onB = new ScriptedSequencer();

  @BeforeEach
  void register() {
    scene.registry.sequencers.put(A, onA.endpoint());
    scene.registry.sequencers.put(B, onB.endpoint());
    for (var sequencer : List.of(onA, onB)) {
      sequencer.measures(question -> using(USED, question.calls().size()));
      sequencer.gives("eth_getTransactionCount", "\"0x0\"");
      sequencer.gives("eth_getBalance", "\"0xffffffffffff\"");
      sequencer.gives("eth_getBlockByNumber", "{\"baseFeePerGas\":\"0x3e8\"}");
    }
  }

  @AfterEach
  void close() {
    onA.close();
    onB.close();
    scene.registry.sequencers.clear();
    scene.clear();
  }

  @Test
  void fillsInGasFeesAndTheBinding() {
    var body = prepare(call).body();

    var first = body.at("/legs/0/transactions/0");
    assertThat(first.path("gas").asLong(0)).as("%s", body).isEqualTo(USED * 3 / 2 + 6_200);
    var tip = first.get("maxPriorityFeePerGas").asLong();
    assertThat(
            CoordinatorCost.checkTips(
                1, List.of(), Wei.of(tip * USED), USED, Wei.of(1_500), L1Fees.NONE))
        .isEmpty();
    assertThat(first.get("maxFeePerGas").asLong()).isEqualTo(2 * BASE_FEE + tip);
    assertThat(first.at("/accessList/0/storageKeys/0")).isEqualTo(body.at("/binding/hash"));
    assertThat(body.at("/binding/deadline").asLong())
        .isEqualTo(scene.network.clock().instant().getEpochSecond() + 600);
    assertThat(body.get("unsafeAlone")).hasSize(2);
  }

  @Test
  void theTipCoversL1FeesThatDouble() {
    var prices = new L1Fees(Wei.of(5_000_000_000_000L), Wei.of(7_000_000), Wei.of(900_000));
    onA.measures(_ -> using(USED, 1).with(prices));

    var tip = prepare(call).body().at("/legs/0/transactions/0/maxPriorityFeePerGas").asLong();

    var owed = CoordinatorCost.of(1, List.of(), Wei.of(1_500), prices.times(2));
    assertThat(Wei.of(tip * USED)).isBetween(owed, owed.times(2));
  }

  @Test
  void noncesFollowTheMempoolAndSkipWaitingXts() {
    var other = new Wallet(711);
    scene.registry.sequencers.clear();
    var waiting = other.xt(A, B);
    assertThat(scene.client.submit(waiting).status()).isEqualTo(202);
    register();
    onB.gives("eth_getTransactionCount", "\"0x7\"");
    var own = "{\"from\":\"%s\"}".formatted(other.address());

    var legs = prepare(own + "," + own, own, "").body().get("legs");

    // The waiting xT has the nonce 1.
    assertThat(legs.findValues("nonce")).map(JsonNode::asLong).containsExactly(0L, 2L, 7L);
  }

  @Test
  void raisesTheGasUntilTheCallDoesWhatItDidWithAllTheGas() {
    // It reverts below 100,000 gas, and catches the failure of an inner call below 1,000,000.
    behaves(gas -> gas < 100_000 ? REVERTED : using(gas < 1_000_000 ? USED / 2 : USED, 1));

    assertThat(prepare(call).body().at("/legs/0/transactions/0/gas").asLong())
        .isBetween(1_006_200L, 2_000_000L);
  }

  @Test
  void saysWhyTheCallsWouldNotCommit() {
    onB.gives("eth_getBalance", "\"0x1\"");
    var poor = prepare(call).body();
    assertThat(poor.at("/reason/detail").asString()).contains("insufficient funds");
    assertThat(poor.at("/reason/chains/0").asLong()).isEqualTo(B.value());

    behaves(_ -> REVERTED);
    var reverted = prepare(call).body();
    assertThat(reverted.propertyNames()).containsExactlyInAnyOrder("wouldCommit", "reason");
    assertThat(reverted.at("/reason/cause").asString()).isEqualTo("EXECUTION_FAILED");
  }

  @Test
  void aSequencersAbsurdAnswerIsItsOwnFailure() {
    onB.gives("eth_getBlockByNumber", "{\"baseFeePerGas\":\"0xffffffffffffffffff\"}");
    assertThat(prepare(call).type()).isEqualTo("sequencer-declined");

    register();
    behaves(_ -> using(Long.MAX_VALUE, 1));
    assertThat(prepare(call).type()).isEqualTo("sequencer-declined");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "value":"-1"       |                     | malformed-body
          "value":1e30       |                     | malformed-body
          "gas":5            |                     | malformed-body
          "nonce":-1         |                     | malformed-body
          "gasPrice":1       |                     | malformed-body
          "data":"0x"        | ,"deadline":5       | bad-deadline
          "data":"0x"        | ,"deadline":-5      | malformed-body
          """)
  void refusesBadInput(String field, String rest, String problem) {
    var bad = call.replace("}", "," + field + "}");
    assertThat(prepare(bad, call, rest == null ? "" : rest).type()).isEqualTo(problem);
  }

  @Test
  void refusesWhatIsTooLarge() {
    assertThat(prepare(String.join(",", Collections.nCopies(64, call))).type())
        .isEqualTo("malformed-body");
    assertThat(prepare(call.replace("}", ",\"data\":\"0x" + "00".repeat(131_000) + "\"}")).type())
        .isEqualTo("too-large");
    assertThat(prepare("").type()).isEqualTo("empty-leg");
  }

  @Test
  void addsTheLegOfACalledRollupOnlyWithServeFrom() {
    var router = CallRouterContract.address(TestNetwork.MAILBOX);
    var request =
        new MailboxMessage(
            new MailboxHeader(A, B, router, router, Hash32.ZERO, Bytes.EMPTY), Bytes.of((byte) 0));
    var relayer = new Wallet(712).address();
    var alone = "{\"legs\":[{\"chainId\":%s,\"calls\":[%s]}]".formatted(A, call);
    var served = alone + ",\"serveFrom\":\"%s\"}".formatted(relayer);
    var path = "/api/v1/xts/prepare";
    assertThat(scene.client.postJson(path, served).type()).isEqualTo("single-chain");

    onA.measures(_ -> accessing(new MailboxAccess.Written(request)));
    onB.measures(_ -> accessing(new MailboxAccess.Consumed(request)));
    assertThat(scene.client.postJson(path, alone + "}").type()).isEqualTo("single-chain");
    var body = scene.client.postJson(path, served).body();

    var added = body.at("/legs/1/transactions/0");
    assertThat(added.path("chainId").asLong(0)).as("%s", body).isEqualTo(B.value());
    assertThat(added.get("from").asString()).isEqualToIgnoringCase(relayer.toString());
    assertThat(added.get("to").asString()).isEqualToIgnoringCase(router.toString());
    assertThat(Bytes.fromHex(added.get("data").asString()))
        .isEqualTo(CallRouterContract.serve(List.of(A)));
    assertThat(added.at("/accessList/0/storageKeys/0")).isEqualTo(body.at("/binding/hash"));
  }

  private static SimulatedLeg accessing(MailboxAccess access) {
    return new SimulatedLeg(
        new SimulationResult.Succeeded(List.of(access)),
        List.of(new SimulatedLeg.Usage(USED, true)));
  }

  private void behaves(LongFunction<SimulatedLeg> withGas) {
    onA.measures(question -> {
      var gas = question.calls().getFirst().gasLimit();
      return withGas.apply(gas == 0 ? Long.MAX_VALUE : gas);
    });
  }

  private static SimulatedLeg using(long gas, int calls) {
    return new SimulatedLeg(
        new SimulationResult.Succeeded(List.of()),
        Collections.nCopies(calls, new SimulatedLeg.Usage(gas, false)));
  }

  private Answer prepare(String callsOnA) {
    return prepare(callsOnA, call, "");
  }

  private Answer prepare(String callsOnA, String callsOnB, String rest) {
    return scene.client.postJson(
        "/api/v1/xts/prepare",
        "{\"legs\":[{\"chainId\":%s,\"calls\":[%s]},{\"chainId\":%s,\"calls\":[%s]}]%s}"
            .formatted(A, callsOnA, B, callsOnB, rest));
  }
}
