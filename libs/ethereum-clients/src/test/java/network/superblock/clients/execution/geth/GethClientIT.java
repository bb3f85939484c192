package network.superblock.clients.execution.geth;

import static java.util.Objects.requireNonNull;
import static network.superblock.clients.execution.TestClient.ALICE;
import static network.superblock.clients.execution.TestClient.BOB;
import static network.superblock.clients.execution.TestClient.CAROL;
import static network.superblock.clients.execution.TestClient.CHAIN;
import static network.superblock.clients.execution.TestClient.DAVE;
import static network.superblock.clients.execution.TestClient.ERIN;
import static network.superblock.clients.execution.TestClient.FEE_RECIPIENT;
import static network.superblock.clients.execution.TestClient.GENESIS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.clients.execution.ExecutionClientContract;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.PayloadStatus;
import network.superblock.clients.execution.PayloadStatus.Invalid;
import network.superblock.clients.execution.PayloadStatus.Valid;
import network.superblock.clients.execution.PoolTransaction;
import network.superblock.clients.execution.TestClient;
import network.superblock.clients.execution.WrongClientException;
import network.superblock.clients.jsonrpc.TestNodes;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.embedded.ethereum.GethOptions;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.rlp.RlpItem;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.rlp.RlpString;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.jsonrpc.CallGuard;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.service.lifecycle.UnavailableException;
import okhttp3.Interceptor;
import okhttp3.MediaType;
import okhttp3.RequestBody;
import okhttp3.Response;
import okio.Buffer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.Hash;
import org.web3j.crypto.Sign;

@Tag("acceptance")
class GethClientIT extends ExecutionClientContract {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final InstantSource CLOCK = InstantSource.system();

  /** The genesis names address zero for deposits. This code logs its input as a DepositEvent. */
  private static final Map<Address, GethOptions.Account> DEPOSIT_CONTRACT =
      Map.of(
          Address.of(new byte[20]),
          new GethOptions.Account(
              BigInteger.ZERO,
              1,
              Bytes.fromHex(
                  "365f5f377f649bbc62d0e31342afea4e5cd82d4049e7e1ee912fc0889aa790803be39038c5365fa1"),
              new TreeMap<>()));

  private final List<Geth> started = new ArrayList<>();

  @Override
  protected TestClient start() {
    assumeTrue(Geth.isInstalled(), "geth is missing: CONTRIBUTING.md says how to build it");
    var options = GethOptions.of(GENESIS).with(new TreeMap<>(DEPOSIT_CONTRACT));
    // Tests clear the mempool. Otherwise geth would resubmit those transactions ten seconds after
    // its start and then once a minute, in the middle of another test.
    var geth = Geth.start(options.overriding("--txpool.nolocals"));
    started.add(geth);
    var client = new GethClient(engine(geth, token(geth)), rpc(geth), CHAIN);
    return new TestClient(client, geth.node(), geth::close);
  }

  @Test
  void anExecutedBlockIsReadOnlyOnceGethHasWrittenIt() {
    var write = new DeferredWrite();
    var slow = clientWith(write);
    var payload = build(List.of(node.call(ALICE, BOB.address(), Bytes.EMPTY)));
    assertThat(slow.execute(payload)).isEqualTo(new PayloadStatus.Valid());

    write.isPending = true;
    assertThat(slow.receipts(payload)).hasSize(1);
    write.isPending = true;
    assertThat(slow.prove(payload, ALICE.address(), List.of()).account()).isNotEmpty();
    write.isPending = true;
    assertThat(slow.footprints(payload, Set.of())).hasSize(1);
  }

  @Test
  void theSpendersOfATopAreReadOnlyOnceGethHasWrittenIt() {
    var write = new DeferredWrite();
    write.defersNextBlock = true;
    var prompt = client;
    client = clientWith(write);
    try {
      assertLeavesOutInvalidatedTransactions();
    } finally {
      client = prompt;
    }
  }

