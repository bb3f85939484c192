package network.superblock.acceptance.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.superblock.acceptance.Await;
import network.superblock.acceptance.TestDevnet;
import network.superblock.client.ApiException;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.Port;
import network.superblock.embedded.opstack.OpPrograms;

/** Runs a release's own {@code superblock devnet}. */
final class ReleasedDevnet implements AutoCloseable {
  private static final Duration TO_START_OR_STOP = Duration.ofMinutes(5);

  private final Port port = Port.findFree();
  private final Path failpoints;
  private final Path log;
  private final Process process;

  /**
   * Starts the network in {@code data}.
   *
   * @param clients each rollup's client, separated by commas
   * @param failpoints the folder in which the test arms the services' failpoints
   */
  ReleasedDevnet(Path checkout, Path data, String clients, Path failpoints, Path log)
      throws IOException {
    this.failpoints = failpoints;
    this.log = log;
    var command =
        new ProcessBuilder(
            checkout.resolve("superblock").toString(),
            "devnet",
            "--client=" + clients,
            "--slot=" + TestDevnet.SLOT.toSeconds(),
            "--free-ports",
            "--listen=" + port.address(),
            "--data=" + data);
    command
        .environment()
        .put(
            "JAVA_TOOL_OPTIONS",
            "-Dsuperblock.failpoints.test-only=true -Dsuperblock.failpoints.directory="
                + failpoints);
    command.environment().put("GETH", checkout.resolve("geth").toString());
    command.environment().put("OP_STACK", unpinnedOpStack(data.resolveSibling("op-stack")));
    this.process = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  /** Links to our OP Stack without its pins, or the release would build its own in their place. */
  private static String unpinnedOpStack(Path folder) throws IOException {
    var ours = OpPrograms.ofThisProcess().folder();
    Files.createDirectory(folder);
    for (var name : List.of("op-geth", "op-node", "op-batcher", "op-conductor", "contracts")) {
      Files.createSymbolicLink(folder.resolve(name), ours.resolve(name));
    }
    return folder.toString();
  }

  /** Waits until the network is up, and returns its URL. */
  URI awaitUrl() {
    var up = "Open " + port.http();
    Await.within(TO_START_OR_STOP)
        .until(() -> !process.isAlive() || Files.readString(log).contains(up));
    assertThat(log).content().contains(up);
    return port.http();
  }

  /** Stops the network as Ctrl-C does. */
  @Override
  public void close() {
    var family = process.descendants().toList();
    process.destroy();
    try {
      // A paused leader cannot stop. Once it has closed its port, it may finish its last step.
      Await.within(TO_START_OR_STOP).until(() -> !leaderResponds());
      DataDirectory.delete(failpoints);
      Await.within(TO_START_OR_STOP).until(() -> !process.isAlive());
    } finally {
      family.forEach(ProcessHandle::destroyForcibly);
    }
  }

  private boolean leaderResponds() {
    try {
      var _ = TestDevnet.clientAt(port.http()).slots().current();
      return true;
    } catch (ApiException _) {
      return false;
    }
  }
}
