package network.superblock.acceptance.browser;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.Handbook.ROOT;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import network.superblock.acceptance.Await;
import network.superblock.acceptance.Handbook;
import network.superblock.acceptance.TestDevnet;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.Port;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.testkit.RawHttp;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Builds the handbook's first app with the commands of its page, and uses it as a new user whose
 * wallet is made of MetaMask's packages. All networks share one installation, which is slow.
 */
public final class FirstApp implements AutoCloseable {

  public static final String PAGE = "docs/apps/first-app.md";

  static final Path WALLETS = Path.of("src/test/wallets");

  private static final Path OUTPUT = Path.of("target", "first-app").toAbsolutePath();
  private static final Duration COMMAND_LIMIT = Duration.ofMinutes(10);
  private static final String ORDER = "PermitWitnessTransferFrom";

  private static final Set<Path> INSTALLED = new HashSet<>();

  private final Path checkout;
  private final Path folder;
  private final TestDevnet network;
  private final String name;
  private final DevKey user = DevKey.named("wallet " + UUID.randomUUID());
  private final Port page = Port.findFree();
  private final Port wallet = Port.findFree();
  private final List<Process> processes = new ArrayList<>();

  private FirstApp(Path checkout, TestDevnet network, String name) {
    this.checkout = checkout;
    this.folder = OUTPUT.resolve(checkout.equals(ROOT) ? "app" : "released-app");
    this.network = network;
    this.name = name;
  }

  /**
   * Deploys the app anew.
   *
   * @param name begins the names of the pictures and logs in {@code target/first-app}
   */
  public static FirstApp start(TestDevnet network, String name) throws Exception {
    return startFrom(ROOT, network, name);
  }

  /** Deploys the app of any checkout, as that checkout's pages say, but with this build's SDK. */
  public static FirstApp startFrom(Path checkout, TestDevnet network, String name)
      throws Exception {
    var app = new FirstApp(checkout, network, name);
    if (!INSTALLED.contains(checkout)) {
      DataDirectory.delete(Files.createDirectories(app.folder));
      Files.createDirectories(app.folder);
      app.run(
          app.command("cp -R")
              .replace("$SUPERBLOCK/examples", checkout + "/examples")
              .replace("$SUPERBLOCK/sdk/typescript", app.copyOfTheSdk().toString()));
      INSTALLED.add(checkout);
    }
    assertThat(app.run(app.command("npm run deploy"))).contains(app.blocks(PAGE, "text").getLast());
    return app;
  }

  /** Copies the SDK's sources, because their installation would disturb tests that use the SDK. */
  private Path copyOfTheSdk() throws Exception {
    var copy = OUTPUT.resolve("checkout");
    run(
        """
        rm -rf '%1$s'; mkdir -p '%1$s/sdk/typescript'
        ln -s "$SUPERBLOCK"/{contracts,docs,libs} '%1$s'
        tar -c -C "$SUPERBLOCK/sdk/typescript" --exclude node_modules --exclude dist . | tar -x -C '%1$s/sdk/typescript'
        """
            .formatted(copy));
    return copy.resolve("sdk/typescript");
  }

  /** Returns the page's block of commands that begins with these words. */
  public String command(String start) throws IOException {
    return blocks(PAGE, "sh").stream().filter(it -> it.startsWith(start)).findFirst().orElseThrow();
  }

  private List<String> blocks(String page, String language) throws IOException {
    return Handbook.blocks(checkout.resolve(page).toString(), language);
  }

  /** Runs a page's commands, whose outputs are its last blocks of text. */
  public void assertRuns(String page) throws Exception {
    var commands = blocks(page, "sh");
    var texts = blocks(page, "text");
    var outputs = texts.listIterator(texts.size() - commands.size());
    for (var command : commands) {
      assertPrints(run(command), outputs.next());
    }
  }

  /** Runs a page's first script, whose output is its first block of text. */
  public void assertRunsTheScriptOf(String page) throws Exception {
    assertPrints(runScript(blocks(page, "js").getFirst()), blocks(page, "text").getFirst());
  }

  /** A page writes three dots for what differs from run to run. */
  private static void assertPrints(String printed, String shown) {
    assertThat(printed).containsSubsequence(shown.split("…", -1));
  }

  /** Runs commands in the app's folder, which must succeed, and returns what they printed. */
  public String run(String commands) throws Exception {
    var process = shell(commands, "command");
    try {
      var succeeded = process.waitFor(COMMAND_LIMIT) && process.exitValue() == 0;
      var printed = Files.readString(log("command"));
      assertThat(succeeded).as("%s printed %s", commands, printed).isTrue();
      return printed;
    } finally {
      end(process);
    }
  }

