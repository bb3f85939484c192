package network.superblock.relayer;

import static network.superblock.relayer.Samples.A;
import static network.superblock.relayer.Samples.B;
import static network.superblock.relayer.Samples.FEE;
import static network.superblock.relayer.Samples.ORDER;
import static network.superblock.relayer.Samples.ORDERS;
import static network.superblock.relayer.Samples.PERMIT;
import static network.superblock.relayer.Samples.RECIPIENT;
import static network.superblock.relayer.Samples.SIGNATURE;
import static network.superblock.relayer.Samples.SIGNED;
import static network.superblock.relayer.Samples.USER;
import static network.superblock.relayer.Samples.address;
import static network.superblock.relayer.Samples.order;
import static network.superblock.relayer.Samples.signed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import network.superblock.api.ProtocolJson;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.order.SignedOrder.Approval;
import network.superblock.contracts.OrdersContract.Order;
import network.superblock.contracts.Permit2;
import network.superblock.contracts.Permit2.Permit;
import network.superblock.contracts.Permit2.TokenPermissions;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.abi.AbiWord;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class SignedOrderTest {

  private static final JsonMapper JSON = JsonMapper.builder().addModule(new ProtocolJson()).build();
  private static final BigInteger LARGEST = BigInteger.TWO.pow(256).subtract(BigInteger.ONE);
  private static final SignedOrder APPROVED =
      new SignedOrder(
          A,
          USER,
          PERMIT,
          ORDER,
          SIGNATURE,
          new Approval(LARGEST, LARGEST, SIGNATURE, LARGEST),
          ORDERS);

  static List<Named<Function<BigInteger, Object>>> numbers() {
    var permitted = PERMIT.permitted();
    var one = BigInteger.ONE;
    return List.of(
        Named.of(
            "amount",
            n ->
                signed(A, new Permit(new TokenPermissions(permitted.token(), n), one, one), ORDER)),
        Named.of("nonce", n -> signed(A, new Permit(permitted, n, one), ORDER)),
        Named.of("deadline", n -> signed(A, new Permit(permitted, one, n), ORDER)),
        Named.of(
            "receiveAtLeast",
            n ->
                signed(A, PERMIT, new Order(USER, ORDER.data(), USER, B, USER, n, RECIPIENT, FEE))),
        Named.of("fee", n -> signed(A, PERMIT, order(ORDER.data(), RECIPIENT, n))),
        Named.of("the approval's value", n -> new Approval(n, one, SIGNATURE, null)),
        Named.of("DAI's nonce", n -> new Approval(one, one, SIGNATURE, n)),
        Named.of("the approval's deadline", n -> new Approval(one, n, SIGNATURE, null)));
  }

  @ParameterizedTest
  @MethodSource("numbers")
  void aNumberMustFitAUint256(Function<BigInteger, Object> with) {
    assertThat(with.apply(BigInteger.ZERO)).isNotEqualTo(with.apply(LARGEST));
    for (var number : List.of(BigInteger.ONE.negate(), LARGEST.add(BigInteger.ONE))) {
      assertThatThrownBy(() -> with.apply(number))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("uint256");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/chainId",
        "/user",
        "/signature",
        "/spender",
        "/permit",
        "/permit/nonce",
        "/permit/deadline",
        "/permit/permitted",
        "/permit/permitted/token",
        "/permit/permitted/amount",
        "/order",
        "/order/app",
        "/order/data",
        "/order/receiver",
        "/order/receiveChainId",
        "/order/receiveToken",
        "/order/receiveAtLeast",
        "/order/relayer",
        "/order/fee",
        "/approval/value",
        "/approval/deadline",
        "/approval/signature"
      })
  void aMissingFieldIsNamed(String path) {
    var pointer = JsonPointer.compile(path);
    var field = pointer.last().getMatchingProperty();
    var body = JSON.<ObjectNode>valueToTree(APPROVED);
    body.withObject(pointer.head()).remove(field);
    assertThatThrownBy(() -> JSON.treeToValue(body, SignedOrder.class))
        .rootCause()
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageEndingWith(field + " is missing or null");
  }

  @Test
  void aStoredOrderComesBackUnchanged() {
    for (var order : List.of(SIGNED, APPROVED)) {
      assertThat(JSON.readValue(JSON.writeValueAsString(order), SignedOrder.class))
          .isEqualTo(order);
    }
  }

  @Test
  void dataAndSignatureShareEightKibibytes() {
    assertThat(withSizes(8000, 192).execution().size()).isGreaterThan(8192);
    assertThatIllegalArgumentException().isThrownBy(() -> withSizes(8001, 192));
    assertThatIllegalArgumentException().isThrownBy(() -> withSizes(8000, 193));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 64, 66})
  void anApprovalsSignatureHas65Bytes(int size) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Approval(LARGEST, LARGEST, Bytes.of(new byte[size]), null));
  }

  @Test
  void anEndlessDeadlineDoesNotOverflow() {
    var endless = signed(A, new Permit(PERMIT.permitted(), BigInteger.ONE, LARGEST), ORDER);
    assertThat(endless.deadline().getEpochSecond()).isEqualTo(Instant.MAX.getEpochSecond());
  }

  @Test
  void theIdCoversTheRollupTheUserAndTheSignatureButNotTheApproval() {
    assertThat(
            List.of(
                SIGNED.id(),
                signed(B, PERMIT, ORDER).id(),
                new SignedOrder(A, address(7), PERMIT, ORDER, SIGNATURE, null, ORDERS).id(),
                new SignedOrder(A, USER, PERMIT, ORDER, Bytes.fromHex("0x01"), null, ORDERS).id()))
        .doesNotHaveDuplicates();
    assertThat(APPROVED.id()).isEqualTo(SIGNED.id());
  }

  @ParameterizedTest
  @CsvSource({"00, 1b", "01, 1c", "1b, 1b", "1c, 1c"})
  void anApprovalBecomesThePermitOfItsKindWithTheVThatTokensWant(String given, String sent) {
    var rs = "12".repeat(32) + "34".repeat(32);
    var signature = Bytes.fromHex(rs + given);
    var parties = AbiWord.of(USER).bytes().concat(AbiWord.of(Permit2.ADDRESS).bytes()).toHex();
    var vrs = "00".repeat(31) + sent + rs;

    assertThat(executionWith(new Approval(BigInteger.TEN, BigInteger.TWO, signature, null)))
        .contains("d505accf%s%064x%064x%s".formatted(parties, 10, 2, vrs));
    assertThat(executionWith(new Approval(LARGEST, BigInteger.TWO, signature, BigInteger.TEN)))
        .contains("8fcbaf0c%s%064x%064x%064x%s".formatted(parties, 10, 2, 1, vrs));
  }

  private static String executionWith(Approval approval) {
    return new SignedOrder(A, USER, PERMIT, ORDER, SIGNATURE, approval, ORDERS).execution().toHex();
  }

  private static SignedOrder withSizes(int data, int signature) {
    var order = order(Bytes.of(new byte[data]), RECIPIENT, FEE);
    return new SignedOrder(A, USER, PERMIT, order, Bytes.of(new byte[signature]), null, ORDERS);
  }
}
