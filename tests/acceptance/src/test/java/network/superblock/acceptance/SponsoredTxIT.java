package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.acceptance.TestDevnet.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import network.superblock.client.SuperblockClient;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.Revert;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.market.Crowd;
import network.superblock.market.Market;
import network.superblock.market.TraderRole;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.XtBuilder;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.StatusName;
import network.superblock.testkit.ProblemAssertions;
import network.superblock.testkit.RunningService;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A wallet's ordinary transaction crosses, and neither a failure nor a stranger holds up its
 * nonces. The market trades beside each test, and its books must balance at the end.
 */
@Timeout(240)
@WholeNetwork
class SponsoredTxIT {

  private static final Address MAILBOX = ChainSetup.ON_ROLLUPS.mailbox();
  private static final long FEE_CAP = 10_000_000_000L;
  private static final Crowd CROWD =
      Crowd.NOBODY
          .withPause(Duration.ofSeconds(1))
          .with(TraderRole.SWAPPER, 2)
          .with(TraderRole.LOCAL_TRADER, 1)
          .withGreedyUsers();

  private static TestDevnet network;
  private static Market market;

  private final SuperblockClient console;
  private final NodeClient wallet;
  private final TokenPair token;
  private final DevKey user;

  SponsoredTxIT() {
    this.console = network.console();
    this.wallet = new NodeClient(console.walletRpcUrl(A));
    this.token = new TokenPair(network, Accounts.user(7), 50);
    this.user = token.newWallet(100);
  }

  @BeforeAll
  static void openTheMarket(@TempDir Path data) {
    var home = Geth.isInstalled() ? RollupClient.GETH : RollupClient.ANVIL;
    network = TestDevnet.start(data, home, RollupClient.ANVIL);
    market = Market.open(network.forMarket(), CROWD, 1);
    market.start();
  }

  @AfterAll
  static void closeTheBooks() {
    try (var _ = network;
        var _ = market) {
      market.stop(LIMIT);
      assertThat(market.awaitBalancedBooks(LIMIT).broken()).isEmpty();
    }
  }

  @Test
  void metaMaskReadsCrossesSpeedsUpAndCancels() throws Exception {
    var command = "node sponsored/with-metamask.js";

    requireNonNull(WalletScript.startAll(network, Accounts.user(7), List.of(command)).get(command))
        .assertMovesTwoGold(network);
  }

  @Test
  void aHeldTransactionIsSpedUpOrCancelledOrFailsWithAReceiptAndItsReason() {
    assertThatThrownBy(() -> wallet.send(token.sponsoredTransfer(user, 0, 51, FEE_CAP, 1).raw()))
        .hasMessageContaining("MintLimitExceeded");
    assertThatThrownBy(() -> wallet.send(token.sponsoredTransfer(user, 0, 1, 2, 1).raw()))
        .hasMessageContaining("less than block base fee");
    // No mempool would take this, so it could never fail with a receipt.
    assertThatThrownBy(() -> wallet.send(token.sponsoredTransfer(user, 1, 51, FEE_CAP, 0).raw()))
        .hasMessageContaining("wants a tip");
    wallet.send(token.sponsoredTransfer(user, 1, 5, FEE_CAP / 2, 1).raw());
    var regretted = token.sponsoredTransfer(user, 2, 20, FEE_CAP, 1).raw();
    wallet.send(regretted);
    var tooMuch = wallet.send(token.sponsoredTransfer(user, 3, 41, FEE_CAP, 1).raw());
    var last = wallet.send(payment(4));
    assertThat(wallet.call("eth_getTransactionByHash", tooMuch.toString()).path("nonce").asString())
        .isEqualTo("0x3");
    assertThatThrownBy(() -> wallet.send(token.sponsoredTransfer(user, 1, 10, FEE_CAP, 1).raw()))
        .hasMessageContaining("replacement transaction underpriced");

    var fast = wallet.send(token.sponsoredTransfer(user, 1, 10, FEE_CAP, 2).raw());
    var cancel = wallet.send(payment(2));
    assertThatThrownBy(() -> wallet.send(regretted)).hasMessageContaining("underpriced");
    wallet.send(payment(0));

    assertThat(wallet.nextNonce(user.address())).isEqualTo(5);
    Stream.of(fast, cancel, last).forEach(wallet::awaitSuccess);
    assertThat(wallet.receipt(tooMuch).orElseThrow().succeeded()).isFalse();
    assertThat(
            Revert.of(requireNonNull(console.relayer().transaction(tooMuch).revertData())).text())
        .startsWith("MintLimitExceeded");
    network.waitFor(
        requireNonNull(console.relayer().transaction(fast).xtId()), StatusName.INCLUDED);
    assertThat(console.xts().ofAccount(user.address(), null, null).items()).hasSize(1);
    assertThat(token.balance(B, user.address())).isEqualTo(10);
    assertThat(token.balance(A, user.address())).isEqualTo(90);
    Await.within(LIMIT)
        .untilAsserted(() ->
            assertThat(
                    new RunningService(network.devnet().endpoints().relayerService())
                        .metric("superblock_relayer_sponsored_wei_total", "chain=\"" + B)
                        .orElse(0))
                .isPositive());
  }