  public String runScript(String javaScript) throws Exception {
    Files.writeString(folder.resolve("script.mjs"), javaScript);
    return run("node script.mjs");
  }

  /** Swaps twice, and then asks for more than the pool pays. */
  public void assertSwapsAndRefusesIn(Browser browser) throws Exception {
    connect(browser, "npm start");
    browser.awaitText("#GOLD", "100");
    browser.awaitText("#ETH", "0");
    browser.awaitParts("#quote", "You get 0.0995 ETH now. The relayer's fee is");
    assertThat(signed()).isEmpty();

    swapTenGold(browser, "", "0.0995", "0.0995");
    assertThat(signed()).as("the first swap also allows Permit2").containsExactly("Permit", ORDER);

    swapTenGold(browser, "0.099", "0.0993", "0.1988");
    assertThat(signed()).containsExactly("Permit", ORDER, ORDER);
    pictures(browser, "swapped");
    var swapped = link(browser);
    var xt = XtId.fromHex(swapped.getPath().substring("/xt/".length()));
    assertThat(swapped).isEqualTo(console().resolve("/xt/" + xt));
    assertThat(network.report(xt).results())
        .asString()
        .contains(user.address().toString().substring(2));

    var before = balances();
    swap(browser, "1");
    browser.awaitText(
        ".failed p",
        "You would get only 0.0991 ETH, and you asked for at least 1. Nothing was swapped.");
    pictures(browser, "refused");
    var refused = link(browser);
    assertThat(refused.toString())
        .isEqualToIgnoringCase(console().resolve("/address/" + user.address()).toString());
    awaitTwoBlocks();
    assertThat(balances()).isEqualTo(before);
    assertThat(rollup(B).balance(user.address())).isEqualTo(Wei.ZERO);
    assertThat(signed()).as("the refusal came before a signature").hasSize(3);

    browser.visit(refused);
    browser.awaitParts(".rows", "User of a relayer");
    browser.visit(swapped);
    var who = user.address().toString().substring(0, 8);
    browser.awaitParts(
        "#summary",
        who,
        "sent 10 GOLD from rollup 77777 to its account",
        "gave 9.995 GOLD for 10 GOLD.77777.",
        "The account called multicall on",
        "0.0993",
        "ETH came back to " + who,
        "as native ETH.",
        "The fee was");
    pictures(browser, "explorer");
    browser.awaitParts("#legs", "calls execute on Orders", "calls serve on CallRouter");
    browser.visit(console().resolve("/address/" + deployment().get("uniswap").asString()));
    browser.awaitParts(".rows tr:has(a[href='/xt/%s'])".formatted(xt), "Called in an xT of", who);
    assertThat(browser.complaints()).isEmpty();
  }

  /** Buys GOLD with one sponsored transaction, and finds its xT by the transaction's hash. */
  public void assertTheSponsoredPageSwapsIn(Browser browser) throws Exception {
    assertThat(folder.resolve("sponsored/main.tsx")).content().doesNotContain("@superblock", "../");
    run(command("node sponsored/deploy.mjs"));
    run("npm run check -- --project sponsored");
    connect(browser, "npm run sponsored");
    browser.awaitText("#GOLD", "100");
    browser.awaitParts("#quote", "0.09995 ETH arrive on rollup 88888, and buy 9.95");

    browser.driver().findElement(By.id("swap")).click();
    browser.awaitParts("[role=status]", "Your transaction is in block");
    browser.awaitParts("#GOLD", "109.95");
    assertThat(shown(gold())).startsWith("109.95");
    assertThat(signed()).containsExactly("Transaction");
    assertThat(rollup(B).balance(user.address())).isEqualTo(Wei.ZERO);
    pictures(browser, "swapped");

    browser.visit(link(browser));
    var who = user.address().toString().substring(0, 8);
    browser.awaitParts("#summary", "sent 0.1 ETH", "GOLD came back to " + who, "A sponsor paid");
    browser.awaitParts("#overview", "Transaction of" + who, "Sponsored by");
    pictures(browser, "explorer");
    assertThat(browser.complaints()).isEmpty();
  }

  /** Serves a page with this command of the handbook, opens it, and connects the wallet. */
  private void connect(Browser browser, String serve) throws IOException {
    processes.add(shell(command(serve), "page"));
    processes.add(
        new ProcessBuilder("node", "metamask.js", "" + wallet.number(), user.privateKey())
            .directory(WALLETS.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log("wallet").toFile())
            .start());
    var longWait = Await.within(TestDevnet.LIMIT).ignoreExceptions();
    longWait.alias("the wallet starts").until(() -> signed().isEmpty());
    longWait.untilAsserted(() -> assertThat(log("page")).content().contains("" + page.http()));
    browser.inject(
        Files.readString(WALLETS.resolve("metamask-inpage.js"))
            .replace("WALLET_URL", wallet.http().toString()));
    browser.resize(1280, 800);
    browser.visit(page.http());
    browser.await().until(() -> browser.count("#connect") == 1);
    browser.driver().findElement(By.id("connect")).click();
  }

