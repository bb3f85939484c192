package network.superblock.acceptance.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.embedded.Port;
import network.superblock.embedded.ProcessWatchdog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the devnet image's command as a process, then its health check and {@code helm test}. */
@Timeout(600)
@WholeNetwork
@Tag(WholeNetwork.UNTIMED)
class DevnetImageIT {

  @TempDir private Path directory = Path.of("");
  private final int port = Port.findFree().number();

  @Test
  @Tag("nightly")
  void theImageBecomesHealthyAndPassesTheChartsTest() throws Exception {
    var log = directory.resolve("devnet.log").toFile();
    var builder = new ProcessBuilder(command());
    var devnet = builder.redirectErrorStream(true).redirectOutput(log).start();
    try (var _ = ProcessWatchdog.on(devnet.toHandle(), "TERM")) {
      var health = instruction("HEALTHCHECK");
      await()
          .atMost(Duration.ofMinutes(5))
          .pollInterval(Duration.ofSeconds(1))
          .until(() ->
              !devnet.isAlive()
                  || run(health, Map.of("SERVER_PORT", "" + port)).endsWith("exit 0"));
      assertThat(devnet.isAlive()).as(Files.readString(log.toPath())).isTrue();

      assertThat(helmTest())
          .containsSubsequence("watch it at " + url() + "/xt/0x", "COMMITTED", "ended FINALIZED")
          .endsWith("exit 0");
      await("the output of --verbose")
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() -> assertThat(log).content().contains(", term ", " votes for"));
    } finally {
      devnet.destroy();
      devnet.waitFor();
    }
    assertThat(helmTest()).endsWith("exit 3");
  }

  private static List<String> entryPoint() throws Exception {
    var command = new ArrayList<>(instruction("ENTRYPOINT"));
    assertThat(command).startsWith("java").endsWith("-jar", "devnet.jar");
    command.set(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.set(command.size() - 1, "../../tools/devnet/target/devnet.jar");
    return command;
  }

  /** Returns the image's command, with this machine's paths, free ports and all output. */
  private List<String> command() throws Exception {
    var command = entryPoint();
    for (var word : instruction("CMD")) {
      command.add(
          word.replace(":8080", ":" + port).replace("/var/lib/superblock", directory.toString()));
    }
    command.addAll(List.of("--free-ports", "--verbose"));
    return command;
  }

  /** Runs the image with the arguments of the chart's test pod. */
  private String helmTest() throws Exception {
    assertThat(Path.of("../../helm/superblock/templates/test.yaml"))
        .content()
        .contains("args: [demo, pingpong, --url, ");
    var command = entryPoint();
    command.addAll(List.of("demo", "pingpong", "--url", url()));
    return run(command, Map.of());
  }

  private String url() {
    return "http://127.0.0.1:" + port;
  }

  private static String run(List<String> command, Map<String, String> variables) throws Exception {
    var builder = new ProcessBuilder(command).directory(Path.of("../../deploy/images").toFile());
    builder.environment().putAll(variables);
    var process = builder.redirectErrorStream(true).start();
    return process.inputReader().readAllAsString() + "exit " + process.waitFor();
  }

  private static List<String> instruction(String name) throws Exception {
    var file =
        Files.readString(Path.of("../../deploy/images/devnet.Dockerfile")).replace("\\\n", "");
    var found = Pattern.compile("(?m)^" + name + " .*?(\\[.*)").matcher(file).results().findFirst();
    return JsonMapper.shared()
        .readTree(found.orElseThrow().group(1))
        .valueStream()
        .map(JsonNode::asString)
        .toList();
  }
}
