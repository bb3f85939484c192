package network.superblock.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.superblock.acceptance.browser.Browser;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.XtReason;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.MinedTransaction;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.cli.SuperblockCommand;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.StatusName;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.openqa.selenium.By;
import tools.jackson.databind.json.JsonMapper;

/** A developer debugs a shop on another rollup. B runs on geth if that is installed. */
@Timeout(240)
@WholeNetwork
@Tag(WholeNetwork.UNTIMED)
class CallTraceIT {

  private static final DevKey DEVELOPER = Accounts.user(1);
  private static final Address ROUTER = CallRouterContract.address(ChainSetup.ON_ROLLUPS.mailbox());
  private static final Path CONTRACTS = Path.of("../../contracts").toAbsolutePath().normalize();

  private static TestDevnet network;
  private static Path out;

  private record Printed(int exitCode, String text) {}

  /** A buyer on one rollup, and a shop on the other. */
  private record App(ChainId home, ChainId remote, Address buyer, Address shop) {

    static App on(ChainId home) {
      var remote = home.equals(A) ? B : A;
      return new App(home, remote, deploy(home, "Buyer"), deploy(remote, "Shop"));
    }

    App withProxy() {
      transact(
          home,
          Optional.of(ROUTER),
          call("createProxy(uint256,address)", AbiWord.of(remote), AbiWord.of(shop)));
      return this;
    }

    Address proxy() {
      return node(home).read(ROUTER, CallRouterContract.proxyOf(remote, shop));
    }

    Bytes order(long count) {
      return call("order(address,uint256)", AbiWord.of(proxy()), AbiWord.of(count));
    }

    UnsignedXt unsigned(Bytes data) {
      return UnsignedXt.of(home, UnsignedXt.UnsignedCall.of(DEVELOPER.address(), buyer, data));
    }

    XtRequest signedOrder(long count) {
      var calls = unsigned(order(count));
      return TestDevnet.signerOf(DEVELOPER).sign(calls, network.console().xts().prepare(calls));
    }

    Printed trace(Bytes data) {
      return superblock(
          "trace", "--chain", home, "--from", DEVELOPER.address(), "--to", buyer, "--data", data);
    }
  }

  @BeforeAll
  @Timeout(300)
  static void start(@TempDir Path data, @TempDir Path project) throws Exception {
    out = project.resolve("out");
    var ofB = Geth.isInstalled() ? RollupClient.GETH : RollupClient.ANVIL;
    network =
        new TestDevnet(
            TestDevnet.options(data).client(RollupClient.ANVIL, ofB).debugging().artifacts(out));
    // Build after the start, as a developer does whose devnet keeps running.
    Files.copy(
        Path.of("src/test/shop/Shop.sol"),
        Files.createDirectory(project.resolve("src")).resolve("Shop.sol"));
    var forge =
        new ProcessBuilder(
                CONTRACTS + "/node_modules/.bin/forge",
                "build",
                "--root",
                project.toString(),
                "--offline",
                "--evm-version",
                "cancun",
                "--use",
                CONTRACTS + "/scripts/solc.cjs")
            .redirectErrorStream(true)
            .start();
    var log = new String(forge.getInputStream().readAllBytes(), UTF_8);
    assertThat(forge.waitFor()).as(log).isZero();
    Files.writeString(out.resolve("half-written.json"), "{\"abi\": [");
  }

  @AfterAll
  static void stop() {
    if (network != null) {
      network.close();
    }
  }

  static List<ChainId> rollups() {
    return List.of(A, B);
  }

