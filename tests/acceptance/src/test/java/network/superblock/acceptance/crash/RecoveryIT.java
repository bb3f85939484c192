package network.superblock.acceptance.crash;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static org.assertj.core.api.Assertions.assertThat;

import network.superblock.acceptance.BlockCount;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.acceptance.browser.Browser;
import network.superblock.embedded.ServerProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Kills a service's process. The devnet restarts it, xTs commit again, and no block is late. */
@WholeNetwork
@Timeout(600)
class RecoveryIT {
  private final ProcessDevnet network;

  RecoveryIT(ProcessDevnet network) {
    this.network = network;
  }

  @Test
  @Tag("nightly")
  void theConsoleShowsAKilledServiceAndItsReturn() {
    var blocks = network.countBlocks(A, B);
    try (var browser = Browser.start()) {
      browser.visit(network.devnet().endpoints().console());
      browser.awaitText("#connection-text", "all 9 services live");

      killAndAwaitReturn("block-store-service");

      browser.awaitParts(
          "#log", "block-store-service is unreachable", "block-store-service is back");
      assertThat(browser.complaints()).isEmpty();
    }
    commitsAtomically();
    blocks.forEach(BlockCount::assertOnTime);
  }

  private void killAndAwaitReturn(String label) {
    new ServerProcess(network.process(label)).kill();
    network.awaitReady(label);
  }

  private void commitsAtomically() {
    var xt = network.commitAnXt();
    Audit.of(network).requireAtomic(xt);
  }
}
