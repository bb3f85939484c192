package network.superblock.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/** Runs the scripts of tests/install on the jars that this build has made. */
@Tag("nightly")
@Timeout(3600)
@EnabledIfEnvironmentVariable(
    named = "TEST_REGISTRY",
    matches = ".+",
    disabledReason = "it needs Docker, a cluster and a registry; see tests/README.md")
class InstallScriptsIT {

  @Test
  void theHandbookInstallsANetworkInACluster() throws Exception {
    run("tests/install/cluster.sh", System.getenv("TEST_REGISTRY"));
  }

  @Test
  void theComposeFileRunsANetwork() throws Exception {
    run("tests/install/compose.sh");
  }

  private static void run(String... command) throws IOException, InterruptedException {
    var builder =
        new ProcessBuilder(command).directory(new File("../..")).redirectErrorStream(true);
    builder.environment().put("SKIP_MAVEN", "1");
    var script = builder.start();
    var output = new String(script.getInputStream().readAllBytes(), UTF_8);
    assertThat(script.waitFor()).as(output).isZero();
  }
}
