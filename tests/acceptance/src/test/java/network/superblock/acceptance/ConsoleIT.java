package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.acceptance.TestDevnet.superblockOf;
import static network.superblock.testkit.ProblemAssertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import network.superblock.acceptance.browser.Browser;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.XtReport;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.ReserveContract;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.devnet.setup.EtherReserve;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.XtBuilder;
import network.superblock.protocol.message.XtRequest;
import network.superblock.testkit.RawHttp;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;

/** What a reader of the console sees and does, in a real browser on the running network. */
@Timeout(300)
@WholeNetwork
class ConsoleIT {

  private static final Path PICTURES = Path.of("target", "console");
  private static final int MOST_TABS = 40;
  private static final Address MAILBOX = ChainSetup.ON_ROLLUPS.mailbox();
  private static final Address BRIDGE = BridgeContract.address(MAILBOX);
  private static final Address ROUTER = CallRouterContract.address(MAILBOX);
  private static final Address ETHER = Address.fromHex("00".repeat(20));
  private static final BigInteger AMOUNT = BigInteger.valueOf(250_000_000_000_000_000L);

  private final TestDevnet network;

  @AutoClose private final Browser browser = Browser.start();

  ConsoleIT(TestDevnet network) {
    this.network = network;
  }

  @Test
  void anXtThatIsSubmittedByKeyboardAloneIsSeenToReachL1() {
    open(1280, 900);
    press(Keys.TAB);
    assertThat(focusIsOn(".skip")).as("the first stop").isTrue();
    var xt = submit();
    var row = "[data-key=\"" + xt.xtId() + "\"]";
    assertThat(browser.text(row + " .xt-own")).isEqualTo("your pingpong");
    browser.awaitParts(row + " .xt-story", "sent a message “PING” from 77777 to", "on 88888");
    assertThat(browser.text(row + " .xt-time")).matches("committed in [\\d.]+ s");
    assertThat(browser.count(row + " .step[data-progress=done]")).isEqualTo(7);

    assertThat(browser.text("main > :first-child h2")).isEqualTo("Cross-rollup transactions");
    assertThat(visibleText()).doesNotContain("Peers", ", term ");
    var superblock = Long.toString(superblockOf(xt));
    browser.await().until(() -> showsAsFinal(superblock));
    assertThat(browser.count(".lane")).isEqualTo(2);
    browser.awaitParts(".lane", " s old, every 1 s");
    pictures();

    browser.follow(row + " .xt-id");
    browser.awaitText(".title .badge", "Final");
    assertThat(texts(".hop-title")).containsExactly("Message PING", "Message PONG");
    browser.follow("#overview a[href^='/superblock/']");
    browser.awaitParts("#superblock-xts", xt.xtId().toString());
    look("superblock");
    var hash = browser.text(".title p");
    search(requireNonNull(xt.blocks()).getFirst().number().toString());
    browser.awaitParts("#hits", "of rollup " + A, "of rollup " + B);
    look("search");
    search(hash);
    browser.awaitParts("#superblock-xts", xt.xtId().toString());
    var published = network.superblock(superblockOf(xt));
    search(Long.toString(published.slot().value()));
    browser.awaitParts("#hits", "Superblock #" + superblock + " of slot", xt.xtId().toString());
    browser.visit(console().resolve("/xts?slot=" + requireNonNull(xt.slot())));
    browser.awaitParts(".title", "in slot " + xt.slot());
    browser.awaitParts(".rows tr:has(a[href='/xt/" + xt.xtId() + "'])", "Final");
    search(requireNonNull(published.l1()).transaction().toString());
    browser.awaitParts("#superblock-xts", xt.xtId().toString());
    browser.follow(".sections a[href='/superblocks']");
    browser.awaitParts(".rows", "Final on L1");
    browser.follow(".sections a[href='/blocks']");
    browser.awaitParts(".rows", "Rollup " + A, "Rollup " + B);
    look("rollups");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void theExplorerFindsAnOrderAndExplainsAnAbort() {
    var owner = Accounts.user(5);
    var token = new TokenPair(network, owner, 100);
    var user = token.newUser(100);
    var transfer = token.transfer(user.address(), 80);
    // Each of the two fits the mint limit alone.
    var late = TestDevnet.signerOf(owner).sign(transfer, network.console().xts().prepare(transfer));
    var order = token.relay(token.order(user, 0, 80, 80));
    var report = network.reportWithBlocks(order);
    var aborted = network.console().submit(late);

    browser.resize(1280, 900);
    browser.visit(console().resolve("/xt/" + aborted));
    browser.awaitText(
        ".failure-words",
        "Transfers from rollup 77777 would mint 160 in total, but the token’s limit is 100.");
    assertThat(browser.text("#failed-call")).endsWith("calls serve on CallRouter");
    assertThat(browser.text("#legs")).contains("are hidden");
    assertThat(browser.text("#summary"))
        .isEqualTo("This xT did not commit, so it moved no tokens and cost no fee.");
    assertThat(texts(".step-name")).endsWith("Aborted").doesNotContain("Committed", "Final");
    look("aborted");

    search(user.address().toString());
    browser.awaitParts(".rows", "User of a relayer");
    look("address");
    browser.follow(".rows a[href='/xt/" + order + "']");
    browser.awaitParts("#legs", "calls execute on Orders", "calls serve on Orders");
    browser.awaitParts(".hop-title", "must receive at least 0.00000000000000008 T");
    assertThat(texts(".hop[data-way=right] .hop-title"))
        .satisfiesExactly(
            minimum -> assertThat(minimum).contains("must receive at least"),
            call -> assertThat(call).isEqualTo("Transfer of tokens"));
    assertThat(texts(".hop[data-way=left] .hop-title")).containsExactly("Transfer accepted");
    var name = shortly(user.address());
    browser.awaitParts(
        "#summary",
        "%s sent 0.00000000000000008 T from rollup 77777 to %s on rollup 88888."
            .formatted(name, name),
        "The fee was 0.000000000000000005 T.");
    look("order");
    browser.follow(".sections a[href='/xts']");
    browser.awaitParts(".rows tr:has(a[href='/xt/" + order + "'])", name);
    searchesLeadTo(report);
    explainsTheBridge(owner, token.on(B), user.address());
    explainsReserves(owner, user.address());

    open(1280, 900);
    var from = shortly(owner.address());
    browser.awaitParts(
        "#xts",
        name + " sent 0.00000000000000008 T from 77777 to itself on 88888.",
        from + " signed an xT for rollups 77777 and 88888.",
        from + " sent 0.25 ETH from 77777 to " + name + " on 88888, as ETH.77777.",
        "which reports paying 0.2498 ETH to " + name,
        "and 0.2497 ETH came back.");
    assertThat(number("performance.getEntries().filter(e => /rpc|v1.xts/.test(e.name)).length"))
        .as("reads that are not shared")
        .isZero();
    assertThat(new RawHttp(console()).send("GET", "/shared/xt-queue-service/rows").text())
        .contains(aborted.toString())
        .doesNotContain("rawTransactions");
    assertThat(
            number(
                "document.querySelectorAll('.chain-id')[1].offsetTop - (e => e.offsetTop + e.offsetHeight)(document.querySelector('.lane-state'))"))
        .as("pixels between the rollups' labels")
        .isGreaterThan(12);
    look("live");
    assertThat(browser.complaints()).isEmpty();
  }

  /** Sends ether that arrives as native ETH, and ether that two exchanges take there and back. */
  private void explainsReserves(DevKey owner, Address receiver) {
    var onB = new NodeClient(network.console().rpcUrl(B));
    var wrapper = onB.read(BRIDGE, BridgeContract.wrapperOf(A, ETHER));
    var reserve = EtherReserve.ADDRESS;
    visitCall(owner, ReserveContract.exchangeAll(reserve, wrapper, receiver));
    browser.awaitParts(
        "#summary",
        "paying 0.2498 ETH to " + shortly(receiver) + " on rollup 88888, as native ETH.",
        " ETH for gas.");
    look("ether");

    // The account pays itself, instead of a pool.
    var pool = onB.read(BRIDGE, BridgeContract.accountOf(A, owner.address()));
    var xt =
        visitCall(
            owner,
            ReserveContract.exchangeAll(reserve, wrapper, pool),
            BridgeContract.Call.withAll(pool, ETHER, Bytes.EMPTY),
            ReserveContract.exchangeAll(reserve, ETHER, pool));
    browser.awaitParts(
        "#summary",
        "to its account on rollup 88888. It arrived as ETH.77777.",
        "gave 0.2498 ETH for 0.25 ETH.77777.",
        "The account called the fallback function on " + shortly(pool),
        "gave 0.2497 ETH.77777 for 0.2498 ETH.",
        "0.2497 ETH came back to " + shortly(owner.address()) + " on rollup 77777, as native ETH.");
    look("route");
    search(pool.toString());
    browser.awaitParts(".rows tr:has(a[href='/xt/" + xt + "'])", "Called in an xT of");
  }

  private XtId visitCall(DevKey owner, BridgeContract.Call... calls) {
    var call =
        new BridgeContract.Request(
            B, ETHER, AMOUNT, List.of(calls), A, ETHER, BigInteger.ZERO, owner.address());
    return visit(prepared(owner, BridgeContract.sendAndCall(call)));
  }

  /**
   * Sends ether alone, with a call that spends none, and with one that the target does not have.
   */
  private void explainsTheBridge(DevKey owner, Address target, Address receiver) {
    var from = shortly(owner.address());
    visit(prepared(owner, BridgeContract.send(B, ETHER, AMOUNT, receiver)));
    browser.awaitParts(
        "#summary",
        from + " sent 0.25 ETH from rollup 77777 to " + shortly(receiver) + " on rollup 88888.",
        "On rollup 88888, ETH.77777 is a wrapped token, not native ETH. It was issued on rollup 77777.",
        " ETH for gas.");
    browser.awaitParts("#legs", "Value0.25 ETH", "amount0.25 ETH", "value0.25 ETH.77777");
    browser.follow(".leg:last-child a[href^='/tx/']");
    browser.awaitParts("#logs", "value0.25 ETH.77777");

    var transfer = TokenContract.transfer(receiver, BigInteger.ZERO);
    var called = visit(prepared(owner, bridgeCall(target, transfer, receiver)));
    browser.awaitParts(
        "#summary",
        shortly(target) + " on rollup 88888, and called transfer on it.",
        "0.25 ETH came back to " + shortly(receiver) + " on rollup 77777, as native ETH.",
        " ETH for gas.");
    assertThat(texts(".hop-title"))
        .containsExactly("Call of transfer, with tokens", "Return from transfer, with tokens");
    look("bridge");
    search(target.toString());
    browser.awaitParts(".rows tr:has(a[href='/xt/" + called + "'])", "Called in an xT of", from);
    look("contract");

    // The network prepares no xT that fails, so this one is built by hand.
    var deposit = bridgeCall(target, Bytes.fromHex("0xd0e30db0"), receiver);
    var serve = CallRouterContract.serve(List.of(A));
    visit(
        new XtBuilder(
                new NetworkId(network.devnet().facts().id()),
                MAILBOX,
                Instant.now().plusSeconds(600))
            .add(A, owner.signingKey(), transaction(owner, A, BRIDGE, AMOUNT, deposit))
            .add(B, owner.signingKey(), transaction(owner, B, ROUTER, BigInteger.ZERO, serve))
            .sign());
    browser.awaitText(
        ".failure-words",
        "The call to deposit on "
            + shortly(target)
            + " reverted on rollup 88888 without a reason.");
    look("bare");
  }

  private static Bytes bridgeCall(Address target, Bytes data, Address receiver) {
    return BridgeContract.sendAndCall(
        new BridgeContract.Request(
            B,
            ETHER,
            AMOUNT,
            List.of(BridgeContract.Call.withAll(target, ETHER, data)),
            A,
            ETHER,
            AMOUNT,
            receiver));
  }

  private XtRequest prepared(DevKey owner, Bytes data) {
    var call =
        new UnsignedXt.UnsignedCall(
            owner.address(), BRIDGE, AMOUNT.toString(), data, null, null, null);
    var xt = UnsignedXt.of(A, call);
    return TestDevnet.signerOf(owner).sign(xt, network.console().xts().prepare(xt));
  }

  private Transaction transaction(
      DevKey from, ChainId chain, Address to, BigInteger value, Bytes data) {
    var nonce = network.rollup(chain).nextNonce(from);
    var fee = Wei.of(20_000_000_000L);
    return new Transaction(
        Transaction.Type.DYNAMIC_FEE,
        nonce,
        800_000,
        fee,
        fee,
        Optional.of(to),
        new Wei(value),
        data,
        List.of());
  }

  private XtId visit(XtRequest request) {
    var xt = network.console().submit(request);
    browser.visit(console().resolve("/xt/" + xt));
    return xt;
  }

  private static String shortly(Address address) {
    return address.toString().substring(0, 8) + "…" + address.toString().substring(38);
  }

  /** Walks from a transaction's hash and a block's hash to their pages, and through the lists. */
  private void searchesLeadTo(XtReport report) {
    var xt = report.xtId().toString();
    search(requireNonNull(report.blocks()).get(1).hash().toString());
    browser.awaitParts("#block-xts", xt);
    browser.awaitParts("#transactions", "0x");
    look("block");
    // The block's first transaction is the coordinator's, and belongs to no xT.
    search(browser.text("#transactions a"));
    browser.awaitParts("#logs", "XtBegun");
    look("transaction");
    search(requireNonNull(report.results()).getFirst().transactions().getFirst().hash().toString());
    browser.awaitText(".title p", xt);
    browser.driver().navigate().refresh();
    browser.awaitText(".title p", xt);

    browser.follow(".sections a[href='/xts']");
    browser.awaitParts(".rows", "Aborted");
    look("xts");
    search("<img src=x>");
    browser.awaitParts("#main", "Enter an address");
    browser.visit(console().resolve("/blocks/" + A));
    browser.await().until(() -> reloadShows("a[rel=next]"));
    var last = Long.parseLong(browser.text(".rows tr:last-child td").replace(",", ""));
    browser.follow("a[rel=next]");
    browser.awaitText(".rows td", String.format(Locale.ENGLISH, "%,d", last - 1));
  }

  @Test
  void theOperatorsPageShowsTheLeaderThePeersAndEachVote() {
    open(1280, 900);
    browser.follow(".sections a[href='/network']");
    browser.awaitText("#connection-text", "all 9 services live");
    browser.await().until(() -> browser.count(".peers tbody tr") == 2);
    browser.awaitParts("#leader", ", term ");
    network.submit(network.sign(Demo.PINGPONG, Accounts.user(6)));

    browser.awaitParts("#log", "77777 votes for xT", "88888 votes for xT");
    browser
        .await()
        .untilAsserted(
            () -> assertThat(browser.text("#log")).containsPattern("slot \\d+ seals \\d+ xT"));
    assertThat(visibleText()).contains("Peers", ", term ").doesNotContain("Submit xT");
    look("network");
    assertThat(browser.complaints()).isEmpty();
  }

  private String visibleText() {
    return browser.driver().findElement(By.id("main")).getText();
  }

  @Test
  void aServiceThatGoesIsSaidSoAndComesBack() {
    open(1280, 900);
    browser.follow("#connection");
    browser.awaitText("#connection-text", "all 9 services live");
    network.devnet().stop("xt-queue-service");
    browser.awaitText("#connection-text", "xt-queue-service unreachable");
    browser.awaitText("#announcer", "xt-queue-service is unreachable");
    assertThat(browser.count("#service-xt-queue-service[data-status=lost]")).isEqualTo(1);
    assertThat(browser.text("#service-xt-queue-service .service-status")).startsWith("unreachable");
    assertThat(browser.count("[data-status=lost]")).as("it alone").isEqualTo(1);
    browser.screenshot(PICTURES.resolve("unreachable.png"));
    assertRefused(() -> network.console().xts().list(null, null), 503, "service-unreachable");
    assertThat(Refusals.of(() -> network.console().superblocks().list(null, null))).isEmpty();
    var slot = browser.text("#slot-number");
    browser.await().until(() -> !browser.text("#slot-number").equals(slot));

    network.devnet().restart("xt-queue-service");
    browser.awaitText("#connection-text", "all 9 services live");
    browser.awaitText("#announcer", "xt-queue-service is back");
    assertThat(browser.text("#log")).contains("xt-queue-service is unreachable", "is back");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void anOfflineBrowserBlamesNoServiceAndThenFindsAnotherNetwork() {
    open(1280, 900);
    browser.follow("#connection");
    browser.awaitText("#connection-text", "all 9 services live");

    setOffline(true);
    browser.awaitText("#connection-text", "connection lost");
    browser.awaitText("#slot-state-text", "Unknown");
    assertThat(texts(".service-status, .lane-state")).containsOnly("unknown");
    assertThat(browser.text("#troubles")).startsWith("The connection to the network is lost");
    setOffline(false);
    browser.awaitText("#connection-text", "all 9 services live");
    assertThat(browser.text("#log")).doesNotContain("unreachable");

    // After `devnet --clean`, the same address has a network of another name.
    setOffline(true);
    browser.awaitText("#connection-text", "connection lost");
    browser
        .driver()
        .executeScript(
            """
            const real = fetch;
            window.fetch = async (url, request) => url !== '/api/v1/network' ? real(url, request)
              : Response.json({ ...await (await real(url)).json(), name: 'another' });
            """);
    setOffline(false);
    browser.await().until(() -> Boolean.TRUE.equals(wasReloaded()));
    browser.awaitText("#connection-text", "all 9 services live");
  }

  private @Nullable Object wasReloaded() {
    return browser
        .driver()
        .executeScript("return performance.getEntriesByType('navigation')[0].type === 'reload'");
  }

  private void setOffline(boolean isOffline) {
    var conditions =
        Map.<String, Object>of(
            "offline", isOffline, "latency", 0, "downloadThroughput", -1, "uploadThroughput", -1);
    browser.driver().executeCdpCommand("Network.enable", Map.of());
    browser.driver().executeCdpCommand("Network.emulateNetworkConditions", conditions);
  }

  @Test
  @Tag("nightly")
  void thePageFollowsTheRelayerAndTheListOfRollups() {
    // The page's first list lacks a rollup, as if that joined later.
    browser.inject(
        """
        const real = fetch;
        window.fetch = async (url) => {
          window.fetch = real;
          const network = await (await real(url)).json();
          network.services = network.services.filter((each) => each.chainId !== 88888);
          return Response.json(network);
        };
        """);
    open(1280, 900);
    browser.awaitParts(".lane[data-key='88888']", "block #");

    browser.driver().executeCdpCommand("Network.enable", Map.of());
    browser
        .driver()
        .executeCdpCommand(
            "Network.setBlockedURLs", Map.of("urls", List.of("*/relayer-service/*")));
    browser.awaitText("#connection-text", "relayer-service unreachable");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void fitsAPhoneAndFollowsTheReadersColours() {
    open(375, 812);
    assertThat(number("document.documentElement.scrollWidth"))
        .as("nothing to scroll sideways")
        .isLessThanOrEqualTo(375);
    assertThat(background()).isEqualTo("rgba(246, 245, 242, 1)");
    browser.prefer("prefers-color-scheme", "dark");
    assertThat(background()).isEqualTo("rgba(16, 20, 27, 1)");
    browser.driver().findElement(By.cssSelector("#theme option[value=light]")).click();
    assertThat(background()).as("the switch goes first").isEqualTo("rgba(246, 245, 242, 1)");
    browser.screenshot(PICTURES.resolve("phone.png"));
  }

  @Test
  void movesNothingForWhoWantsNoMotion() {
    open(1280, 900);
    browser.prefer("prefers-reduced-motion", "reduce");
    var animated =
        number(
            "[...document.querySelectorAll('*')]"
                + ".filter(e => getComputedStyle(e).animationName !== 'none').length");
    assertThat(animated).isZero();
  }

  @Test
  void aBrowserWithoutServerSentEventsIsToldWhatToDo() {

    browser
        .driver()
        .executeCdpCommand(
            "Page.addScriptToEvaluateOnNewDocument", Map.of("source", "delete window.EventSource"));
    browser.visit(console());
    browser.await().until(() -> !browser.text("#banner").isEmpty());
    assertThat(browser.text("#banner")).contains("EventSource", "./superblock tail slot");
    assertThat(browser.text("#connection-text")).isEqualTo("not running");
  }

  @Test
  void onePageDescribesTheApisOfAllServices() {

    browser.visit(console().resolve("/swagger-ui.html"));
    browser.await().until(() -> browser.count(".opblock-tag") == 10);
    assertThat(browser.text(".opblock-tag")).startsWith("Apps: xTs");
    assertThat(browser.count("[data-path='/api/v1/xts']")).isPositive();
    assertThat(browser.complaints()).isEmpty();
  }

  private URI console() {
    return network.devnet().endpoints().console();
  }

  /** Opens the console, and waits until everything is live. */
  private void open(int width, int height) {

    browser.resize(width, height);
    browser.prefer("prefers-color-scheme", "light");
    browser.visit(console());
    browser.awaitText("#connection-text", "all 9 services live");
    browser.await().until(() -> browser.count("#demo:not([hidden]) option") > 0);
    browser.await().until(() -> browser.count(".state:not([data-state=none])") == 1);
  }

  /** Submits a demo, and returns the report once the page shows its end. */
  private XtReport submit() {
    for (var tabs = 0; tabs < MOST_TABS && !focusIsOn("#demo-send"); tabs++) {
      press(Keys.TAB);
    }
    assertThat(focusIsOn("#demo-send")).as("the Tab key reaches the button").isTrue();
    press(Keys.ENTER);

    var own = ".xt:has(.xt-own:not(:empty))";
    browser
        .await()
        .until(() -> browser.count(own + ":is([data-status=finalized], [data-failed])") == 1);
    var id = browser.driver().findElement(By.cssSelector(own)).getDomAttribute("data-key");
    return network.finalized(XtId.fromHex(requireNonNull(id)));
  }

  private void search(String words) {
    var box = browser.driver().findElement(By.id("search-text"));
    box.clear();
    box.sendKeys(words, Keys.ENTER);
  }

  private boolean reloadShows(String selector) {
    browser.driver().navigate().refresh();
    browser.await().until(() -> browser.count("#main[aria-busy]") == 0);
    return browser.count(selector) > 0;
  }

  private List<String> texts(String selector) {
    var script = "return [...document.querySelectorAll(arguments[0])].map(e => e.textContent)";
    var found = (List<?>) requireNonNull(browser.driver().executeScript(script, selector));
    return found.stream().map(String::valueOf).toList();
  }

  /** Takes pictures of the whole page on a phone and a desktop. It must fit both. */
  private void look(String name) {
    for (var width : List.of(390, 1280)) {
      browser.resize(width, 600);
      assertThat(number("document.documentElement.scrollWidth"))
          .as(name)
          .isLessThanOrEqualTo(width);
      browser.resize(width, (int) number("document.documentElement.scrollHeight"));
      browser.screenshot(PICTURES.resolve(name + "-" + width + ".png"));
    }
  }

  private void press(Keys key) {
    new Actions(browser.driver()).sendKeys(key).perform();
  }

  private boolean focusIsOn(String selector) {
    return browser.count(selector + ":focus") == 1;
  }

  private boolean showsAsFinal(String superblock) {
    return browser
        .driver()
        .findElements(By.cssSelector(".superblock[data-status=finalized] .sb-number"))
        .stream()
        .anyMatch(number -> ("#" + superblock).equals(number.getDomProperty("textContent")));
  }

  private long number(String expression) {
    return (long) requireNonNull(browser.driver().executeScript("return " + expression));
  }

  private String background() {
    return browser.driver().findElement(By.tagName("body")).getCssValue("background-color");
  }

  private void pictures() {
    browser.screenshot(PICTURES.resolve("light.png"));
    browser.prefer("prefers-color-scheme", "dark");
    browser.screenshot(PICTURES.resolve("dark.png"));
  }
}
