package network.superblock.acceptance;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static org.assertj.core.api.Assertions.assertThat;

import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.ethereum.Address;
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
  private static final long MINT_LIMIT = 500;

  private final TestDevnet network;
  private final TokenPair token;
  @AutoClose private final CallSender sender;

  CallsTest(TestDevnet network) {
    this.network = network;
    this.token = new TokenPair(network, SENDER, MINT_LIMIT);
    this.sender = new CallSender(network, SENDER);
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
  void aUserWithoutEtherSendsAnOrderAndGetsItsMinimumOrPaysNothing() {
    var user = DevKey.named("user without ether");
    var orders = OrdersContract.address(MAILBOX);
    token.giveAndAllowPermit2(user, 100);
    var transfer = TokenPair.transferTo(B, user.address(), 80);

    var refused = sender.prepare(orders, token.order(user, 100, transfer, 81, 5));
    assertRevertsOnB(refused, "ReceivedTooLittle(uint256,uint256)");

    commit(sender.prepare(orders, token.order(user, 100, transfer, 80, 5)), orders);
    assertThat(token.balance(A, user.address())).isEqualTo(15);
    assertThat(token.balance(B, user.address())).isEqualTo(80);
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
