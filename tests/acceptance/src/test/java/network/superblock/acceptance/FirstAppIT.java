package network.superblock.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import network.superblock.acceptance.browser.Browser;
import network.superblock.acceptance.browser.FirstApp;
import network.superblock.acceptance.browser.FirstAppFailures;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the handbook's pages for app developers on the running network. */
@Timeout(900)
@WholeNetwork
@Tag(WholeNetwork.CONCURRENT)
class FirstAppIT {

  private static final String SDK_PAGE = "docs/apps/sending.md";
  static final String RECIPES = "docs/apps/recipes.md";
  static final String TOKENS = "docs/apps/tokens.md";
  static final String LIQUIDITY = "docs/apps/liquidity.md";

  private final TestDevnet network;

  FirstAppIT(TestDevnet network) {
    this.network = network;
  }

  @Test
  void aWalletWithoutEtherSwapsAndIsToldWhyABadSwapFails() throws Exception {
    try (var browser = Browser.start();
        var app = FirstApp.start(network, "anvil")) {
      app.assertSwapsAndRefusesIn(browser);
      new FirstAppFailures(app, browser).assertTheFirstPageRecovers();
    }
  }

  @Test
  @Tag("nightly")
  void theRecipesAndTheForgeTestsRunAndSoDoesTheSdksScriptThroughNginx(@TempDir Path folder)
      throws Exception {
    try (var app = FirstApp.start(network, "script")) {
      app.run(app.command("npm run check"));
      assertThat(app.run("cp \"$SUPERBLOCK\"/sdk/typescript/test/*.t.sol test; npm test"))
          .contains("RollupsTest", "ArbitrageTest", "AppraiserTest", " 0 skipped (");
      app.assertRuns(RECIPES);
      app.assertRuns(TOKENS);
      System.out.println(app.runScript(Files.readString(Path.of("src/test/wallets/bridge.mjs"))));
      app.assertRuns(LIQUIDITY);
      app.assertRunsTheScriptOf(SDK_PAGE);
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
}
