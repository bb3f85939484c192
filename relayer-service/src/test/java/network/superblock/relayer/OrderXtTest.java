package network.superblock.relayer;

import static network.superblock.relayer.Samples.A;
import static network.superblock.relayer.Samples.B;
import static network.superblock.relayer.Samples.MAILBOX;
import static network.superblock.relayer.Samples.NOW;
import static network.superblock.relayer.Samples.ORDER;
import static network.superblock.relayer.Samples.PERMIT;
import static network.superblock.relayer.Samples.SIGNATURE;
import static network.superblock.relayer.Samples.SIGNED;
import static network.superblock.relayer.Samples.TOKEN;
import static network.superblock.relayer.Samples.USER;
import static network.superblock.relayer.Samples.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import network.superblock.api.order.SignedOrder;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.Permit2;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.BindingCheck;
import network.superblock.protocol.message.XtRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.exc.JsonNodeException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The network's answer to {@code prepare} may be hostile. */
class OrderXtTest {

  private static final SigningKey KEY = SigningKey.fromHex(key(1));
  private static final Instant DEADLINE = NOW.plusSeconds(60);
  private static final OrderXt.Contracts CONTRACTS = OrderXt.Contracts.of(MAILBOX);
  private static final Bytes SERVE = OrdersContract.serve(A, List.of(A));
  private static final Bytes ROUTERS_SERVE = CallRouterContract.serve(List.of(A));
  private static final OrderXt XT = new OrderXt(SIGNED, KEY, DEADLINE, CONTRACTS);

  private final ObjectNode answer = JsonMapper.shared().createObjectNode();
  private final ObjectNode execute = addLeg(A, CONTRACTS.orders(), SIGNED.execution());
  private final ObjectNode serve = addLeg(B, CONTRACTS.orders(), SERVE);

  OrderXtTest() {
    answer.putObject("binding").put("networkId", "test");
  }

  @Test
  void anHonestAnswerBecomesABoundXt() {
    var c = new ChainId(903);
    addLeg(c, CONTRACTS.router(), ROUTERS_SERVE).put("nonce", 9);

    var bound = (BindingCheck.Bound) BindingCheck.of(new NetworkId("test"), sign());

    assertThat(bound.signers()).containsExactly(KEY.address());
    assertThat(bound.binding().deadline()).isEqualTo(DEADLINE);
    assertThat(bound.legs())
        .extracting(BindingCheck.BoundLeg::chain, BindingCheck.BoundLeg::mailbox)
        .containsExactly(tuple(A, MAILBOX), tuple(B, MAILBOX), tuple(c, MAILBOX));
    assertThat(bound.legs().stream().flatMap(leg -> leg.transactions().stream()))
        .extracting(
            each -> each.body().recipient().orElseThrow(),
            each -> each.body().data(),
            each -> each.body().nonce())
        .containsExactly(
            tuple(CONTRACTS.orders(), SIGNED.execution(), 5L),
            tuple(CONTRACTS.orders(), SERVE, 5L),
            tuple(CONTRACTS.router(), ROUTERS_SERVE, 9L));
  }

  @Test
  void anApprovalRunsBeforeTheOrder() {
    var approval = new SignedOrder.Approval(BigInteger.TEN, BigInteger.TWO, SIGNATURE);
    var signed = new SignedOrder(A, USER, PERMIT, ORDER, SIGNATURE, approval);
    answer.withArray("/legs/0/transactions").add(execute.deepCopy().put("nonce", 6));

    assertThat(new OrderXt(signed, KEY, DEADLINE, CONTRACTS).transactions(answer))
        .extracting(
            each -> each.body().recipient().orElseThrow(),
            each -> each.body().data(),
            each -> each.body().nonce())
        .containsExactly(
            tuple(TOKEN, Permit2.approval(USER, BigInteger.TEN, BigInteger.TWO, SIGNATURE), 5L),
            tuple(CONTRACTS.orders(), SIGNED.execution(), 6L),
            tuple(CONTRACTS.orders(), SERVE, 5L));
  }

  @Test
  void theNetworkCannotChangeTheOrdersOwnCall() {
    var honest = sign();
    execute.put("to", USER.toString()).put("data", "0x");
    answer.withObject("/legs/0").put("chainId", 903);
    assertThat(sign()).isEqualTo(honest);
  }

