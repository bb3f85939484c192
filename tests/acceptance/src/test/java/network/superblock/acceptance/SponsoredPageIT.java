package network.superblock.acceptance;

import network.superblock.acceptance.browser.Browser;
import network.superblock.acceptance.browser.FirstApp;
import network.superblock.acceptance.browser.FirstAppFailures;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Uses the first app's second page, which imports nothing of ours, in a real browser. */
@Tag("nightly")
@Timeout(900)
@WholeNetwork
class SponsoredPageIT {

  private final TestDevnet network;

  SponsoredPageIT(TestDevnet network) {
    this.network = network;
  }

  @Test
  void aWagmiPageReadsAcrossRollupsAndSwaps() throws Exception {
    try (var browser = Browser.start();
        var app = FirstApp.start(network, "sponsored")) {
      app.assertTheSponsoredPageSwapsIn(browser);
      new FirstAppFailures(app, browser).assertTheSponsoredPageRecovers();
    }
  }
}
