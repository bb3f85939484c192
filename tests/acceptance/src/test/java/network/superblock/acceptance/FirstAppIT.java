package network.superblock.acceptance;

import static network.superblock.acceptance.Handbook.ROOT;
import static network.superblock.acceptance.Handbook.blocks;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.superblock.acceptance.browser.Browser;
import network.superblock.acceptance.browser.FirstApp;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the handbook's pages for app developers on the running network. */
@Timeout(900)
@WholeNetwork
class FirstAppIT {

  private static final String SDK_PAGE = "docs/apps/sending.md";
  private static final String RECIPES = "docs/apps/recipes.md";
  private static final String TOKENS = "docs/apps/tokens.md";
  private static final String LIQUIDITY = "docs/apps/liquidity.md";

  private final TestDevnet network;

  FirstAppIT(TestDevnet network) {
    this.network = network;
  }

  @Test
  void aWalletWithoutEtherSwapsAndIsToldWhyABadSwapFails() throws Exception {
    try (var browser = Browser.start();
        var app = FirstApp.start(network, "anvil")) {
      app.assertSwapsAndRefusesIn(browser);
    }
  }

  @Test
  @Tag("nightly")
  void theRecipesAndTheForgeTestsRunAndSoDoesTheSdksScriptThroughNginx(@TempDir Path folder)
      throws Exception {
    try (var app = FirstApp.start(network, "script")) {
      app.run(FirstApp.command("npm run check"));
      assertThat(app.run("cp \"$SUPERBLOCK\"/sdk/typescript/test/*.t.sol test; npm test"))
          .contains("RollupsTest", "ArbitrageTest", "AppraiserTest");
      assertRuns(app, RECIPES);
      assertRuns(app, TOKENS);
      System.out.println(app.runScript(Files.readString(Path.of("src/test/wallets/bridge.mjs"))));
      assertRuns(app, LIQUIDITY);
      assertPrints(
          app.runScript(blocks(SDK_PAGE, "js").getFirst()), blocks(SDK_PAGE, "text").getFirst());
      try (var nginx = new Nginx(folder, network.console().url())) {
        // After 25 s the SDK would give up a buffered stream, and read the report instead.
        app.run(
            "sed -i.old 's|until:|timeout: 24_000, until:|' script.mjs; grep 24_000 script.mjs");
        assertThat(
                app.run(
                    "sed -i.old 's|%s|%s|' web/deployment.json; NODE_EXTRA_CA_CERTS=%s node script.mjs"
                        .formatted(network.console().url(), nginx.url(), nginx.certificate())))
            .contains("It ran on");
        assertThat(app.run("cat web/deployment.json")).contains(nginx.url());
      }
    }
  }

  @Test
  void thePagesQuoteTheAppsFiles() throws Exception {
    var sources = new StringBuilder();
    try (var files = Files.find(ROOT.resolve("examples/swap"), 2, (_, it) -> it.isRegularFile())) {
      for (var file : files.toList()) {
        sources.append(Files.readString(file));
      }
    }
    for (var page : List.of(FirstApp.PAGE, RECIPES, TOKENS, LIQUIDITY, "docs/apps/testing.md")) {
      assertThat(blocks(page, "(?:solidity|js|ts)"))
          .isNotEmpty()
          .allSatisfy(quote -> assertThat(sources).containsIgnoringWhitespaces(quote));
    }
  }

  /** Runs a page's commands, whose outputs are its last blocks of text. */
  private static void assertRuns(FirstApp app, String page) throws Exception {
    var commands = blocks(page, "sh");
    var texts = blocks(page, "text");
    var outputs = texts.listIterator(texts.size() - commands.size());
    for (var command : commands) {
      assertPrints(app.run(command), outputs.next());
    }
  }

  /** A page writes three dots for what differs from run to run. */
  private static void assertPrints(String printed, String shown) {
    assertThat(printed).containsSubsequence(shown.split("…", -1));
  }
}
