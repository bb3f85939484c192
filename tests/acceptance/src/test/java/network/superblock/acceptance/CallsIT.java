package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.protocol.queue.StatusName.INCLUDED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import network.superblock.api.ApiJson;
import network.superblock.api.Problem;
import network.superblock.api.order.RelayedOrder;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.xt.XtReason;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.client.XtException;
import network.superblock.contracts.CallRouterContract;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.testkit.ProblemAssertions;
import network.superblock.testkit.RawHttp;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.web3j.crypto.Hash;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A caller gives one call on rollup A, and the network finds the leg that serves it on B. */
@Timeout(240)
@WholeNetwork
@Tag(WholeNetwork.CONCURRENT)
class CallsIT {

  private static final Address MAILBOX = ChainSetup.ON_ROLLUPS.mailbox();
  private static final long MINT_LIMIT = 500;

  private final TestDevnet network;
  private final DevKey sender;
  private final TokenPair token;
  private final SuperblockClient console;

  CallsIT(TestDevnet network) {
    this.network = network;
    this.sender = network.newUser();
    this.token = new TokenPair(network, sender, MINT_LIMIT);
    this.console = network.console();
  }

  @Test
  void aTokenMovesToItsPeerWithinTheMintLimit() {
    var receiver = DevKey.named("receiver of a transfer").address();

    var refused = network.prepare(token.transfer(receiver, MINT_LIMIT + 1));
    assertRevertsOnB(refused.reason(), "MintLimitExceeded(uint256,int256,uint256)");

    var calls = token.transfer(receiver, 100);
    var prepared = network.prepare(calls);
    var xt = TestDevnet.signerOf(sender).sign(calls, prepared);
    assertThat(requireNonNull(prepared.legs()).get(1).transactions().getFirst().to())
        .isEqualToIgnoringCase(CallRouterContract.address(MAILBOX).toString());
    network.waitFor(console.submit(xt), INCLUDED);
    assertThat(token.balance(B, receiver)).isEqualTo(100);
    assertThat(token.balance(A, sender.address())).isEqualTo(TokenPair.SUPPLY - 100);
  }

  @Test
  void anOrderRunsOnceAndOnlyIfItsUserGetsTheMinimum() {
    var user = token.newUser(100);

    var refused = assertRefused(token.order(user, 0, 80, 81), 422, "would-fail");
    assertRevertsOnB(refused.reason(), "ReceivedTooLittle(uint256,uint256)");

    var order = token.order(user, 0, 80, 80);
    var xt = token.relay(order);
    assertThat(console.relayer().relay(order).getBody()).isEqualTo(new RelayedOrder(xt));
    assertRefused(token.order(user, 0, 1, 1), 409, "nonce-taken");
    assertThat(token.balance(A, user.address())).isEqualTo(20 - TokenPair.FEE);
    assertThat(token.balance(B, user.address())).isEqualTo(80);
    assertThat(token.balance(A, Accounts.owner().address())).isEqualTo(TokenPair.FEE);

    // This order carries the approval that the first one has used up.
    var _ = token.relay(token.order(user, 1, 10, 10));
    assertThat(token.balance(B, user.address())).isEqualTo(90);
  }

  @Test
  void aNewUsersFourOrdersShareOnePermitAndEachCommitsInItsFirstXt() {
    // A token's own first transfer costs still more, so orders beside it may need a second xT.
    var _ = token.relay(token.order(token.newUser(100), 0, 10, 10));
    var user = token.newUser(100);
    var orders = IntStream.range(0, 4).mapToObj(nonce -> token.order(user, nonce, 10, 10)).toList();

    assertThat(orders.stream().gather(Gatherers.mapConcurrent(4, token::relay)))
        .doesNotHaveDuplicates();
    assertThat(token.balance(B, user.address())).isEqualTo(40);
  }

