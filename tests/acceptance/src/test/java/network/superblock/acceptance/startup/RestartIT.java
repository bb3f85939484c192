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
import network.superblock.api.xt.XtReport;
import network.superblock.contracts.node.NodeException;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import network.superblock.embedded.ForkedJvm;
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