  @ParameterizedTest
  @MethodSource("rollups")
  void aFailingCallIsNestedWhereItWasMadeAndDecoded(ChainId home) {
    var app = App.on(home).withProxy();

    assertThat(app.trace(app.order(7)))
        .isEqualTo(
            new Printed(
                1,
                """
                Traces, simulated on the latest blocks:
                  [gas] Buyer::order(shop: 0x, count: 7) [rollup %1$s]
                    ├─ [gas] Shop::buy(count: 7) [rollup %2$s]
                    │   ├─ [gas] Buyer::confirm(note: "paid") [rollup %1$s]
                    │   │   └─ ← [Return]
                    │   ├─ [gas] Stock::take(count: 7)
                    │   │   └─ ← [Revert] OutOfStock(wanted: 7, left: 5)
                    │   └─ ← [Revert] OutOfStock(wanted: 7, left: 5)
                    └─ ← [Waiting] no message came from rollup %2$s

                Stock.take failed on rollup %2$s: OutOfStock(wanted: 7, left: 5)
                """
                    .formatted(home, app.remote())));
    var refused = network.console().xts().prepare(app.unsigned(app.order(7)));
    assertThat(requireNonNull(refused.reason()).failedCall())
        .extracting("chainId", "contract", "function", "error")
        .containsExactly(app.remote(), "Stock", "take", "OutOfStock(wanted: 7, left: 5)");
  }

  @ParameterizedTest
  @MethodSource("rollups")
  void aForgottenProxyIsNamedWhetherOrNotSolidityMakesTheCall(ChainId home) {
    var app = App.on(home);

    for (var data : List.of(app.order(1), call("notify(address)", AbiWord.of(app.proxy())))) {
      assertThat(app.trace(data).text())
          .contains(
              "[NoCode]", "failed on rollup " + home + ": the address has no code", "createProxy");
      var reason = network.console().xts().prepare(app.unsigned(data)).reason();
      assertThat(requireNonNull(requireNonNull(reason).failedCall()).address())
          .isEqualTo(app.proxy());
    }
  }