  @Test
  void aSponsoredTxThatItsSenderCanNoLongerPayForGetsItsReceiptOnceTheEtherIsBack() {
    assumeTrue(Geth.isInstalled(), "geth is missing, and anvil's mempool checks no balance");
    var sponsoredTx = token.sponsoredTransfer(user, 1, 10, FEE_CAP, 1);
    wallet.send(sponsoredTx.raw());
    var later = wallet.send(payment(2));
    var cost = sponsoredTx.body().maxCost();
    var tooMuch = new Wei(wallet.balance(user.address()).amount().subtract(cost.amount()));
    var friend = Accounts.user(7);
    var _ =
        wallet.transact(user.signingKey(), 0, Optional.of(friend.address()), tooMuch, Bytes.EMPTY);

    Await.within(LIMIT)
        .untilAsserted(() ->
            assertThat(console.relayer().transaction(sponsoredTx.hash()).reason())
                .contains("insufficient funds"));
    // The relayer tries once more, and then offers it to the mempool, which refuses it.
    var refusedBy = wallet.height() + 5;
    Await.within(LIMIT).until(() -> wallet.height() >= refusedBy);
    assertThat(console.relayer().transaction(sponsoredTx.hash()).held()).isTrue();
    var nonce = wallet.nextNonce(friend.address());
    var _ =
        wallet.transact(friend.signingKey(), nonce, Optional.of(user.address()), cost, Bytes.EMPTY);

    wallet.awaitSuccess(later);
    assertThat(wallet.receipt(sponsoredTx.hash())).isPresent();
  }

  @Test
  void aWalletsCancellationCancelsTheXtAndRunsWhileThePublisherIsAway() {
    network.devnet().stop("slot-service");
    try {
      var sponsoredTx = wallet.send(token.sponsoredTransfer(user, 0, 10, FEE_CAP, 1).raw());

      wallet.awaitSuccess(wallet.send(payment(0)));
      var xt = requireNonNull(console.relayer().transaction(sponsoredTx).xtId());
      assertThat(network.report(xt).status()).isIn(StatusName.CANCELLING, StatusName.CANCELLED);
    } finally {
      network.devnet().restart("slot-service");
    }
    wallet.awaitSuccess(wallet.send(token.sponsoredTransfer(user, 1, 20, FEE_CAP, 1).raw()));
    assertThat(token.balance(A, user.address())).isEqualTo(80);
  }

  @Test
  void aStrangerCanOnlyCarryASponsoredTx() {
    var sponsoredTx = token.sponsoredTransfer(user, 0, 10, FEE_CAP, 1);
    var router = CallRouterContract.address(MAILBOX);
    ProblemAssertions.assertRefused(
        () -> console.submit(wrapped(sponsoredTx, token.on(A))), 422, "unbound");

    var waiting = console.submit(wrapped(sponsoredTx, router));

    assertThat(network.report(waiting).signers()).doesNotContain(user.address());
    assertThat(wallet.nextNonce(user.address())).isZero();
    wallet.awaitSuccess(wallet.send(sponsoredTx.raw()));
    assertThat(token.balance(A, user.address())).isEqualTo(90);
    assertThat(console.xts().cancelAsOperator(waiting).status()).isEqualTo(StatusName.CANCELLED);
  }

  /**
   * Wraps a sponsored transaction behind a gap in the stranger's own nonces, so that the xT waits.
   */
  private XtRequest wrapped(SignedTransaction sponsoredTx, Address router) {
    var stranger = Accounts.user(7);
    var id = wallet.call("superblock_getNetwork").path("networkId").asString();
    BiFunction<ChainId, List<ChainId>, Transaction> serve =
        (on, callers) ->
            DevKey.unsigned(
                console.rollup(on).nextNonce(stranger.address()) + 50,
                Optional.of(router),
                CallRouterContract.serve(callers),
                sponsoredTx.body().gasLimit());
    return new XtBuilder(new NetworkId(id), MAILBOX, Instant.now().plusSeconds(240))
        .add(A, stranger.signingKey(), serve.apply(A, List.of()))
        .addSponsoredTx(A, sponsoredTx)
        .add(B, stranger.signingKey(), serve.apply(B, List.of(A)))
        .sign();
  }

  private Bytes payment(long nonce) {
    return user.sign(A, nonce, Optional.of(user.address()), Bytes.EMPTY, 21_000);
  }
}
