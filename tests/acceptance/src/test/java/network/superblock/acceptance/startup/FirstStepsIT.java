package network.superblock.acceptance.startup;

import static network.superblock.acceptance.Handbook.ROOT;
import static network.superblock.acceptance.Handbook.blocks;
import static network.superblock.acceptance.TestDevnet.clientAt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.embedded.Port;
import network.superblock.testkit.RawHttp;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Types the commands of the README into a shell. */
@Timeout(1200)
@WholeNetwork
@Tag(WholeNetwork.UNTIMED)
class FirstStepsIT {

  private static final String TAIL_PAGE = "docs/operators/monitoring.md";

  @TempDir private Path directory;
  private final Port port = Port.findFree();

  @Test
  void theReadmeWorksAsWritten() throws Exception {
    var commands = new ArrayList<>(blocks("README.md", "sh"));
    var start = commands.removeFirst().strip();
    assertThat(start).startsWith(blocks("docs/apps/first-app.md", "sh").getFirst().strip());
    // .ci/run calls the first of these two, and tests/install/cluster.sh runs the second.
    assertThat(commands.removeFirst()).isEqualTo("./mvnw verify\n");
    assertThat(commands.removeLast()).contains("helm install");
    // This directory stands in for the clone, so that the test leaves the user's .devnet alone.
    for (var file : List.of("superblock", "libs")) {
      Files.createSymbolicLink(directory.resolve(file), ROOT.resolve(file));
    }
    var log = directory.resolve("devnet.txt");
    var options = " --free-ports --listen 127.0.0.1:%d --data .devnet".formatted(port.number());
    // The devnet must also start in a terminal that has loaded an earlier devnet's variables.
    var earlier = "export SUPERBLOCK_L1=http://127.0.0.1:1 SUPERBLOCK_KAFKA=127.0.0.1:1; ";
    var devnet = shell(directory, earlier + "exec " + start + options, log);
    try {
      await()
          .atMost(Duration.ofMinutes(8))
          .until(() -> !devnet.isAlive() || Files.readString(log).contains(" ended "));
      var printed = Files.readString(log);
      assertThat(printed)
          .containsSubsequence(
              "sending the xT",
              "QUEUED",
              "STARTED",
              "COMMITTED",
              "SETTLED",
              "PUBLISHED",
              "FINALIZED",
              "the xT ended FINALIZED")
          .contains(Files.readAllLines(directory.resolve(".devnet/env")))
          .doesNotContain(", term ", " on instance ", " votes for");
      assertLinksToTheExplorer(printed);
      assertThat(withEnv("./superblock doctor --wait 1m"))
          .contains(" passed")
          .doesNotContain("WARN");

      var cast = Path.of("src/test/wallets/node_modules/.bin").toAbsolutePath();
      assertThat(run(directory, "PATH=" + cast + ":$PATH\n" + String.join("", commands)))
          .containsSubsequence(
              "1 (success)",
              "1 (success)",
              "1 (success)",
              "1 (success)",
              "event:QUEUED",
              "event:FINALIZED",
              " commits\n",
              " commits\n",
              " commits\n");
      assertThat(withEnv("cd " + cast + "; ./cast chain-id --rpc-url $SUPERBLOCK_L1"))
          .contains("1337");
      var kcat = blocks(TAIL_PAGE, "sh").stream().filter(it -> it.contains("protoc")).findFirst();
      assertThat(withEnv(kcat.orElseThrow())).contains("sender_id:", "start_slot {", "l2_block {");
      assertThat(withEnv("./superblock demo relay --print | ./superblock xt submit"))
          .contains("xtId");
      withEnv("./superblock demo bridge-no-funds || true");
      assertThat(withEnv("./superblock xt list")).contains("ABORTED", "FINALIZED");
    } finally {
      devnet.destroy();
      assertThat(devnet.waitFor(3, TimeUnit.MINUTES)).isTrue();
    }
  }

  private String withEnv(String commands) throws Exception {
    return run(directory, "source .devnet/env\n" + commands);
  }

