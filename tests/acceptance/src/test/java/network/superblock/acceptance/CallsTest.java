package network.superblock.acceptance;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.rest.RestClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.web3j.crypto.AccessListObject;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.Hash;
import org.web3j.crypto.RawTransaction;
import org.web3j.crypto.TransactionEncoder;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A caller gives one call on rollup A, and the network finds the leg that serves it on B. */
@Timeout(240)
@WholeNetwork
class CallsTest {

  private static final DevKey SENDER = Accounts.user(7);
  private static final Address MAILBOX = ChainSetup.ON_ROLLUPS.mailbox();
  private static final long MINT_LIMIT = 500;

  private final TestDevnet network;
  private final TokenPair token;
  @AutoClose private final RestClient console;

  CallsTest(TestDevnet network) {
    this.network = network;
    this.token = new TokenPair(network, SENDER, MINT_LIMIT);
    this.console = new RestClient(network.devnet().endpoints().console());
  }

  @Test
  void aTokenMovesToItsPeerWithinTheMintLimit() {
    var receiver = DevKey.named("receiver of a transfer").address();

    var refused = prepare(token.on(A), TokenPair.transferTo(B, receiver, MINT_LIMIT + 1));
    assertRevertsOnB(refused, "MintLimitExceeded(uint256,int256,uint256)");

    var prepared = prepare(token.on(A), TokenPair.transferTo(B, receiver, 100));
    commit(prepared, CallRouterContract.address(MAILBOX));
    assertThat(token.balance(B, receiver)).isEqualTo(100);
    assertThat(token.balance(A, SENDER.address())).isEqualTo(TokenPair.SUPPLY - 100);
  }

  @Test
  void aUserWithoutEtherSendsAnOrderAndGetsItsMinimumOrPaysNothing() {
    var user = DevKey.named("user without ether");
    var orders = OrdersContract.address(MAILBOX);
    token.giveAndAllowPermit2(user, 100);
    var transfer = TokenPair.transferTo(B, user.address(), 80);

    var refused = prepare(orders, token.order(user, 100, transfer, 81, 5));
    assertRevertsOnB(refused, "ReceivedTooLittle(uint256,uint256)");

    commit(prepare(orders, token.order(user, 100, transfer, 80, 5)), orders);
    assertThat(token.balance(A, user.address())).isEqualTo(15);
    assertThat(token.balance(B, user.address())).isEqualTo(80);
  }

  private JsonNode prepare(Address contract, Bytes data) {
    var from = SENDER.address().toString();
    var request = JsonMapper.shared().createObjectNode().put("serveFrom", from);
    var leg = request.putArray("legs").addObject().put("chainId", A.value());
    var call = leg.putArray("calls").addObject().put("from", from);
    call.put("to", contract.toString()).put("data", data.toString());
    return console.post("/api/v1/xts/prepare", request).required();
  }

  private static void assertRevertsOnB(JsonNode prepared, String error) {
    assertThat(prepared.at("/reason/revertData").asString(""))
        .as("%s", prepared)
        .startsWith(Hash.sha3String(error).substring(0, 10));
    assertThat(prepared.at("/reason/chains/0").asLong()).isEqualTo(B.value());
  }

  /** Signs and submits the legs, and waits until both rollups have mined them. */
  private void commit(JsonNode prepared, Address servedBy) {
    assertThat(prepared.at("/legs/1/transactions/0/to").asString(""))
        .as("%s", prepared)
        .isEqualToIgnoringCase(servedBy.toString());
    var request = JsonMapper.shared().createObjectNode();
    var legs = request.putArray("transactions");
    for (var leg : prepared.get("legs")) {
      var signed = legs.addObject().put("chainId", leg.get("chainId").asLong());
      signed.putArray("rawTransactions").add(sign(leg.at("/transactions/0")));
    }
    var id = console.post("/api/v1/xts", request).required().get("xtId").asString();
    var _ = network.queue().reached(new XtId(Hash32.fromHex(id)), "INCLUDED");
  }

  private static String sign(JsonNode fields) {
    var binding = fields.at("/accessList/0");
    var keys = binding.get("storageKeys").valueStream().map(JsonNode::asString).toList();
    var transaction =
        RawTransaction.createTransaction(
            fields.get("chainId").asLong(),
            fields.get("nonce").asBigInteger(),
            fields.get("gas").asBigInteger(),
            fields.get("to").asString(),
            BigInteger.ZERO,
            fields.get("data").asString(),
            fields.get("maxPriorityFeePerGas").asBigInteger(),
            fields.get("maxFeePerGas").asBigInteger(),
            List.of(new AccessListObject(binding.get("address").asString(), keys)));
    return Numeric.toHexString(
        TransactionEncoder.signMessage(transaction, Credentials.create(SENDER.privateKey())));
  }
}
