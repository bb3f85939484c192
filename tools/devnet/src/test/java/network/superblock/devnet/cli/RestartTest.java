package network.superblock.devnet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import network.superblock.embedded.ForkedJvm;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class RestartTest {

  @TempDir private Path data;

  @Test
  @Timeout(value = 600, unit = TimeUnit.SECONDS)
  void goesOnAfterTheKillOfANodeAndAfterARestart() throws IOException {
    JsonNode first;
    JsonNode second;
    try (var network = DemoNetwork.start(data)) {
      first = network.finalizePingPong();
      network.kill("rollup-77777/anvil.pid");
      network.awaitBlocks(new ChainId(77_777));
      second = network.finalizePingPong();
      assertThat(superblockOf(second)).isGreaterThan(superblockOf(first));
    }
    try (var network = DemoNetwork.start(data)) {
      assertThat(network.statusOf(xtOf(first))).isEqualTo("FINALIZED");
      assertThat(network.statusOf(xtOf(second))).isEqualTo("FINALIZED");
      assertThat(superblockOf(network.finalizePingPong())).isGreaterThan(superblockOf(second));
    }
  }

  @Test
  @Timeout(600)
  @EnabledIfSystemProperty(named = "rows", matches = "all")
  void goesOnAfterTheWholeDevnetWasKilled() throws IOException {
    XtId before;
    try (var jvm = ForkedJvm.start(RestartTest.class, data.toString())) {
      before = XtId.fromHex(jvm.awaitReady());
    }
    try (var network = DemoNetwork.start(data)) {
      assertThat(network.statusOf(before)).isEqualTo("FINALIZED");
      network.finalizePingPong();
    }
  }

  /** Runs the devnet that the test kills. */
  public static void main(String[] arguments) {
    ForkedJvm.reportReady(
        xtOf(DemoNetwork.start(Path.of(arguments[0])).finalizePingPong()).toString());
    ForkedJvm.awaitKill();
  }

  private static XtId xtOf(JsonNode report) {
    return XtId.fromHex(report.get("xtId").asString());
  }

  private static long superblockOf(JsonNode report) {
    return report.get("superblock").asLong();
  }
}
