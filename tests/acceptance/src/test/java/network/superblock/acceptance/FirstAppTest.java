package network.superblock.acceptance;

import static network.superblock.acceptance.Handbook.ROOT;
import static network.superblock.acceptance.Handbook.blocks;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import network.superblock.acceptance.browser.Browser;
import network.superblock.acceptance.browser.FirstApp;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the handbook's pages for app developers on the running network. */
@Timeout(900)
@WholeNetwork
class FirstAppTest {

  private static final String SDK_PAGE = "docs/apps/sdk.md";

  private final TestDevnet network;

  FirstAppTest(TestDevnet network) {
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
  void theAppHasTheRightTypesAndTheSdksScriptSwapsWithAKeyAlsoThroughNginx(@TempDir Path folder)
      throws Exception {
    try (var app = FirstApp.start(network, "script")) {
      app.run(FirstApp.command("npm run check"));
      assertThat(app.runScript(blocks(SDK_PAGE, "js").getFirst()))
          .containsSubsequence(blocks(SDK_PAGE, "text").getFirst().lines().toList());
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
  void theBridgeCarriesOrdinaryTokensToUniswapAndBack() throws Exception {
    var script =
        Files.readString(Path.of("src/test/wallets/bridge.mjs"))
            .replace("// THE HANDBOOK'S SWAP", blocks("docs/apps/bridge.md", "js").getFirst());
    try (var app = FirstApp.start(network, "bridge")) {
      System.out.println(app.runScript(script));
    }
  }

  @Test
  void thePageQuotesTheAppsFiles() throws Exception {
    var files =
        Map.of(
            "contracts/Swap.sol", blocks(FirstApp.PAGE, "solidity").getFirst(),
            "contracts/Pool.sol", blocks(FirstApp.PAGE, "solidity").getLast(),
            "deploy.mjs", blocks(FirstApp.PAGE, "js").getFirst(),
            "web/main.tsx", blocks(FirstApp.PAGE, "ts").getFirst());
    for (var quote : files.entrySet()) {
      assertThat(Files.readString(ROOT.resolve("examples/swap").resolve(quote.getKey())))
          .containsIgnoringWhitespaces(quote.getValue());
    }
  }
}