  private GethClient clientWith(DeferredWrite write) {
    return new GethClient(
        new JsonRpcClient(geth().engine(), TIMEOUT, 1 << 20, CallGuard.NONE, write, token(geth())),
        TestNodes.client(geth().node().rpc(), write, TIMEOUT),
        CHAIN);
  }

  /**
   * Lets geth know no block by its hash, until the next {@code newPayload} has awaited its write.
   */
  private static final class DeferredWrite implements Interceptor {
    boolean isPending;
    boolean defersNextBlock;

    @Override
    public Response intercept(Chain chain) throws IOException {
      var body = new Buffer();
      requireNonNull(chain.request().body()).writeTo(body);
      var call = body.readUtf8();
      var isNewPayload = call.contains("engine_newPayload");
      if (isNewPayload) {
        isPending = defersNextBlock;
        defersNextBlock = false;
      }
      var sent =
          isPending && !isNewPayload
              ? call.replaceAll("0x\\p{XDigit}{64}\"", "0x" + "1".repeat(64) + '"')
              : call;
      var json = RequestBody.create(sent, MediaType.get("application/json"));
      return chain.proceed(chain.request().newBuilder().post(json).build());
    }
  }

  /** The one behind {@link #client}: the contract starts more. */
  private Geth geth() {
    return started.getFirst();
  }

  private static EngineToken token(Geth geth) {
    return EngineToken.of(geth.jwtSecret(), CLOCK);
  }

  private static JsonRpcClient engine(Geth geth, EngineToken token) {
    return TestNodes.client(geth.engine(), token, Duration.ofSeconds(30));
  }

  private static JsonRpcClient rpc(Geth geth) {
    return TestNodes.client(geth.node().rpc());
  }

  /** Anyone may ask the consensus layer for something, and the block's RLP does not hold it. */
  @Test
  void aBlockGoesTogetherWithItsRequests() {
    // A withdrawal request (EIP-7002): a validator's key, an amount, and the fee of 1 wei.
    var contract = Address.fromHex("00000961ef480eb55e80d19ad83579a64c007002");
    var asking =
        TestClient.sign(
            ALICE,
            node.nonce(ALICE),
            Optional.of(contract),
            Bytes.fromHex("ab".repeat(48) + "00".repeat(8)),
            1,
            300_000);

    var payload = build(List.of(asking));

    assertThat(payload.requests()).hasSize(1);
    assertThat(client.execute(new Payload(payload.block(), List.of()))).isInstanceOf(Invalid.class);
    assertThat(client.execute(payload)).isEqualTo(new Valid());
  }

  /** The queues give a block 16 withdrawals and 2 consolidations, so later blocks have some too. */
  @Test
  void readsBlocksBackWithTheirRequestsAndGoesBackWithoutThem() {
    try (var own = start()) {
      var asking = new ArrayList<Bytes>();
      for (var i = 0; i < 24; i++) {
        var mark = "%02x".formatted(i + 1);
        ask(asking, "0000bbddc7ce488642fb579f8b00f3a590007251", mark.repeat(96), 1_000_000);
        ask(asking, "00000961ef480eb55e80d19ad83579a64c007002", mark.repeat(56), 1_000_000);
        ask(asking, "00".repeat(20), deposit(mark), 0);
      }
      var blocks = new ArrayList<Payload>();
      for (var i = 0; i < 13; i++) {
        var head = own.client().head();
        var next =
            BlockAttributes.after(head.ref(), head.timestamp().plusSeconds(1), FEE_RECIPIENT);
        blocks.add(built(own.client().build(next, i == 0 ? asking : List.of())));
        assertThat(own.client().adopt(blocks.getLast())).isEqualTo(new Valid());
      }

      assertThat(blocks)
          .extracting(block -> block.requests().size())
          .containsExactly(3, 2, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 0);
      for (var block : blocks) {
        assertThat(own.client().payload(block.header().number())).contains(block);
      }
      var bare = new Payload(blocks.getFirst().block(), List.of());
      assertThat(own.client().adopt(bare)).isEqualTo(new Valid());
      assertThat(own.client().head()).isEqualTo(bare.header());
    }
  }

