package network.superblock.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.math.BigInteger;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import network.superblock.api.ApiJson;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.PreparedXt.PreparedLeg;
import network.superblock.api.xt.PreparedXt.PreparedTransaction;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.client.XtException.NotSigned;
import network.superblock.client.XtException.NotSigned.Objection;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.BindingCheck;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.message.XtRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Plays a hostile network, which binds whatever it wants signed, as a real queue would. */
class XtSignerTest {

  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
  private static final NetworkId NETWORK = new NetworkId("test");
  private static final ChainId A = new ChainId(901);
  private static final ChainId B = new ChainId(902);
  private static final ChainId C = new ChainId(903);
  private static final SigningKey KEY = SigningKey.fromHex("0x%064x".formatted(1));
  private static final Address MAILBOX = Address.fromHex("0x%040x".formatted(0xa1));
  private static final Address APP = Address.fromHex("0x%040x".formatted(0xa2));
  private static final Address THIEF = Address.fromHex("0x%040x".formatted(0xa3));
  private static final Address ROUTER = CallRouterContract.address(MAILBOX);
  private static final Address ORDERS = OrdersContract.address(MAILBOX);
  private static final Bytes DATA = Bytes.fromHex("0x1234");
  private static final Bytes SERVE = CallRouterContract.serve(List.of(A));
  private static final Bytes ORDERS_SERVE = OrdersContract.serve(A, List.of(A));

  private static final XtBinding.Unsigned OWN = transaction(A, APP, DATA, 0);
  private static final XtBinding.Unsigned ADDED = transaction(B, ROUTER, SERVE, 0);

  private XtSigner signer = new XtSigner(MAILBOX, List.of(KEY), InstantSource.fixed(NOW));
  private UnsignedXt calls = UnsignedXt.of(A, UnsignedCall.of(KEY.address(), APP, DATA));
  private Instant deadline = NOW.plusSeconds(60);

  @Test
  void anHonestResponseBecomesABoundXt() {
    var xt = sign(response(OWN, ADDED, transaction(C, ORDERS, ORDERS_SERVE, 0)));

    var bound = (BindingCheck.Bound) BindingCheck.of(NETWORK, xt);
    assertThat(bound.signers()).containsExactly(KEY.address());
    assertThat(bound.binding().deadline()).isEqualTo(deadline);
    assertThat(bound.legs())
        .extracting(BindingCheck.BoundLeg::chain, BindingCheck.BoundLeg::mailbox)
        .containsExactly(tuple(A, MAILBOX), tuple(B, MAILBOX), tuple(C, MAILBOX));
    assertThat(bound.legs().stream().flatMap(leg -> leg.transactions().stream()))
        .extracting(
            each -> each.body().recipient().orElseThrow(),
            each -> each.body().data(),
            each -> each.body().nonce())
        .containsExactly(
            tuple(APP, DATA, 5L), tuple(ROUTER, SERVE, 5L), tuple(ORDERS, ORDERS_SERVE, 5L));
  }

  @Test
  void everyVersionOfOrdersMayServeButItsBridgeMayNot() {
    for (var version : AppContracts.all(MAILBOX)) {
      assertThat(sign(response(OWN, transaction(B, version.orders(), ORDERS_SERVE, 0))).chains())
          .containsExactly(A, B);
      assertWrong(response(OWN, transaction(B, version.bridge(), ORDERS_SERVE, 0)), "no serve");
    }
  }

  @Test
  void theNetworkCannotChangeACallOrAddEther() {
    assertWrong(response(transaction(A, THIEF, DATA, 0), ADDED), "binding");
    assertWrong(response(transaction(A, APP, SERVE, 0), ADDED), "binding");
    assertWrong(response(transaction(A, APP, DATA, 1), ADDED), "binding");
    assertWrong(response(OWN, transaction(B, ROUTER, SERVE, 1)), "binding");
    assertWrong(response(transaction(C, APP, DATA, 0), ADDED), "other transactions");
  }