  @Test
  void theNetworkCannotAddEtherOrAnAccessList() {
    var honest = sign();
    for (var transaction : List.of(execute, serve)) {
      transaction.put("value", "0xde0b6b3a7640000");
      transaction.putArray("accessList").addObject().put("address", USER.toString());
    }
    assertThat(sign()).isEqualTo(honest);
  }

  @Test
  void theNetworkCannotAddATransactionToALeg() {
    var honest = sign();
    var theft = execute.deepCopy().put("to", USER.toString()).put("nonce", 6);
    answer.withArray("/legs/0/transactions").add(theft);
    answer.withArray("/legs/1/transactions").add(theft);
    assertThat(sign()).isEqualTo(honest);
  }

  @Test
  void theNetworkCannotChooseTheBinding() {
    var honest = sign();
    answer.withObject("/binding").put("hash", key(7)).put("deadline", NOW.getEpochSecond() + 3600);
    assertThat(sign()).isEqualTo(honest);
  }

  @Test
  void anAddedLegMustCallServeOfItsOwnContract() {
    assertNoServe(USER, SERVE);
    assertNoServe(USER, ROUTERS_SERVE);
    assertNoServe(CONTRACTS.router(), SERVE);
    assertNoServe(CONTRACTS.orders(), ROUTERS_SERVE);
    assertNoServe(CONTRACTS.orders(), SIGNED.execution());
    assertNoServe(CONTRACTS.orders(), SERVE.slice(0, 3));
  }

  @ParameterizedTest
  @ValueSource(strings = {"nonce", "gas", "maxFeePerGas", "maxPriorityFeePerGas"})
  void aNegativeNumberIsRefused(String field) {
    serve.put(field, -1);
    assertThatIllegalArgumentException().isThrownBy(this::sign).withMessageContaining(field);
  }

  @ParameterizedTest
  @ValueSource(strings = {"nonce", "gas", "maxFeePerGas", "maxPriorityFeePerGas"})
  void aNumberBeyondALongDoesNotWrapAround(String field) {
    serve.put(field, BigInteger.TWO.pow(64).add(BigInteger.ONE));
    assertThatThrownBy(this::sign).isInstanceOf(JsonNodeException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"to", "data", "nonce", "gas", "maxFeePerGas", "maxPriorityFeePerGas"})
  void aMissingFieldIsRefused(String field) {
    serve.remove(field);
    assertThatThrownBy(this::sign)
        .isInstanceOf(JsonNodeException.class)
        .hasMessageContaining(field);
  }

  @Test
  void theOrderIsNeverSignedAlone() {
    answer.withArray("/legs").remove(1);
    assertThatIllegalArgumentException().isThrownBy(this::sign).withMessageContaining("two chains");
  }

  @Test
  void theCostCoversEveryLegAndDoesNotOverflow() {
    serve.put("gas", Long.MAX_VALUE).put("maxFeePerGas", Long.MAX_VALUE);
    assertThat(OrderXt.costOf(XT.transactions(answer)).amount())
        .isEqualTo(BigInteger.valueOf(Long.MAX_VALUE).pow(2).add(BigInteger.valueOf(3_000_000)));
  }

  @Test
  void aPaddedServeIsNotSigned() {
    var padded = serve.get("data").asString() + "ff".repeat(8 << 10);
    assertNoServe(Address.fromHex(serve.get("to").asString()), Bytes.fromHex(padded));
  }

  private void assertNoServe(Address to, Bytes data) {
    serve.put("to", to.toString()).put("data", data.toString());
    assertThatIllegalArgumentException().isThrownBy(this::sign).withMessageContaining("no serve");
  }

  private XtRequest sign() {
    return XT.sign(answer, XT.transactions(answer));
  }

  /** Returns the new leg's transaction. */
  private ObjectNode addLeg(ChainId chain, Address to, Bytes data) {
    return answer
        .withArray("/legs")
        .addObject()
        .put("chainId", chain.value())
        .putArray("transactions")
        .addObject()
        .put("to", to.toString())
        .put("data", data.toString())
        .put("nonce", 5)
        .put("gas", 300_000)
        .put("maxFeePerGas", 10)
        .put("maxPriorityFeePerGas", 2);
  }
}
