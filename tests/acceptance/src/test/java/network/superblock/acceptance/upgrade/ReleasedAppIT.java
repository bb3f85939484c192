package network.superblock.acceptance.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import network.superblock.acceptance.TestDevnet;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.acceptance.browser.Browser;
import network.superblock.acceptance.browser.FirstApp;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs the last release's first app and recipes on this build's devnet and SDK. A test may edit
 * their files only to follow an upgrade step in CHANGELOG.md.
 */
@Tag("nightly")
@Timeout(1500)
@WholeNetwork
class ReleasedAppIT {

  private final TestDevnet network;

  ReleasedAppIT(TestDevnet network) {
    this.network = network;
  }

  @Test
  void itsTypesForgeTestsAndRecipesHold() throws Exception {
    try (var app = FirstApp.startFrom(Release.checkout(), network, "released-script")) {
      app.run(app.command("npm run check"));
      assertThat(app.run("npm test")).contains("ArbitrageTest", "AppraiserTest", " 0 skipped (");
      app.assertRuns("docs/apps/recipes.md");
      app.assertRuns("docs/apps/tokens.md");
      app.assertRuns("docs/apps/liquidity.md");
      app.assertRunsTheScriptOf("docs/apps/sending.md");
    }
  }

  @Test
  void itsPageSwapsByAnOrder() throws Exception {
    try (var browser = Browser.start();
        var app = FirstApp.startFrom(Release.checkout(), network, "released")) {
      app.assertSwapsAndRefusesIn(browser);
    }
  }

  @Test
  void itsSecondPageSwapsByASponsoredTransaction() throws Exception {
    try (var browser = Browser.start();
        var app = FirstApp.startFrom(Release.checkout(), network, "released-sponsored")) {
      app.assertTheSponsoredPageSwapsIn(browser);
    }
  }
}