  @Test
  void aCommittedXtShowsWhatItDidAndAnAbortedOneWhyItFailsInTheBrowser() {
    var app = App.on(A).withProxy();
    var committed = network.submit(app.signedOrder(3));
    network.waitFor(committed, StatusName.INCLUDED);
    var serve = CallRouterContract.serve(List.of(A));
    var aborted =
        network.submit(
            network
                .demos()
                .newXt()
                .add(A, DEVELOPER.signingKey(), unsigned(A, app.buyer(), app.order(3)))
                .add(B, DEVELOPER.signingKey(), unsigned(B, ROUTER, serve))
                .sign());
    network.waitFor(aborted, StatusName.ABORTED);
    // Nobody has asked for the xT's trace yet.
    Await.within(TestDevnet.LIMIT)
        .untilAsserted(() ->
            assertThat(requireNonNull(network.report(aborted).reason()).failedCall())
                .isNotNull()
                .extracting("contract", "function", "error")
                .containsExactly("Stock", "take", "OutOfStock(wanted: 3, left: 2)"));

    // The stock has two left, so only the real transactions can show this.
    assertThat(superblock("trace", committed))
        .isEqualTo(
            new Printed(
                0,
                """
                Traces:
                  [gas] Buyer::order(shop: 0x, count: 3) [rollup 77777]
                    ├─ [gas] Shop::buy(count: 3) [rollup 88888]
                    │   ├─ [gas] Buyer::confirm(note: "paid") [rollup 77777]
                    │   │   └─ ← [Return]
                    │   ├─ [gas] Stock::take(count: 3)
                    │   │   ├─ emit Taken(by: 0x, count: 3)
                    │   │   └─ ← [Return] remaining: 2
                    │   └─ ← [Return] remaining: 2
                    └─ ← [Return] 2

                No transaction failed.
                """));
    assertThat(superblock("trace", aborted).text())
        .startsWith("The xT is ABORTED. Rollup 88888 voted against it");
    try (var browser = Browser.start()) {
      browser.visit(network.console().url().resolve("/xt/" + aborted));
      browser.awaitText(
          ".failure-words", "Stock.take failed on rollup 88888: OutOfStock(wanted: 3, left: 2)");
      browser.awaitParts(
          "#trace [data-crosses] [data-crosses] [data-outcome=REVERTED]",
          "Stock.take(count: 3)",
          "Reverted OutOfStock(wanted: 3, left: 2)");
      browser.resize(1100, 1300);
      browser.screenshot(Path.of("target/screenshots/trace.png"));
      browser.visit(network.console().url().resolve("/xt/" + committed));
      browser.awaitParts("#trace", "emit Taken(", "Returned remaining: 2");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  void aRouteShowsItsOwnCallsAndFoldsTheBridgesBookkeeping() {
    var xt = network.submit(network.sign(Demo.BRIDGE, Accounts.user(2)));
    network.waitFor(xt, StatusName.INCLUDED);

    assertThat(callsIn(superblock("trace", xt).text()))
        .containsExactly(
            "GOLD::approve",
            "TokenBridge::sendAndCall",
            "TokenBridge::receiveCall",
            "Reserve::exchange");
    var full = superblock("trace", "--full", xt).text();
    assertThat(callsIn(full)).containsOnlyOnce("GOLD.77777::mint", "RemoteAccount::run");
    assertThat(full).contains("emit Exchanged(").doesNotContain("::0x", "0x::", "[delegatecall]");
    try (var browser = Browser.start()) {
      browser.visit(network.console().url().resolve("/xt/" + xt));
      browser.awaitParts("#trace", "Reserve.exchange(");
      assertThat(browser.text("#trace")).doesNotContain(".mint(");
      browser.driver().findElement(By.id("trace-full")).click();
      browser.awaitParts("#trace", "GOLD.77777.mint(");
    }
  }

  @Test
  @Tag("nightly")
  void anXtKeepsItsCallTreeAfterAnvilHasPrunedItsState() {
    var xt = network.submit(network.sign(Demo.BRIDGE, Accounts.user(4)));
    network.waitFor(xt, StatusName.INCLUDED);
    var fresh = superblock("trace", "--full", xt).text();
    var prunedAt = node(A).height() + 130;

    Await.within(Duration.ofSeconds(200)).until(() -> node(A).height() > prunedAt);

    var old = superblock("trace", "--full", xt).text();
    assertThat(old).isNotEqualTo(fresh).contains("No transaction failed.");
    assertThat(callsIn(old)).isNotEmpty().isEqualTo(callsIn(fresh));
    try (var browser = Browser.start()) {
      browser.visit(network.console().url().resolve("/xt/" + xt));
      browser.awaitParts("#trace", "TokenBridge.sendAndCall(", "Reserve.exchange(");
    }
  }

  @Test
  void aFoldedTraceKeepsTheCallThatFailed() {
    var xt = network.submit(network.sign(Demo.BRIDGE_NO_FUNDS, Accounts.user(3)));
    network.waitFor(xt, StatusName.ABORTED);

    var text = superblock("trace", xt).text();

    assertThat(callsIn(text)).containsSequence("TokenBridge::sendAndCall", "GOLD::transferFrom");
    assertThat(text).contains("GOLD.transferFrom failed on rollup 77777: ERC20InsufficientBalance");
  }

  private static List<String> callsIn(String trace) {
    return Pattern.compile("[\\w.]+::\\w+")
        .matcher(trace)
        .results()
        .map(MatchResult::group)
        .toList();
  }

  @Test
  void aFailureInARouteNamesTheRoutesCall() {
    var gold = ChainSetup.ON_ROLLUPS.token();
    var user = DEVELOPER.address();
    var approval = TokenContract.approve(user, BigInteger.ONE);
    var calls =
        Stream.of(approval, approval, TokenContract.transfer(user, BigInteger.ONE), approval)
            .map(data -> BridgeContract.Call.withAll(gold, Address.ZERO, data))
            .toList();
    var route =
        new BridgeContract.Request(
            B, Address.ZERO, BigInteger.ONE, calls, A, Address.ZERO, BigInteger.ZERO, user);
    var bridge = BridgeContract.address(ChainSetup.ON_ROLLUPS.mailbox());
    var call =
        new UnsignedXt.UnsignedCall(
            user, bridge, "1", BridgeContract.sendAndCall(route), null, null, null);

    var reason = requireNonNull(network.console().xts().prepare(UnsignedXt.of(A, call)).reason());

    assertThat(requireNonNull(reason.failedCall()).routeCall())
        .isEqualTo(new XtReason.RouteCall(3, "transfer"));
  }

  @Test
  void aDeepTraceIsTruncated() {
    var app = App.on(B);

    assertThat(app.trace(call("recurse(uint256)", AbiWord.of(150))).text())
        .contains("recurse(depth: 23)", "some calls are missing")
        .doesNotContain("recurse(depth: 22)");
  }

  @Test
  void theRollupsServeTheDebugMethods() {
    for (var chain : rollups()) {
      var mined = transact(chain, Optional.of(ROUTER), CallRouterContract.serve(List.of()));
      var options = Map.of("tracer", "callTracer");
      var call = Map.of("to", ROUTER.toString(), "data", "0x12345678");

      assertThat(
              node(chain)
                  .call("debug_traceTransaction", mined.hash().toString(), options)
                  .path("to")
                  .asString())
          .isEqualTo(ROUTER.toString());
      assertThat(
              node(chain).call("debug_traceCall", call, "latest", options).path("error").asString())
          .isEqualTo("execution reverted");
    }
  }

  @Test
  void theFaucetFundsAnAddressOnEachRollup() {
    var newcomer = DevKey.named("newcomer").address();

    assertThat(superblock("faucet", newcomer).exitCode()).isZero();
    for (var chain : rollups()) {
      assertThat(node(chain).balance(newcomer).amount()).isEqualTo(BigInteger.TEN.pow(19));
      assertThat(node(chain).read(ChainSetup.ON_ROLLUPS.token(), TokenContract.balanceOf(newcomer)))
          .isEqualTo(BigInteger.TEN.pow(20));
    }
  }

  /** Runs a command, and removes the gas figures and addresses from what it prints. */
  private static Printed superblock(Object... arguments) {
    var text = new StringWriter();
    var words = Stream.concat(Stream.of(arguments), Stream.of("--url", network.console().url()));
    var exitCode =
        SuperblockCommand.commandLine()
            .setOut(new PrintWriter(text))
            .setErr(new PrintWriter(text))
            .execute(words.map(Object::toString).toArray(String[]::new));
    return new Printed(
        exitCode,
        text.toString().replaceAll("\\[\\d+]", "[gas]").replaceAll("0x\\p{XDigit}{40}", "0x"));
  }

  private static Address deploy(ChainId chain, String contract) {
    var artifact = JsonMapper.shared().readTree(out.resolve("Shop.sol/" + contract + ".json"));
    var creation = Bytes.fromHex(artifact.at("/bytecode/object").asString());
    return transact(chain, Optional.empty(), creation).created().orElseThrow();
  }

  private static MinedTransaction transact(ChainId chain, Optional<Address> to, Bytes data) {
    return DEVELOPER.transact(node(chain), to, data, 2_000_000);
  }

  private static Transaction unsigned(ChainId chain, Address to, Bytes data) {
    return DevKey.unsigned(
        node(chain).nextNonce(DEVELOPER.address()), Optional.of(to), data, 1_000_000);
  }

  private static Bytes call(String signature, Hash32... arguments) {
    var selector = Keccak256.hash(Bytes.of(signature.getBytes(UTF_8))).bytes().slice(0, 4);
    return Stream.of(arguments).map(Hash32::bytes).reduce(selector, Bytes::concat);
  }

  private static NodeClient node(ChainId chain) {
    return new NodeClient(network.console().rpcUrl(chain));
  }
}
