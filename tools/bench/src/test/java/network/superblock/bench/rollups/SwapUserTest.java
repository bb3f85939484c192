package network.superblock.bench.rollups;

import static network.superblock.bench.rollups.SwapUser.AMOUNT;
import static network.superblock.bench.rollups.SwapUser.FUNDS;
import static network.superblock.bench.rollups.SwapUser.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import network.superblock.api.ApiJson;
import network.superblock.api.xt.LegReport;
import network.superblock.contracts.Permit2;
import network.superblock.devnet.chain.DevKey;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import org.junit.jupiter.api.Test;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.Sign;
import tools.jackson.databind.JsonNode;

class SwapUserTest {

  private static final ChainId A = new ChainId(77777);
  private static final ChainId B = new ChainId(88888);
  private static final DevKey KEY = DevKey.named("swapper");
  private static final SwapApp APP =
      new SwapApp(A, address("gold"), address("swap"), B, address("silver"), address("pool"));

  private final SwapUser user = new SwapUser(KEY.signingKey(), APP, address("relayer"));

  /** Eight orders have signatures with both values of v. */
  @Test
  void anOrderHasTheSignatureThatAWalletGivesItsFields() throws IOException {
    for (var i = 0; i < 8; i++) {
      JsonNode order = ApiJson.MAPPER.valueToTree(user.nextOrder());
      var message = order.get("permit").deepCopy().asObject().put("spender", ORDERS.toString());
      var typedData =
          """
          {"primaryType": "PermitWitnessTransferFrom",
           "types": {"EIP712Domain": %s, "PermitWitnessTransferFrom": %s,
                     "TokenPermissions": %s, "Order": %s},
           "domain": {"name": "Permit2", "chainId": %s, "verifyingContract": "%s"}, "message": %s}
          """
              .formatted(
                  fields("string name,uint256 chainId,address verifyingContract"),
                  fields(
                      "TokenPermissions permitted,address spender,uint256 nonce,uint256 deadline,"
                          + "Order witness"),
                  fields("address token,uint256 amount"),
                  fields(
                      "address user,address app,bytes data,uint256 receiveChainId,"
                          + "address receiveToken,uint256 receiveAtLeast,address relayer,uint256 fee"),
                  order.get("chainId"),
                  Permit2.ADDRESS,
                  message.set(
                      "witness",
                      order.withObject("order").deepCopy().set("user", order.get("user"))));

      assertThat(order.get("signature").asString()).isEqualTo(sign(typedData).toString());
    }
  }

  @Test
  void theApprovalIsThePermitThatAWalletSigns() throws IOException {
    var deadline = BigInteger.valueOf(Integer.MAX_VALUE);
    var typedData =
        """
        {"primaryType": "Permit", "types": {"EIP712Domain": %s, "Permit": %s},
         "domain": {"name": "GOLD", "version": "1", "chainId": %s, "verifyingContract": "%s"},
         "message": {"owner": "%s", "spender": "%s", "value": %d, "nonce": 0, "deadline": %d}}
        """
            .formatted(
                fields("string name,string version,uint256 chainId,address verifyingContract"),
                fields(
                    "address owner,address spender,uint256 value,uint256 nonce,uint256 deadline"),
                A,
                APP.gold(),
                KEY.address(),
                Permit2.ADDRESS,
                FUNDS,
                deadline);

    assertThat(user.approval())
        .isEqualTo(
            Permit2.approval(KEY.address(), BigInteger.valueOf(FUNDS), deadline, sign(typedData)));
  }

  @Test
  void onlyTheLogOfTheUsersLastOrderIsBooked() {
    var _ = user.nextOrder();

    for (var other :
        List.of(
            executed(APP.swap(), KEY.address(), 1, 7),
            executed(ORDERS, APP.swap(), 1, 7),
            executed(ORDERS, KEY.address(), 2, 7))) {
      assertThatIllegalStateException().isThrownBy(() -> user.book(other));
    }
    user.book(executed(ORDERS, KEY.address(), 1, 7));

    assertThat(user.sold()).isEqualTo(AMOUNT);
    assertThat(user.bought()).isEqualTo(7);
  }

  @Test
  void eachBalanceMustMatchTheBookedSwaps() {
    var _ = user.nextOrder();
    user.book(executed(ORDERS, KEY.address(), 1, 7));
    var held = new HashMap<List<?>, BigInteger>();
    held.put(List.of(A, APP.gold(), APP.swap()), BigInteger.valueOf(AMOUNT));
    held.put(List.of(A, APP.gold(), KEY.address()), BigInteger.valueOf(FUNDS - AMOUNT));
    held.put(List.of(B, APP.silver(), APP.pool()), SwapApp.SUPPLY.subtract(BigInteger.valueOf(7)));
    held.put(List.of(B, APP.silver(), KEY.address()), BigInteger.valueOf(7));
    SwapApp.Balances balances =
        (chain, token, account) ->
            held.getOrDefault(List.of(chain, token, account), BigInteger.ZERO);

    assertThat(APP.wrongBalances(List.of(user), balances)).isEmpty();
    held.replaceAll((_, amount) -> amount.add(BigInteger.ONE));
    assertThat(APP.wrongBalances(List.of(user), balances)).hasSize(4);
  }

  private static List<LegReport> executed(
      Address contract, Address owner, long nonce, long amountOut) {
    var data =
        Fixtures.withWords(Bytes.EMPTY, AbiWord.of(32), AbiWord.of(32), AbiWord.of(amountOut));
    var topics = List.of(Hash32.ZERO, AbiWord.of(owner), AbiWord.of(nonce), AbiWord.of(APP.swap()));
    var logs = List.of(new LegReport.LogReport(contract, topics, data));
    var transaction = new LegReport.TransactionReport(Hash32.ZERO, "success", 0, logs, false);
    return List.of(new LegReport(A, List.of(transaction)));
  }

  private static Bytes sign(String typedData) throws IOException {
    var parts = Sign.signTypedData(typedData, Credentials.create(KEY.privateKey()).getEcKeyPair());
    return Bytes.of(parts.getR()).concat(Bytes.of(parts.getS())).concat(Bytes.of(parts.getV()));
  }

  private static String fields(String declarations) {
    return "[%s]"
        .formatted(
            declarations.replaceAll("(\\w+) (\\w+)", "{\"type\": \"$1\", \"name\": \"$2\"}"));
  }

  private static Address address(String name) {
    return DevKey.named(name).address();
  }
}
