package network.superblock.acceptance.startup;

import static network.superblock.acceptance.TestDevnet.superblockOf;
import static network.superblock.protocol.queue.StatusName.FINALIZED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import network.superblock.acceptance.Await;
import network.superblock.acceptance.TestDevnet;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.acceptance.browser.Browser;
import network.superblock.api.xt.XtReport;
import network.superblock.contracts.node.NodeException;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.network.NetworkFile;
import network.superblock.devnet.setup.Accounts;
import network.superblock.embedded.ForkedJvm;
import network.superblock.embedded.Port;
import network.superblock.protocol.XtId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@WholeNetwork
@Tag(WholeNetwork.UNTIMED)
@Tag("nightly")
class RestartIT {

  private static final DevKey USER = Accounts.user(0);

  @TempDir private Path data;

  @Test
  @Timeout(value = 600, unit = TimeUnit.SECONDS)
  void goesOnAfterTheKillOfANodeAndAfterARestart() throws IOException {
    XtReport first;
    XtReport second;
    try (var network = TestDevnet.start(data)) {
      first = network.finalizePingPong(USER);
      killNodeOfA();
      awaitBlocksOfA(network);
      second = network.finalizePingPong(USER);
      assertThat(superblockOf(second)).isGreaterThan(superblockOf(first));
    }
    try (var network = TestDevnet.start(data)) {
      assertThat(network.report(first.xtId()).status()).isEqualTo(FINALIZED);
      assertThat(network.report(second.xtId()).status()).isEqualTo(FINALIZED);
      assertThat(superblockOf(network.finalizePingPong(USER))).isGreaterThan(superblockOf(second));
    }
  }

  @Test
  @Timeout(600)
  void goesOnAfterTheWholeDevnetWasKilled() throws IOException {
    XtId before;
    try (var jvm = ForkedJvm.start(RestartIT.class, data.toString())) {
      before = XtId.fromHex(jvm.awaitReady());
    }
    try (var network = TestDevnet.start(data)) {
      assertThat(network.report(before).status()).isEqualTo(FINALIZED);
      network.finalizePingPong(USER);
    }
  }

  @Test
  @Timeout(600)
  void anOpenTabShowsOnlyTheNewNetworkAfterAClean() {
    var port = Port.findFree();
    try (var browser = Browser.start()) {
      String oldXt;
      try (var network = TestDevnet.startOn(port, data)) {
        browser.visit(network.console().url());
        oldXt = "[data-key='%s']".formatted(network.finalizePingPong(USER).xtId());
        browser.awaitParts(oldXt, "PING");
      }
      browser.awaitText("#connection-text", "connection lost");
      browser.awaitText("#slot-state-text", "Unknown");
      var oldName = browser.text("#network");

      new NetworkFile(data).deleteNetwork();
      try (var network = TestDevnet.startOn(port, data)) {
        browser.awaitText("#network", network.console().network().name());
        browser.awaitText("#connection-text", "all 9 services live");
        assertThat(browser.text("#network")).isNotEqualTo(oldName);
        assertThat(browser.count(oldXt)).isZero();
      }
    }
  }

  /** Runs the devnet that the test kills. */
  public static void main(String[] arguments) {
    ForkedJvm.reportReady(
        TestDevnet.start(Path.of(arguments[0])).finalizePingPong(USER).xtId().toString());
    ForkedJvm.awaitKill();
  }

  private void killNodeOfA() throws IOException {
    var pid = Files.readString(data.resolve("rollup-" + TestDevnet.A + "/anvil.pid")).strip();
    assertThat(ProcessHandle.of(Long.parseLong(pid)).orElseThrow().destroyForcibly()).isTrue();
  }

  /** Waits until the client has the block with the user's first xT again. */
  private static void awaitBlocksOfA(TestDevnet network) {
    Await.within(TestDevnet.LIMIT)
        .ignoreException(NodeException.Refused.class)
        .until(() -> network.demos().rollup(TestDevnet.A).nextNonce(USER.address()) > 0);
  }
}