  @Test
  void theNetworkCannotOverrideWhatTheCallerHasChosen() {
    var own = calls.legs();

    calls = UnsignedXt.of(A, new UnsignedCall(KEY.address(), APP, null, DATA, null, 6L, null));
    assertWrong(response(OWN, ADDED), "binding");
    calls = UnsignedXt.of(A, new UnsignedCall(KEY.address(), APP, null, DATA, 99_000L, null, null));
    assertWrong(response(OWN, ADDED), "binding");
    calls = new UnsignedXt(own, deadline.getEpochSecond() - 1, KEY.address());
    assertWrong(response(OWN, ADDED), "binding");
  }

  @Test
  void theNetworkCannotAddOrDropATransaction() {
    assertWrong(response(OWN, OWN, ADDED), "other transactions");
    assertWrong(response(OWN, ADDED, ADDED), "adds transactions");
    assertWrong(response(OWN), "lacks a leg");
    var twice = response(OWN, ADDED);
    twice.withArray("/legs").add(twice.at("/legs/1"));
    assertWrong(twice, "two for one rollup");
  }

  @Test
  void noLegIsAddedUnlessTheCallerAsksForIt() {
    calls = new UnsignedXt(calls.legs(), null, null);

    assertWrong(response(OWN, ADDED), "adds transactions");
  }

