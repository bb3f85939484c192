package network.superblock.acceptance;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.SmartAccounts.call;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.protocol.queue.StatusName.INCLUDED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.XtReason;
import network.superblock.client.SuperblockClient;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.Multicall3;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.queue.StatusName;
import network.superblock.testkit.ProblemAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** No way of sending an xT pays an account that can never spend what it gets. */
@Timeout(240)
@WholeNetwork
@Tag(WholeNetwork.CONCURRENT)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReceiversIT {

  private static final Address MAILBOX = ChainSetup.ON_ROLLUPS.mailbox();
  private static final Address ROUTER = CallRouterContract.address(MAILBOX);
  private static final Address BRIDGE = BridgeContract.address(MAILBOX);
  private static final Address ORDERS = OrdersContract.address(MAILBOX);
  private static final String ONLY_ON_A =
      "a contract on rollup %s, but has no code on rollup %s".formatted(A, B);

  private final TestDevnet network;
  private final DevKey owner;
  private final SuperblockClient console;
  private final TokenPair token;

  /** A contract on A, whose deployer has no ether on B. */
  private final Address safe;

  ReceiversIT(TestDevnet network) {
    this.network = network;
    this.owner = network.newUser();
    this.console = network.console();
    this.token = new TokenPair(network, owner, 500);
    this.safe =
        token
            .newWallet(1)
            .transact(
                console.rollup(A), Optional.empty(), Bytes.fromHex("60015f5360015ff3"), 100_000)
            .created()
            .orElseThrow();
  }

  @Test
  void aContractOfOneRollupIsNotPaidOnAnother() {
    assertLost(prepare(token.transfer(safe, 1)), safe, ONLY_ON_A);

    var transfer = TokenPair.transferTo(B, safe, 1);
    assertLost(relay(token.order(token.newUser(10), token.on(A), transfer)), safe, ONLY_ON_A);

    var sponsored = token.newWallet(10).sign(A, 0, Optional.of(token.on(A)), transfer, 600_000);
    assertThatThrownBy(() -> new NodeClient(console.walletRpcUrl(A)).send(sponsored))
        .cause()
        .hasMessageContainingAll(safe.toString(), ONLY_ON_A);
  }

  @Test
  void anXtThatSkipsTheQuoteIsRefusedToo() {
    var xt = network.submitUnprepared(owner, token.on(A), TokenPair.transferTo(B, safe, 1));

    assertLost(requireNonNull(network.waitFor(xt, StatusName.ABORTED).reason()), safe, ONLY_ON_A);
  }

  @Test
  void etherIsNotPaidToSuchAContractOrToMulticall3OrToTheSendersOwnRemoteAccount() {
    var payment = new UnsignedCall(owner.address(), safe, "1", null, null, null, null);
    assertLost(prepare(onB(payment)), safe, ONLY_ON_A);

    assertLost(
        prepare(token.transfer(Multicall3.ADDRESS, 1)), Multicall3.ADDRESS, "anybody can take it");
    assertNoTokenPays(BRIDGE, "one of the network's contracts");

    var account = console.rollup(A).read(BRIDGE, BridgeContract.accountOf(A, owner.address()));
    var route =
        new BridgeContract.Request(
            B, Address.ZERO, BigInteger.ONE, List.of(), A, Address.ZERO, BigInteger.ONE, account);
    var call =
        new UnsignedCall(
            owner.address(), BRIDGE, "1", BridgeContract.sendAndCall(route), null, null, null);
    assertLost(prepare(UnsignedXt.of(A, call)), account, "remote account");
  }

  @Test
  void aWrapperIsNotPaid() {
    var introduce =
        UnsignedXt.of(
            A,
            UnsignedCall.of(
                owner.address(),
                BRIDGE,
                call("introduce(uint256,address)", B.value(), token.on(A))));
    network.waitFor(
        console.submit(TestDevnet.signerOf(owner).sign(introduce, network.prepare(introduce))),
        INCLUDED);
    var wrapper = console.rollup(B).read(BRIDGE, BridgeContract.wrapperOf(A, token.on(A)));

    assertNoTokenPays(wrapper, "a wrapped token's contract");
  }

  @Test
  void anOrderLeavesNothingWithItsExecutorOnEitherRollup() {
    var user = token.newUser(10);
    var executor = console.rollup(A).read(ORDERS, OrdersContract.executorOf(user.address()));
    var proxy = console.rollup(B).read(ROUTER, CallRouterContract.proxyOf(A, executor));
    assertLost(
        relay(token.order(user, token.on(A), TokenPair.transferTo(B, proxy, 1))),
        proxy,
        "the proxy of the order's executor");

    // Multicall3 plays a shop that pays its caller in another token.
    var goods = new TokenPair(network, owner, 1).on(A);
    owner.transact(
        console.rollup(A),
        Optional.of(goods),
        TokenContract.transfer(Multicall3.ADDRESS, BigInteger.ONE),
        100_000);
    var buy =
        Multicall3.aggregate3(
            List.of(
                new Multicall3.Call(goods, false, TokenContract.transfer(executor, BigInteger.ONE)),
                new Multicall3.Call(
                    BRIDGE, false, call("introduce(uint256,address)", B.value(), goods))));
    assertLost(relay(token.order(user, Multicall3.ADDRESS, buy)), executor, "the order's executor");
  }

  @Test
  void aLegPaysNoMoreAccountsThanTheQueueChecks() {
    // For each number from its input down to 1, this token logs a transfer to that number << 128.
    var topic = Keccak256.hash(Bytes.of("Transfer(address,address,uint256)".getBytes(US_ASCII)));
    var code =
        "60015f525f355b8060801b307f%s60205fa3600190038060065700".formatted(topic.bytes().toHex());
    var payroll = token.deployCode(B, code);
    LongFunction<UnsignedXt> paying =
        accounts -> onB(UnsignedCall.of(owner.address(), payroll, AbiWord.of(accounts).bytes()));

    assertThat(network.prepare(paying.apply(128)).wouldCommit()).isTrue();
    assertThat(prepare(paying.apply(129)).summary()).contains("at most 128 accounts");
  }

  @Test
  void anXtThatHasRacedItsTokensFirstTransferAbortsInsteadOfExpiring() {
    var asset = new TokenPair(network, owner, 1);
    var xts = new ArrayList<XtRequest>();
    for (var user : List.of(network.newUser(), network.newUser())) {
      var node = console.rollup(A);
      var to = Optional.of(asset.on(A));
      owner.transact(node, to, TokenContract.transfer(user.address(), BigInteger.ONE), 100_000);
      user.transact(node, to, TokenContract.approve(BRIDGE, BigInteger.ONE), 100_000);
      xts.add(firstTransfer(user, asset.on(A)));
    }

    network.waitFor(console.submit(xts.getFirst()), INCLUDED);
    var second = network.waitFor(console.submit(xts.getLast()), StatusName.ABORTED);

    assertThat(requireNonNull(second.reason()).cause())
        .isEqualTo(VoteRefusal.Cause.MESSAGE_MISSING);
  }

  @Test
  void duringAShortfallAWrapperGoesHomeOnlyWithAMinimum() {
    // This proxy of the token takes an input of two words as a storage slot and its new value.
    var seizable =
        "36604014603457365f5f375f5f365f73%s5af43d5f5f3e6030573d5ffd5b3d5ff35b6020355f355500"
            .formatted(token.on(B).bytes().toHex());
    var asset = token.deployCode(B, seizable);
    var ten = BigInteger.TEN;
    setBalance(asset, owner.address(), 10);
    owner.transact(
        console.rollup(B), Optional.of(asset), TokenContract.approve(BRIDGE, ten), 100_000);
    var deposit = BridgeContract.send(A, asset, ten, owner.address());
    var calls = UnsignedXt.of(B, UnsignedCall.of(owner.address(), BRIDGE, deposit));
    network.waitFor(
        console.submit(TestDevnet.signerOf(owner).sign(calls, network.prepare(calls))), INCLUDED);
    var wrapper = console.rollup(A).read(BRIDGE, BridgeContract.wrapperOf(B, asset));
    var send = BridgeContract.send(B, wrapper, ten, owner.address());
    var home = UnsignedXt.of(A, UnsignedCall.of(owner.address(), BRIDGE, send));
    assertThat(network.prepare(home).wouldCommit()).isTrue();

    setBalance(asset, BRIDGE, 8);

    var share = "holds 8 of the 10";
    assertThat(prepare(home).summary()).contains(share);
    assertThat(prepare(route(wrapper, List.of())).summary()).contains(share);
    var nonce = console.rollup(A).nextNonce(owner.address());
    var sponsored = owner.sign(A, nonce, Optional.of(BRIDGE), send, 600_000);
    assertThatThrownBy(() -> new NodeClient(console.walletRpcUrl(A)).send(sponsored))
        .cause()
        .hasMessageContaining(share);
    var skipped =
        network.waitFor(network.submitUnprepared(owner, BRIDGE, send), StatusName.ABORTED);
    assertThat(requireNonNull(skipped.reason()).summary()).contains(share);

    // This contract sells one wei for nothing, so the route has proceeds to compare.
    var shop = token.deployCode(B, "5f5f5f5f6001335af100");
    var _ =
        console
            .rollup(B)
            .transact(
                owner.signingKey(),
                console.rollup(B).nextNonce(owner.address()),
                Optional.of(shop),
                Wei.of(10),
                Bytes.EMPTY);
    var buy = BridgeContract.Call.withAll(shop, asset, Bytes.EMPTY);
    assertThat(network.prepare(route(wrapper, List.of(buy))).reason()).isNull();
  }

  private void setBalance(Address asset, Address account, long balance) {
    var slot = Keccak256.hash(AbiWord.of(account).bytes().concat(Hash32.ZERO.bytes()));
    var input = slot.bytes().concat(AbiWord.of(balance).bytes());
    owner.transact(console.rollup(B), Optional.of(asset), input, 100_000);
  }

  /** Takes ten wrappers home to B, makes the calls there, and brings B's ether back. */
  private UnsignedXt route(Address wrapper, List<BridgeContract.Call> calls) {
    var request =
        new BridgeContract.Request(
            B, wrapper, BigInteger.TEN, calls, B, Address.ZERO, BigInteger.ZERO, owner.address());
    return UnsignedXt.of(
        A, UnsignedCall.of(owner.address(), BRIDGE, BridgeContract.sendAndCall(request)));
  }

  private XtRequest firstTransfer(DevKey user, Address asset) {
    var send = BridgeContract.send(B, asset, BigInteger.ONE, user.address());
    var calls = UnsignedXt.of(A, UnsignedCall.of(user.address(), BRIDGE, send));
    return TestDevnet.signerOf(user).sign(calls, network.prepare(calls));
  }

  /** A token refuses this receiver when it arrives, and the queue refuses a plain transfer. */
  private void assertNoTokenPays(Address receiver, String why) {
    assertThat(prepare(token.transfer(receiver, 1)).revertData())
        .isEqualTo(call("ReceiverCannotSpend(address)", receiver));

    var transfer = TokenContract.transfer(receiver, BigInteger.ONE);
    var payment = UnsignedCall.of(owner.address(), ChainSetup.ON_ROLLUPS.token(), transfer);
    assertLost(prepare(onB(payment)), receiver, why);
  }

  /** Returns an xT that makes this call on B, and nothing on A. */
  private UnsignedXt onB(UnsignedCall call) {
    var nothing = UnsignedCall.of(owner.address(), ROUTER, CallRouterContract.serve(List.of()));
    return new UnsignedXt(
        List.of(
            new UnsignedXt.UnsignedLeg(A, List.of(nothing)),
            new UnsignedXt.UnsignedLeg(B, List.of(call))),
        null,
        null);
  }

  private XtReason prepare(UnsignedXt xt) {
    var prepared = network.prepare(xt);
    assertThat(prepared.wouldCommit()).isFalse();
    return requireNonNull(prepared.reason());
  }

  private XtReason relay(SignedOrder order) {
    return requireNonNull(
        ProblemAssertions.assertRefused(() -> console.relayer().relay(order), 422, "would-fail")
            .reason());
  }

  private static void assertLost(XtReason reason, Address receiver, String why) {
    assertThat(reason.summary()).contains(receiver.toString(), why);
    assertThat(reason.revertData()).isEqualTo(call("ReceiverCannotSpend(address)", receiver));
  }
}