  private static void ask(List<Bytes> all, String contract, String input, long fee) {
    var to = Optional.of(Address.fromHex(contract));
    all.add(TestClient.sign(ALICE, all.size(), to, Bytes.fromHex(input), fee, 300_000).raw());
  }

  /** Encodes the five fields of a DepositEvent. */
  private static String deposit(String mark) {
    var heads = new StringBuilder();
    var tails = new StringBuilder();
    for (var size : List.of(48, 32, 8, 96, 8)) {
      heads.append("%064x".formatted(160 + tails.length() / 2));
      tails.append("%064x".formatted(size));
      tails.append(mark.repeat(size)).append("00".repeat(-size & 31));
    }
    return heads.append(tails).toString();
  }

  @Test
  void transactionsThatAreNotAdmittedKeepNobodyOut() {
    // There are more of them than geth takes into a block.
    var burners = Stream.of(BOB, DAVE).flatMap(key -> burners(key).stream()).toList();
    var raw = burners.stream().map(SignedTransaction::raw).toList();
    var honest = node.pay(CAROL, ALICE.address());

    assertMinedDespite(burners, honest, List.of(), each -> !raw.contains(each.raw()));
  }

  /** These come through the public RPC, and a cheap leg with the same nonce keeps them free. */
  @Test
  void transactionsThatTheTopMakesInvalidKeepNobodyOut() {
    var top = List.of(node.pay(BOB, ALICE.address()).raw());

    assertMinedDespite(burners(BOB), node.pay(CAROL, ALICE.address()), top, _ -> true);
  }

  /** These cost nothing: one sender's wait behind a gap, and the other's fee cap is too low. */
  @Test
  void readsNoCalldataOfTransactionsThatNoBlockCanHold() {
    var rpc = new JsonRpcClient(geth().node().rpc(), TIMEOUT, 1 << 20, CallGuard.NONE);
    var frugal = new GethClient(engine(geth(), token(geth())), rpc, CHAIN);
    var top = node.pay(BOB, ALICE.address()).raw();
    var honest = node.pay(CAROL, ALICE.address()).raw();
    try {
      client.submit(node.pay(ERIN, ALICE.address()).raw());
      for (var i = 0; i < 10; i++) {
        client.submit(bulky(ERIN, node.nonce(ERIN) + 2 + i, 1_000_000_000));
        client.submit(bulky(DAVE, node.nonce(DAVE) + i, 1));
      }
      burners(BOB).forEach(each -> client.submit(each.raw()));
      client.submit(honest);
      await().atMost(TIMEOUT).until(() -> pending() == 16);
      assertThat(built(client.build(next(), List.of(), _ -> true)).block().transactions())
          .as("geth's own choice")
          .doesNotContain(honest);

      assertThat(built(frugal.build(next(), List.of(top), _ -> true)).block().transactions())
          .contains(top, honest);
      assertThat(frugal.mempoolNonces(ERIN.address())).hasSize(11);
    } finally {
      node.ask("debug_clearTxpool");
    }
  }

  /** Foundry's cast offers this tip on a chain whose blocks are empty. */
  @Test
  void minesATipOfOneWei() {
    var body =
        Transaction.call(
            node.nonce(CAROL),
            21_000,
            Wei.of(2_000_000_000),
            Wei.of(1),
            BOB.address(),
            Bytes.EMPTY);
    var cheap = SignedTransaction.sign(body, CAROL, CHAIN).raw();
    try {
      client.submit(cheap);
      await().atMost(TIMEOUT).until(() -> client.mempoolNonces(CAROL.address()).size() == 1);

      assertThat(built(client.build(next(), List.of(), _ -> true)).block().transactions())
          .contains(cheap);
    } finally {
      node.ask("debug_clearTxpool");
    }
  }