  @Test
  @Tag("nightly")
  void theReleasesArchiveGetsAFinalXtInAnEmptyHomeWithAJdkAlone() throws Exception {
    var home = Files.createDirectory(directory.resolve("home"));
    run(ROOT, "deploy/devnet-archive.sh '" + home + "'");
    var commands =
        """
        mkdir ../bin
        for tool in bash sh chown dirname grep id kill readlink setpriv sleep uname; do
          if type -P $tool; then ln -s "$(type -P $tool)" ../bin; fi
        done
        tar -xzf superblock-devnet-*.tar.gz
        timeout 480 env -i HOME="$PWD" PATH="$PWD/../bin" JAVA_HOME='%s' \\
          JAVA_TOOL_OPTIONS="-Duser.home=$PWD" superblock-devnet-*/superblock \\
          devnet --submit pingpong --exit-after-submit --free-ports --listen 127.0.0.1:%d
        """
            .formatted(System.getProperty("java.home"), port.number());

    assertThat(run(home, commands)).contains("the xT ended FINALIZED");
  }

  @Test
  void helpAndCompletionKnowAllCommandsAndLeaveNoFile() throws Exception {
    var empty = Files.createDirectory(directory.resolve("empty"));
    for (var words : List.of("", "--help", "generate-completion")) {
      assertThat(run(empty, "'" + ROOT + "/superblock' " + words))
          .contains("devnet", "demo", "doctor", "tail");
    }
    assertThat(run(empty, "'" + ROOT + "/superblock' --help"))
        .containsSubsequence(
            "app developers:", "  devnet ", "rollup teams:", "  audit ", "operators:")
        .containsPattern("Other commands:\n +generate-completion.*\n +help .*\n\n");
    assertThat(empty).isEmptyDirectory();
  }

  @Test
  void aRelativeDataFolderLiesInTheCallersFolder() throws Exception {
    // The devnet refuses to clean a folder that holds other files, and names it.
    var notes = Files.createDirectory(directory.resolve("my notes"));
    Files.createFile(notes.resolve("diary.txt"));
    var start =
        "timeout 120 '%s/superblock' devnet --clean --free-ports --listen 127.0.0.1:%d "
            .formatted(ROOT, port.number());
    for (var data : List.of("--data 'my notes'", "'--data=my notes'")) {
      assertThat(run(directory, start + data + " || true"))
          .contains(notes.toRealPath() + " is not a devnet's folder");
    }
  }

  @Test
  void beforeTheFirstBuildHelpNamesTheBuildCommandAndBuildsNothing() throws Exception {
    run(ROOT, "cp -R superblock .mvn '" + directory + "'");
    for (var words : List.of("--help", "devnet --help", "generate-completion || true")) {
      assertThat(run(directory, "./superblock " + words))
          .contains("not built yet", "./mvnw package")
          .hasLineCount(1);
    }
  }

  private void assertLinksToTheExplorer(String printed) {
    var xt = clientAt(port.http()).xts().list(null, null).items().getFirst().xtId();
    var link = port.http().resolve("/xt/" + xt);
    assertThat(printed).contains("watch it at " + link + "\n");
    var page = new RawHttp(link).get("");
    assertThat(page.status()).isEqualTo(200);
    assertThat(page.header("Content-Type").orElseThrow()).startsWith("text/html");
    assertThat(page.text()).contains("<title>Superblock explorer</title>");
  }

  private String run(Path folder, String commands) throws Exception {
    var log = directory.resolve("output.txt");
    var code = shell(folder, commands, log).waitFor();
    assertThat(code).as("%s printed %s", commands, Files.readString(log)).isZero();
    return Files.readString(log);
  }

  private Process shell(Path folder, String commands, Path log) throws IOException {
    var builder =
        new ProcessBuilder("bash", "-eo", "pipefail", "-c", commands).directory(folder.toFile());
    builder.environment().put("SUPERBLOCK_URL", port.http().toString());
    return builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }
}