  URI pageUrl() {
    return page.http();
  }

  DevKey user() {
    return user;
  }

  static void swap(Browser browser, String minimum) {
    var button = browser.driver().findElement(By.cssSelector("form button"));
    browser.await().until(button::isEnabled);
    type(browser, "ETH", minimum);
    button.click();
  }

  /** Replaces a field's text with keystrokes, because React does not notice {@code clear}. */
  static void type(Browser browser, String name, String text) {
    var field = browser.driver().findElement(By.name(name));
    var old = requireNonNull(field.getDomProperty("value"));
    field.sendKeys(Keys.END + Keys.BACK_SPACE.toString().repeat(old.length()) + text);
  }

  /** Swaps, and checks the page's words against the user's native ETH and GOLD on A. */
  private void swapTenGold(Browser browser, String minimum, String bought, String ether) {
    var before = gold();
    swap(browser, minimum);
    browser.awaitParts(".done p", "You swapped 10 GOLD for %s ETH.".formatted(bought));
    browser.awaitText("#ETH", ether);
    assertThat(shown(rollup(A).balance(user.address()).amount())).isEqualTo(ether);
    browser.awaitText("#GOLD", shown(gold()));
    var fee = before.subtract(gold()).subtract(BigInteger.TEN.pow(19));
    assertThat(fee).as("the relayer's fee").isPositive();
    browser.awaitParts(".done p", "The relayer charged %s GOLD.".formatted(shown(fee)));
  }

  private static String shown(BigInteger amount) {
    return new BigDecimal(amount, 18)
        .setScale(4, RoundingMode.HALF_UP)
        .stripTrailingZeros()
        .toPlainString();
  }

  private static URI link(Browser browser) {
    var link = browser.driver().findElement(By.cssSelector("[role=status] a"));
    return URI.create(requireNonNull(link.getDomProperty("href")));
  }

  private void pictures(Browser browser, String moment) {
    for (var width : List.of(390, 1280)) {
      browser.resize(width, 800);
      browser.screenshot(OUTPUT.resolve("%s-%s-%d.png".formatted(name, moment, width)));
      assertThat(browser.driver().executeScript("return document.documentElement.scrollWidth"))
          .as("the page's width")
          .isEqualTo(browser.driver().executeScript("return document.documentElement.clientWidth"));
    }
  }

  /** Lists the types of the messages that the wallet has signed. */
  List<String> signed() {
    var response = new RawHttp(wallet.http()).get("/");
    assertThat(response.status()).as("%s", response).isEqualTo(200);
    return List.of(response.as(String[].class));
  }

  private JsonNode deployment() {
    return JsonMapper.shared().readTree(folder.resolve("web/deployment.json"));
  }

  private List<BigInteger> balances() {
    return List.of(gold(), rollup(A).balance(user.address()).amount());
  }

  BigInteger gold() {
    var token = Address.fromHex(deployment().get("gold").asString());
    return rollup(A).read(token, TokenContract.balanceOf(user.address()));
  }

  private void awaitTwoBlocks() {
    for (var chain : List.of(A, B)) {
      var rollup = rollup(chain);
      var goal = rollup.height() + 2;
      Await.within(TestDevnet.LIMIT).until(() -> rollup.height() >= goal);
    }
  }

  private NodeClient rollup(ChainId chain) {
    return new NodeClient(network.console().rpcUrl(chain));
  }

  private URI console() {
    return network.devnet().endpoints().console();
  }

  private Process shell(String commands, String log) throws IOException {
    var builder = new ProcessBuilder("bash", "-ec", commands).directory(folder.toFile());
    builder
        .environment()
        .putAll(
            Map.of(
                "SUPERBLOCK", ROOT.toString(),
                "SUPERBLOCK_URL", console().toString(),
                "WALLET", user.address().toString(),
                "PORT", "" + page.number()));
    return builder.redirectErrorStream(true).redirectOutput(log(log).toFile()).start();
  }

  private Path log(String of) {
    return OUTPUT.resolve(name + "-" + of + ".log");
  }

  private static void end(Process process) {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }

  @Override
  public void close() {
    processes.forEach(FirstApp::end);
  }
}