  @Test
  void theRelayerRefusesABadOrderWithItsReason() {
    var user = token.newUser(100);
    ObjectNode good = ApiJson.MAPPER.valueToTree(token.order(user, 0, 80, 80));
    var altered = good.deepCopy();
    altered.withObject("/order").put("receiveAtLeast", 0);
    var expired = good.deepCopy();
    expired.withObject("/permit").put("deadline", 1);
    var elsewhere = good.deepCopy();
    elsewhere.withObject("/order").put("relayer", user.address().toString());
    var negative = good.deepCopy();
    negative.withObject("/order").put("fee", "-1");

    var forged = assertRefused(altered, 422, "would-fail");
    assertThat(requireNonNull(forged.reason()).revertData())
        .hasToString(Hash.sha3String("InvalidSigner()").substring(0, 10));
    assertRefused(expired, 422, "deadline-too-near");
    assertRefused(elsewhere, 422, "wrong-relayer");
    assertRefused(good.deepCopy().put("chainId", 5), 422, "chain-not-served");
    assertRefused(negative, 400, "malformed-body");
    assertRefused(good.deepCopy().without("permit"), 400, "malformed-body");
    assertThat(assertRefused(good.deepCopy().without("spender"), 400, "malformed-body").detail())
        .contains("spender is missing");
    assertThat(token.balance(A, user.address())).isEqualTo(100);

    var onlyOnA = token.deploy(A, Bytes.fromHex("60015ff3"));
    good.withObject("/order").put("receiver", onlyOnA.toString());
    assertThatThrownBy(() -> console.relay(ApiJson.MAPPER.treeToValue(good, SignedOrder.class)))
        .isInstanceOf(XtException.NoReceiver.class);
  }

  @Test
  void ofOrdersThatComeTogetherWithOneNonceTheOthersAreRefused() {
    var user = token.newUser(100);

    var responses =
        IntStream.rangeClosed(1, 4)
            .mapToObj(amount -> token.order(user, 0, amount, amount))
            .gather(Gatherers.mapConcurrent(4, this::statusOf))
            .toList();

    // Permit2 refuses the nonce too, if the first xT is in a block by then.
    assertThat(responses).containsOnlyOnce(202).isSubsetOf(202, 409, 422);
  }

  @Test
  void anOrderThatFailsOnlyWithFeesAbortsTwiceAndThenGetsItsReason() {
    // This token's balances rise with each call while gas is free. Otherwise it reverts.
    var sly = token.deploy(B, Bytes.fromHex("6f3a600c575a195f5260205ff35b5f5ffd5f5260106010f3"));
    var user = token.newUser(100);
    var order = token.order(user, 0, 10, sly, 1);

    var refused = Refusals.await(status -> status / 100 == 4, () -> console.relayer().relay(order));

    assertThat(refused.status()).isEqualTo(422);
    assertThat(refused.name()).isEqualTo("would-fail");
    assertThat(requireNonNull(refused.reason()).chains()).startsWith(B);
    assertThat(token.balance(A, user.address())).isEqualTo(100);
  }

  private int statusOf(SignedOrder order) {
    try {
      return console.relayer().relay(order).getStatusCode().value();
    } catch (ApiException.Refused e) {
      return e.problem().status();
    }
  }

  private Problem assertRefused(SignedOrder order, int status, String name) {
    return ProblemAssertions.assertRefused(() -> console.relayer().relay(order), status, name);
  }

  private Problem assertRefused(JsonNode corrupted, int status, String name) {
    var response = new RawHttp(console.url()).post("/api/v1/orders", corrupted.toString());
    ProblemAssertions.assertProblem(response, status, name);
    return response.as(Problem.class);
  }

  private static void assertRevertsOnB(@Nullable XtReason reason, String error) {
    assertThat(requireNonNull(reason).revertData())
        .as("%s", reason)
        .asString()
        .startsWith(Hash.sha3String(error).substring(0, 10));
    assertThat(reason.chains()).startsWith(B);
  }
}