  @Test
  void saysWhichOptionLetsGethServeAHostName() {
    var byName =
        TestNodes.client(
            geth().node().rpc(),
            chain -> chain.proceed(chain.request().newBuilder().header("Host", "geth-1").build()),
            TIMEOUT);

    assertThatThrownBy(() -> byName.call("eth_chainId"))
        .hasMessageContainingAll("HTTP status 403: invalid host specified", "--http.vhosts");
  }

  private static Bytes bulky(SigningKey sender, long nonce, long feeCap) {
    var body =
        new Transaction(
            Transaction.Type.DYNAMIC_FEE,
            nonce,
            1_400_000,
            Wei.of(feeCap),
            Wei.of(feeCap),
            Optional.of(ALICE.address()),
            Wei.ZERO,
            Bytes.of(new byte[130_000]),
            List.of());
    return SignedTransaction.sign(body, sender, CHAIN).raw();
  }

  private void assertMinedDespite(
      List<SignedTransaction> burners,
      SignedTransaction honest,
      List<Bytes> top,
      Predicate<PoolTransaction> admitted) {
    try {
      burners.forEach(each -> client.submit(each.raw()));
      client.submit(honest.raw());
      await().atMost(TIMEOUT).until(() -> pending() == burners.size() + 1);
      assertThat(built(client.build(next(), List.of(), _ -> true)).block().transactions())
          .as("geth's own choice")
          .doesNotContain(honest.raw());

      assertThat(built(client.build(next(), top, admitted)).block().transactions())
          .hasSize(top.size() + 1)
          .endsWith(honest.raw());
    } finally {
      node.ask("debug_clearTxpool");
    }
  }

  private long pending() {
    return Long.decode(node.ask("txpool_status").path("pending").asString());
  }

  /** These transactions burn a block's gas together, and outbid all others. */
  private List<SignedTransaction> burners(SigningKey sender) {
    var nonce = node.nonce(sender);
    var tip = Wei.of(20_000_000_000L);
    return IntStream.range(0, 4)
        .mapToObj(i ->
            new Transaction(
                Transaction.Type.DYNAMIC_FEE,
                nonce + i,
                15_000_000,
                tip,
                tip,
                Optional.empty(),
                Wei.ZERO,
                Bytes.fromHex("fe"),
                List.of()))
        .map(body -> SignedTransaction.sign(body, sender, CHAIN))
        .toList();
  }

  @Test
  void keepsNoBlobTransactionThatComesInAnotherWay() {
    var hash = node.ask("eth_sendRawTransaction", blobTransaction().toString());

    assertThat(node.ask("eth_getTransactionByHash", hash.asString()).isNull()).isTrue();
  }

  /** A blob of zeroes has the point at infinity as its commitment and as each proof (EIP-7594). */
  private Bytes blobTransaction() {
    var infinity = Bytes.fromHex("c0" + "00".repeat(47));
    var digest = Bytes.of(Hash.sha256(infinity.toArray()));
    var fee = RlpString.of(20_000_000_000L);
    var fields =
        new ArrayList<RlpItem>(
            List.of(
                RlpString.of(CHAIN.value()),
                RlpString.of(node.nonce(ERIN)),
                fee,
                fee,
                RlpString.of(15_000_000),
                RlpString.of(ALICE.address()),
                RlpString.EMPTY,
                RlpString.EMPTY,
                RlpList.of(),
                fee,
                RlpList.of(RlpString.of(Bytes.of((byte) 1).concat(digest.slice(1, 32))))));
    var type = Bytes.of((byte) 3);
    var signed = Keccak256.hash(type.concat(RlpList.of(fields).encoded()));
    var signature =
        Sign.signMessage(
            signed.bytes().toArray(), Credentials.create(ERIN.exportHex()).getEcKeyPair(), false);
    fields.add(RlpString.of(signature.getV()[0] - 27));
    fields.add(RlpString.of(new BigInteger(1, signature.getR())));
    fields.add(RlpString.of(new BigInteger(1, signature.getS())));
    return type.concat(
        RlpList.of(
                RlpList.of(fields),
                RlpString.of(1),
                RlpList.of(RlpString.of(Bytes.of(new byte[1 << 17]))),
                RlpList.of(RlpString.of(infinity)),
                RlpList.of(Collections.nCopies(128, RlpString.of(infinity))))
            .encoded());
  }

