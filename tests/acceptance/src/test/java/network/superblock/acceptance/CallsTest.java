package network.superblock.acceptance;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import network.superblock.contracts.CallRouterContract;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.rest.RestClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.web3j.crypto.Hash;
import tools.jackson.databind.JsonNode;

/** A caller gives one call on rollup A, and the network finds the leg that serves it on B. */
@Timeout(240)
@WholeNetwork
class CallsTest {

  private static final DevKey SENDER = Accounts.user(7);
  private static final Address MAILBOX = ChainSetup.ON_ROLLUPS.mailbox();
  private static final String ORDERS = "/api/v1/orders";
  private static final long MINT_LIMIT = 500;

  private final TestDevnet network;
  private final TokenPair token;
  @AutoClose private final CallSender sender;
  @AutoClose private final RestClient console;

  CallsTest(TestDevnet network) {
    this.network = network;
    this.token = new TokenPair(network, SENDER, MINT_LIMIT);
    this.sender = new CallSender(network, SENDER);
    this.console = new RestClient(network.devnet().endpoints().console());
  }

  @Test
  void aTokenMovesToItsPeerWithinTheMintLimit() {
    var receiver = DevKey.named("receiver of a transfer").address();

    var refused = sender.prepare(token.on(A), TokenPair.transferTo(B, receiver, MINT_LIMIT + 1));
    assertRevertsOnB(refused, "MintLimitExceeded(uint256,int256,uint256)");

    var prepared = sender.prepare(token.on(A), TokenPair.transferTo(B, receiver, 100));
    commit(prepared, CallRouterContract.address(MAILBOX));
    assertThat(token.balance(B, receiver)).isEqualTo(100);
    assertThat(token.balance(A, SENDER.address())).isEqualTo(TokenPair.SUPPLY - 100);
  }

  @Test
  void anOrderRunsOnceAndOnlyIfItsUserGetsTheMinimum() {
    var user = token.newUser(100);

    var refused = console.post(ORDERS, token.order(user, 0, 80, 81));
    assertRefused(refused, 422, "would-fail");
    assertRevertsOnB(refused.body(), "ReceivedTooLittle(uint256,uint256)");

    var order = token.order(user, 0, 80, 80);
    var xt = token.relay(order);
    assertThat(console.post(ORDERS, order).required().get("xtId").asString())
        .isEqualTo(xt.toString());
    assertRefused(console.post(ORDERS, token.order(user, 0, 1, 1)), 409, "nonce-taken");
    assertThat(token.balance(A, user.address())).isEqualTo(20 - TokenPair.FEE);
    assertThat(token.balance(B, user.address())).isEqualTo(80);
    assertThat(token.balance(A, Accounts.owner().address())).isEqualTo(TokenPair.FEE);

    // This order carries the approval that the first one has used up.
    var _ = token.relay(token.order(user, 1, 10, 10));
    assertThat(token.balance(B, user.address())).isEqualTo(90);
  }

  @Test
  void theRelayerRefusesABadOrderWithItsReason() {
    var user = token.newUser(100);
    var good = token.order(user, 0, 80, 80);
    var altered = good.deepCopy();
    altered.withObject("/order").put("receiveAtLeast", 0);
    var expired = good.deepCopy();
    expired.withObject("/permit").put("deadline", 1);
    var elsewhere = good.deepCopy();
    elsewhere.withObject("/order").put("relayer", user.address().toString());
    var negative = good.deepCopy();
    negative.withObject("/order").put("fee", "-1");

    var forged = console.post(ORDERS, altered);
    assertRefused(forged, 422, "would-fail");
    assertThat(forged.body().at("/reason/revertData").asString())
        .isEqualTo(Hash.sha3String("InvalidSigner()").substring(0, 10));
    assertRefused(console.post(ORDERS, expired), 422, "deadline-too-near");
    assertRefused(console.post(ORDERS, elsewhere), 422, "wrong-relayer");
    assertRefused(console.post(ORDERS, good.deepCopy().put("chainId", 5)), 422, "chain-not-served");
    assertRefused(console.post(ORDERS, negative), 400, "malformed-body");
    assertRefused(console.post(ORDERS, good.deepCopy().without("permit")), 400, "malformed-body");
    assertThat(token.balance(A, user.address())).isEqualTo(100);
  }

  @Test
  void ofOrdersThatComeTogetherWithOneNonceTheOthersAreRefused() {
    var user = token.newUser(100);

    var answers =
        IntStream.rangeClosed(1, 4)
            .mapToObj(amount -> token.order(user, 0, amount, amount))
            .gather(Gatherers.mapConcurrent(4, order -> console.post(ORDERS, order).status()))
            .toList();

    // Permit2 refuses the nonce too, if the first xT is in a block by then.
    assertThat(answers).containsOnlyOnce(202).isSubsetOf(202, 409, 422);
  }

  @Test
  void anOrderThatFailsOnlyWithFeesAbortsOnceAndThenGetsItsReason() {
    // This token's balances rise with each call while gas is free. Otherwise it reverts.
    var sly = token.deploy(B, Bytes.fromHex("6f3a600c575a195f5260205ff35b5f5ffd5f5260106010f3"));
    var user = token.newUser(100);
    var order = token.order(user, 0, 10, sly, 1);

    var refused =
        Await.within(TestDevnet.LIMIT)
            .until(() -> console.post(ORDERS, order), it -> it.status() / 100 == 4);

    assertRefused(refused, 422, "would-fail");
    assertThat(refused.body().at("/reason/chains/0").asLong()).isEqualTo(B.value());
    assertThat(token.balance(A, user.address())).isEqualTo(100);
  }

  private static void assertRefused(RestClient.Answer answer, int status, String problem) {
    assertThat(answer.body().path("type").asString(""))
        .as("%s", answer.body())
        .isEqualTo("urn:superblock:problem:" + problem);
    assertThat(answer.status()).isEqualTo(status);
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
    var _ = network.queue().reached(sender.submit(prepared), "INCLUDED");
  }
}
