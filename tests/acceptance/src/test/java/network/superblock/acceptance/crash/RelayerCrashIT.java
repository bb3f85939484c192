package network.superblock.acceptance.crash;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import network.superblock.acceptance.Refusals;
import network.superblock.acceptance.TestDevnet;
import network.superblock.acceptance.TokenPair;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.api.order.SignedOrder;
import network.superblock.client.ApiException;
import network.superblock.client.RelayerApi;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The relayer is killed on each side of its write. No order runs twice, and no nonce strands. */
@WholeNetwork
@Tag("nightly")
@Timeout(300)
class RelayerCrashIT {

  private static final String RELAYER = "relayer-service";

  private final ProcessDevnet network;
  private final TokenPair token;
  private final DevKey user;
  private final RelayerApi relayer;

  RelayerCrashIT(ProcessDevnet network) {
    this.network = network;
    this.token = new TokenPair(network, Accounts.user(7), 500);
    this.user = token.newUser(100);
    this.relayer = network.clientOf(RELAYER).relayer();
  }

  @AfterEach
  void disarm() {
    network.disarm();
  }

  @Test
  void anOrderThatWasNotStoredRunsOnce() {
    anOrderRunsOnce("relayer.xt-signed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"relayer.xt-stored", "relayer.xt-submitted"})
  void anOrderRunsOnce(String point) {
    var order = token.order(user, 0, 10, 10);
    killAt(point, order);
    network.restart(RELAYER);

    var xt = token.relay(order);
    assertThat(token.relay(order)).isEqualTo(xt);
    var _ = token.relay(token.order(user, 1, 20, 20));
    assertThat(token.balance(B, user.address())).isEqualTo(30);
    assertThat(token.balance(A, user.address())).isEqualTo(70 - 2 * TokenPair.FEE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"relayer.xt-stored", "relayer.xt-submitted"})
  void aGreedyUserCannotSpendTheNonceOfAnOrderThatGotNoResponse(String point) {
    var order = token.order(user, 0, 10, 10);
    var rival = token.order(user, 0, 90, 90);

    killAt(point, order);
    network.restart(RELAYER);
    var refusal = Refusals.await(status -> status < 500, () -> relayer.relay(rival));
    var _ = token.relay(order);

    assertThat(refusal.name()).isEqualTo("nonce-taken");
    assertThat(token.balance(B, user.address())).isEqualTo(10);
    assertThat(token.balance(A, user.address())).isEqualTo(90 - TokenPair.FEE);
  }

  @Test
  void anOrderThatFailsAfterItsSimulationGetsItsReasonAndCanBeSentAgain() {
    var order = token.order(user, 0, 10, 10);
    killAt("relayer.xt-stored", order);
    token.limitMinting(0);
    network.restart(RELAYER);

    var refusal = Refusals.await(status -> status == 422, () -> relayer.relay(order));
    assertThat(requireNonNull(refusal.reason()).chains()).startsWith(B);
    assertThat(token.balance(A, user.address())).isEqualTo(100);

    token.limitMinting(500);
    var _ = token.relay(order);
    assertThat(token.balance(B, user.address())).isEqualTo(10);
  }

  @Test
  void anOrderAndASponsoredTxKeepTheirTwoKeysAcrossACrash() {
    var keys =
        Accounts.relayerKeys().stream()
            .limit(2)
            .map(DevKey::privateKey)
            .collect(Collectors.joining(","));
    var sender = token.newWallet(100);
    var wallet = new NodeClient(network.clientOf(RELAYER).walletRpcUrl(A));
    var order = token.order(user, 0, 10, 10);
    var first = token.sponsoredTransfer(sender, 0, 10, 10_000_000_000L, 1);
    network.kill(RELAYER);
    try {
      network.restartWith(RELAYER, "relayer.keys", keys);
      var second = wallet.send(token.sponsoredTransfer(sender, 1, 20, 10_000_000_000L, 1).raw());
      network.arm(RELAYER, "relayer.xt-stored", "pause");
      var _ = CompletableFuture.supplyAsync(() -> relayer.relay(order), Thread::startVirtualThread);
      network.awaitReached(RELAYER, "relayer.xt-stored");
      network.arm(RELAYER, "relayer.xt-stored", "pause");
      var _ =
          CompletableFuture.supplyAsync(() -> wallet.send(first.raw()), Thread::startVirtualThread);
      network.awaitReached(RELAYER, "relayer.xt-stored");
      network.kill(RELAYER);

      network.restartWith(RELAYER, "relayer.keys", keys);

      var firstXt = requireNonNull(relayer.transaction(first.hash()).xtId());
      var orderXt = token.relay(order);
      var _ = token.relay(token.order(user, 1, 20, 20));
      wallet.awaitSuccess(second);
      assertThat(network.report(orderXt).signers())
          .doesNotContainAnyElementsOf(network.report(firstXt).signers());
      assertThat(token.balance(B, user.address())).isEqualTo(30);
      assertThat(token.balance(A, sender.address())).isEqualTo(70);
    } finally {
      network.kill(RELAYER);
      network.restart(RELAYER);
    }
  }

  private void killAt(String point, SignedOrder order) {
    network.arm(RELAYER, point, "pause");
    var lost = CompletableFuture.supplyAsync(() -> relayer.relay(order));
    network.awaitReached(RELAYER, point);
    network.kill(RELAYER);
    assertThat(lost)
        .failsWithin(TestDevnet.LIMIT)
        .withThrowableThat()
        .withCauseInstanceOf(ApiException.Unreachable.class);
  }
}