  /** Geth takes 32 blocks back at once, and none before it was told a head since its start. */
  @Test
  void goesBackFarAndRightAfterARestart() {
    var old = adopt(List.of());
    var later = new ArrayList<Payload>();
    for (var i = 0; i < 40; i++) {
      later.add(adopt(List.of()));
    }

    assertThat(client.adopt(old)).isEqualTo(new Valid());
    assertThat(client.head()).isEqualTo(old.header());

    for (var payload : later.subList(0, 3)) {
      assertThat(client.adopt(payload)).isEqualTo(new Valid());
    }
    node.process().stop();
    node.process().start();
    assertThat(client.head()).isEqualTo(later.get(2).header());
    assertThat(client.adopt(later.getFirst())).isEqualTo(new Valid());
    assertThat(client.head()).isEqualTo(later.getFirst().header());
  }

  @Test
  void saysWhatToDoAboutAWrongSecret() {
    var other = new EngineToken(Hash32.fromHex("5e".repeat(32)), CLOCK);
    var stranger = new GethClient(engine(geth(), other), rpc(geth()), CHAIN);

    assertFault(stranger::head, "--authrpc.jwtsecret");
  }

  /** The token is good for a minute. */
  @Test
  void saysWhatToDoAboutAWrongClock() {
    InstantSource late = () -> CLOCK.instant().minus(Duration.ofMinutes(5));
    var slow = EngineToken.of(geth().jwtSecret(), late);

    assertFault(new GethClient(engine(geth(), slow), rpc(geth()), CHAIN)::head, "stale token");
  }

  @Test
  void saysWhatToDoAboutAnotherChain() {
    var other = new ChainId(88_888);
    var client = new GethClient(engine(geth(), token(geth())), rpc(geth()), other);

    assertFault(client::head, "runs chain 77777, not 88888");
  }

  /** The Engine API's own endpoint serves no building, as a geth without the option. */
  @Test
  void saysWhatToDoAboutAMissingMethod() {
    var engine = engine(geth(), token(geth()));
    var client = new GethClient(engine, engine, CHAIN);

    assertThat(client.head()).isEqualTo(this.client.head());
    assertFault(
        () -> client.build(next(), List.of()),
        "start geth 1.17.10 or newer with --http.api eth,debug,txpool,testing");
  }

  private static void assertFault(ThrowingCallable call, String message) {
    assertThatExceptionOfType(WrongClientException.class)
        .isThrownBy(call)
        .withMessageContaining(message);
  }

  @Test
  void saysThatTheClientIsAwayOrSlow() {
    var nobody = TestNodes.client(URI.create("http://127.0.0.1:1"));
    assertThatExceptionOfType(UnavailableException.class)
        .isThrownBy(new GethClient(nobody, nobody, CHAIN)::head)
        .withMessageContaining("check that it runs, and its address");

    node.process().pause();
    try {
      // Its threads stop one after the other, so it may still respond at first.
      await()
          .atMost(Duration.ofSeconds(30))
          .untilAsserted(() -> {
            var inHaste = TestNodes.client(geth().engine(), token(geth()), Duration.ofMillis(100));
            assertThatExceptionOfType(UnavailableException.class)
                .isThrownBy(new GethClient(inHaste, inHaste, CHAIN)::head)
                .withMessageContaining("look at its load and its log");
          });
    } finally {
      node.process().resume();
    }
  }

  /** An anvil has no Engine API at all. */
  @Test
  void saysThatAnAnvilIsNoGeth() {
    try (var anvil = EthereumNode.start(NodeOptions.l2(CHAIN.value()).from(GENESIS))) {
      var rpc = TestNodes.client(anvil.rpc());
      var client = new GethClient(rpc, rpc, CHAIN);
      var payload = build(List.of());

      assertFault(() -> client.execute(payload), "start geth");
    }
  }
}