  @Test
  void anAddedLegMustBeAShortServeOfItsOwnContract() {
    for (var added :
        List.of(
            transaction(B, THIEF, SERVE, 0),
            transaction(B, THIEF, ORDERS_SERVE, 0),
            transaction(B, ROUTER, ORDERS_SERVE, 0),
            transaction(B, ORDERS, SERVE, 0),
            transaction(B, ORDERS, Bytes.fromHex("0x12345678"), 0),
            transaction(B, ROUTER, SERVE.slice(0, 3), 0),
            transaction(B, ROUTER, SERVE.concat(Bytes.of(new byte[8 << 10])), 0))) {
      assertWrong(response(OWN, added), "no serve");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void anotherMailboxIsRefused(int leg) {
    var response = response(OWN, ADDED);
    response
        .withObject("/legs/" + leg + "/transactions/0/accessList/0")
        .put("address", THIEF.toString());

    assertRefused(response, Objection.OTHER_MAILBOX, THIEF.toString());
  }

  @Test
  void aTransactionThatIsUnsafeAloneNeedsTheCallersConsent() {
    var honest = sign(response(OWN, ADDED));
    var response = response(OWN, ADDED);
    response.withArray("/unsafeAlone").addObject().put("chainId", A.value()).put("index", 0);

    assertRefused(response, Objection.UNSAFE_ALONE, "transaction 0 on rollup 901");
    signer = signer.allowingUnsafeAlone();
    assertThat(sign(response)).isEqualTo(honest);
  }

  @Test
  void aPlainPaymentIsUnsafeAloneWhateverTheNetworkSays() {
    calls = UnsignedXt.of(A, new UnsignedCall(KEY.address(), APP, "7", null, null, null, null));

    assertRefused(
        response(transaction(A, APP, Bytes.EMPTY, 7), ADDED), Objection.UNSAFE_ALONE, "run alone");
  }

  @Test
  void theFeeLimitCoversAllLegs() {
    signer = signer.withMaxFee(Wei.of(6_000_000));
    assertThat(sign(response(OWN, ADDED)).chains()).containsExactly(A, B);

    signer = signer.withMaxFee(Wei.of(5_999_999));
    assertRefused(response(OWN, ADDED), Objection.FEE_TOO_HIGH, "6000000 wei");
  }

  @Test
  void theFeeDoesNotOverflow() {
    var most = Long.MAX_VALUE;
    var dear =
        new Transaction(
            Transaction.Type.DYNAMIC_FEE,
            5,
            most,
            Wei.of(most),
            Wei.ZERO,
            Optional.of(APP),
            Wei.ZERO,
            DATA,
            List.of());

    assertRefused(
        response(new XtBinding.Unsigned(A, KEY.address(), dear), ADDED),
        Objection.FEE_TOO_HIGH,
        "may cost");
  }

  @Test
  void theDeadlineIsAtMostAnHourAway() {
    deadline = NOW.plusSeconds(3_601);

    assertRefused(response(OWN, ADDED), Objection.FAR_DEADLINE, "over an hour");
  }

  @ParameterizedTest
  @ValueSource(strings = {"nonce", "gas", "maxFeePerGas", "maxPriorityFeePerGas"})
  void aNumberMustBePresentAndInRange(String field) {
    var response = response(OWN, ADDED);
    var serve = response.withObject("/legs/1/transactions/0");

    serve.put(field, -1);
    assertWrong(response, field);
    serve.put(field, BigInteger.TWO.pow(64).add(BigInteger.ONE));
    assertThatThrownBy(() -> sign(response)).isInstanceOf(JacksonException.class);
    serve.remove(field);
    assertThatThrownBy(() -> sign(response)).hasMessageContaining(field);
  }

  @ParameterizedTest
  @ValueSource(strings = {"binding", "legs", "unsafeAlone"})
  void anIncompleteResponseIsRefused(String field) {
    assertWrong(response(OWN, ADDED).without(field), field);
  }

  @Test
  void callsThatWouldNotCommitFailWithTheReason() {
    var response = ApiJson.MAPPER.createObjectNode().put("wouldCommit", false);
    response.putObject("reason").put("kind", "VOTED_DOWN").put("summary", "Too little out.");

    assertThatExceptionOfType(XtException.WouldFail.class)
        .isThrownBy(() -> sign(response))
        .withMessageContaining("Too little out.");
  }

  @Test
  void aSenderWithoutAKeyIsTheCallersMistake() {
    calls = UnsignedXt.of(A, UnsignedCall.of(THIEF, APP, DATA));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> sign(response(OWN, ADDED)))
        .withMessageContaining("no key of " + THIEF);
  }

  private void assertWrong(JsonNode response, String words) {
    assertRefused(response, Objection.WRONG_RESPONSE, words);
  }

  private void assertRefused(JsonNode response, Objection objection, String words) {
    assertThatExceptionOfType(NotSigned.class)
        .isThrownBy(() -> sign(response))
        .withMessageContaining(words)
        .extracting(NotSigned::objection)
        .isEqualTo(objection);
  }

  private XtRequest sign(JsonNode response) {
    return signer.sign(calls, ApiJson.MAPPER.readValue(response.toString(), PreparedXt.class));
  }

  private ObjectNode response(XtBinding.Unsigned... transactions) {
    var binding = XtBinding.of(NETWORK, deadline, List.of(transactions));
    var legs = new LinkedHashMap<ChainId, PreparedLeg>();
    for (var each : transactions) {
      var bound = binding.attachTo(each.body(), MAILBOX);
      legs.computeIfAbsent(
              each.chain(), chain -> new PreparedLeg(chain, new ArrayList<>(), List.of()))
          .transactions()
          .add(
              PreparedTransaction.of(
                  each.chain(), each.sender(), bound, PreparedXt.Format.STANDARD));
    }
    var named = new PreparedXt.Binding(NETWORK.value(), binding.hash(), deadline.getEpochSecond());
    return ApiJson.MAPPER.valueToTree(
        new PreparedXt(true, null, named, List.copyOf(legs.values()), List.of(), null, null));
  }

  private static XtBinding.Unsigned transaction(ChainId chain, Address to, Bytes data, long wei) {
    return new XtBinding.Unsigned(
        chain,
        KEY.address(),
        new Transaction(
            Transaction.Type.DYNAMIC_FEE,
            5,
            300_000,
            Wei.of(10),
            Wei.of(2),
            Optional.of(to),
            Wei.of(wei),
            data,
            List.of()));
  }
}
