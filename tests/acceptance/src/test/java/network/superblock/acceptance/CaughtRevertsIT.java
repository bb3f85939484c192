package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.SmartAccounts.call;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.protocol.queue.StatusName.INCLUDED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.Multicall3;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/**
 * A contract that catches a failed cross-rollup call gets the true result, or its xT is refused.
 */
@Timeout(240)
@WholeNetwork
@Tag(WholeNetwork.CONCURRENT)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CaughtRevertsIT {

  private static final Address ROUTER = CallRouterContract.address(ChainSetup.ON_ROLLUPS.mailbox());

  /**
   * The code of a reader. It passes its second word to the address in its first word, and logs and
   * returns the result, or zero if the call fails. The parameter holds the end of that call.
   */
  private static final String READER = "6020355f5260205f60205f%s5f51025f5260205fa060205ff3";

  private final TestDevnet network;
  private final DevKey owner;
  private final TokenPair token;
  private final NodeClient wallet;
  private final RemoteFeed feed;
  private final Address byView;
  private final Address byCall;

  CaughtRevertsIT(TestDevnet network) {
    this.network = network;
    this.owner = network.newUser();
    this.token = new TokenPair(network, owner, 500);
    this.wallet = new NodeClient(network.console().walletRpcUrl(A));
    this.feed = RemoteFeed.deploy(network, token, owner);
    this.byView = token.deployCode(A, READER.formatted("5f355afa"));
    this.byCall = token.deployCode(A, READER.formatted("5f5f355af1"));
  }

  @Test
  void aPreparedCallOrViewGetsItsResultAlthoughAPostFollows() {
    for (var reader : List.of(byCall, byView)) {
      var calls =
          UnsignedXt.of(
              A, UnsignedCall.of(owner.address(), Multicall3.ADDRESS, readAndPost(reader)));
      var xt = TestDevnet.signerOf(owner).sign(calls, network.prepare(calls));

      network.waitFor(network.console().submit(xt), INCLUDED);

      assertThat(loggedBy(reader, RollupView.hashOf(xt.transactionsOn(A).getLast())))
          .containsExactly(word(2000));
    }
  }

  @Test
  void anXtThatSkipsTheQuoteAndLacksTheViewIsRefused() {
    var xt = network.submitUnprepared(owner, Multicall3.ADDRESS, readAndPost(byView));

    var reason = requireNonNull(network.waitFor(xt, StatusName.ABORTED).reason());

    assertThat(reason.summary()).contains("catches", "ViewMissing");
  }

  @Test
  void aWalletsCallEstimateAndTransactionCrossAlthoughNothingShowsTheRevert() {
    var user = token.newWallet(1);
    var nonce = 0;
    for (var reader : List.of(byCall, byView)) {
      var read = feed.read(reader, 2000);
      var request =
          Map.of(
              "from",
              user.address().toString(),
              "to",
              reader.toString(),
              "data",
              read.data().toString());
      assertThat(wallet.call("eth_call", request, "latest").asString())
          .isEqualTo(word(2000).toString());
      var gas = Long.decode(wallet.call("eth_estimateGas", request).asString());

      var hash = wallet.send(user.sign(A, nonce++, Optional.of(reader), read.data(), gas));

      assertThat(loggedBy(reader, hash)).containsExactly(word(2000));
    }
  }

  @Test
  void ofABatchOfViewsOnlyTheOneThatRevertsFails() {
    for (var reader : List.of(feed.reader(), byView)) {
      var request = feed.batch(reader, 4, 13, 5);

      var output = Bytes.fromHex(wallet.call("eth_call", request, "latest").asString());

      assertThat(Multicall3.resultsIn(output))
          .containsExactly(
              new Multicall3.Result(true, word(4)),
              new Multicall3.Result(false, word(13)),
              new Multicall3.Result(true, word(5)));
      assertThatThrownBy(() -> wallet.call("eth_estimateGas", request))
          .hasMessageContaining(word(13).toString());
    }
  }

  /** The errors of eight missing views do not fit into the revert data of one simulation. */
  @Test
  void aBatchGetsAsManyViewsAsAnXtMayHave() {
    var request = feed.batch(feed.reader(), 1, 2, 3, 4, 5, 6, 7, 8);

    var output = Bytes.fromHex(wallet.call("eth_call", request, "latest").asString());

    assertThat(Multicall3.resultsIn(output))
        .containsExactlyElementsOf(
            LongStream.rangeClosed(1, 8)
                .mapToObj(it -> new Multicall3.Result(true, word(it)))
                .toList());
  }

  @Test
  void aReusedQuoteMustHaveTheGasForACallWhoseFailureIsCaught() {
    // This code calls itself and ignores a failure. The inner call fills as many slots as it is
    // told.
    var hook =
        token.deployCode(
            B, "36604014601557365f5f375f5f60405f5f305af1005b5f355b808055600190038060185700");
    LongFunction<UnsignedXt> filling =
        slots ->
            UnsignedXt.of(
                A,
                UnsignedCall.of(
                    owner.address(),
                    ROUTER,
                    call("post(uint256,address,bytes)", B.value(), hook, word(slots))));
    var quote = requireNonNull(network.prepare(filling.apply(20)).quote());

    var starved = network.waitFor(submit(filling.apply(60).withQuote(quote)), StatusName.ABORTED);

    assertThat(requireNonNull(starved.reason()).summary()).contains("gas limit is too low");
    network.waitFor(submit(filling.apply(60)), INCLUDED);
  }

  private XtId submit(UnsignedXt calls) {
    var console = network.console();
    return console.submit(TestDevnet.signerOf(owner).sign(calls, network.prepare(calls)));
  }

  private Bytes readAndPost(Address reader) {
    var post = call("post(uint256,address,bytes)", B.value(), feed.address(), word(1));
    return Multicall3.aggregate3(
        List.of(feed.read(reader, 2000), new Multicall3.Call(ROUTER, false, post)));
  }

  private List<Bytes> loggedBy(Address reader, Hash32 transaction) {
    return wallet.awaitSuccess(transaction).logs().stream()
        .filter(log -> log.contract().equals(reader))
        .map(ContractLog::data)
        .toList();
  }

  private static Bytes word(long number) {
    return AbiWord.of(number).bytes();
  }
}
