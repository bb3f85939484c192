package network.superblock.acceptance.startup;

import static network.superblock.acceptance.Handbook.ROOT;
import static network.superblock.acceptance.Handbook.blocks;
import static network.superblock.acceptance.TestDevnet.clientAt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.contracts.node.NodeClient;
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

  @TempDir private Path directory;
  private final Port port = Port.findFree();

  @Test
  void theReadmeWorksAsWritten() throws Exception {
    var start = blocks("README.md", "sh").getFirst().strip();
    assertThat(start).startsWith(blocks("docs/apps/first-app.md", "sh").getFirst().strip());
    var log = directory.resolve("devnet.txt");
    var options =
        " --free-ports --listen 127.0.0.1:%d --data '%s/data'".formatted(port.number(), directory);
    var devnet = shell(ROOT, "exec " + start + options, log);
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
          .doesNotContain(", term ", " on instance ", " votes for");
      assertLinksToTheExplorer(printed);
      var inner = Pattern.compile("  L1 +(\\S+)\n  Kafka +(\\S+)\n").matcher(printed);
      assertThat(inner.find()).as(printed).isTrue();
      var l1 = inner.group(1);
      assertThat(new NodeClient(URI.create(l1)).chain().value()).isEqualTo(1337);
      assertThat(run(ROOT, "./superblock tail slot --limit 1 --kafka " + inner.group(2)))
          .isNotBlank();
      assertThat(
              Pattern.compile("http://[\\d.:]+")
                  .matcher(printed)
                  .results()
                  .map(found -> found.group()))
          .containsOnly(port.http().toString(), l1);

      assertThat(run(ROOT, "./superblock demo relay --print | ./superblock xt submit"))
          .contains("xtId");
      run(ROOT, "./superblock demo bridge-no-funds || true");
      assertThat(run(ROOT, "./superblock xt list")).contains("ABORTED", "FINALIZED");
    } finally {
      devnet.destroy();
      assertThat(devnet.waitFor(3, TimeUnit.MINUTES)).isTrue();
    }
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
    var builder = new ProcessBuilder("bash", "-ec", commands).directory(folder.toFile());
    builder.environment().put("SUPERBLOCK_URL", port.http().toString());
    return builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }
}
