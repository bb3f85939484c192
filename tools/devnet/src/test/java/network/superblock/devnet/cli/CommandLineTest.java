package network.superblock.devnet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import network.superblock.embedded.DataDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandLineTest {

  @TempDir private Path data;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int run(String... args) {
    return SuperblockCommand.commandLine()
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(err))
        .execute(args);
  }

  @ParameterizedTest
  @CsvSource({
    "--slot, 1s, 'whole seconds, two or more'",
    "--slot, 500ms, 'whole seconds, such as 6s'",
    "--slot, -6, 'whole seconds, such as 6s'",
    "--chains, 1, a devnet has 2 to 8 rollups",
    "--chains, 9, a devnet has 2 to 8 rollups",
    "--chains, many, a devnet has 2 to 8 rollups",
    "--client, op-reth, op-stack",
    "--submit, pong, no demo 'pong'",
    "--listen, 8080, 0.0.0.0:<port>",
    "--listen, 0.0.0.0:99999, 0.0.0.0:<port>",
    "--wrong, x, Unknown option"
  })
  void refusesAWrongOptionWithTheReason(String option, String value, String reason) {
    assertThat(run("devnet", "--data", data.toString(), option, value)).isEqualTo(2);
    assertThat(err.toString()).contains(reason);
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void refusesToSubmitWhereNoNetworkWasStarted() {
    assertThat(run("demo", "pingpong", "--url", "http://127.0.0.1:1")).isEqualTo(3);
    assertThat(err.toString()).contains("does not respond at http://127.0.0.1:1", "--url");
  }

  @Test
  void refusesToSubmitADemoThatIsNone() {
    assertThat(run("demo", "pong")).isEqualTo(2);
    assertThat(run("demo")).isEqualTo(2);
    assertThat(run("demo", "pingpong", "--user", "16")).isEqualTo(2);
    assertThat(err.toString()).contains("no demo 'pong'", "<demo>", "users 0 to 15");
  }

  @Test
  void refusesASecondDevnetInTheSameDirectory() throws IOException {
    try (var _ = DataDirectory.kept(data).lock("devnet")) {
      assertThat(run("devnet", "--clean", "--data", data.toString())).isEqualTo(1);
      assertThat(out.toString()).contains("another devnet is using " + data);
    }
  }

  @Test
  void refusesToCleanWhatIsNoNetwork() throws IOException {
    var letter = Files.writeString(data.resolve("letter.txt"), "to keep");
    assertThat(run("devnet", "--clean", "--data", data.toString())).isEqualTo(1);
    assertThat(out.toString()).contains("is not a devnet's folder: it holds letter.txt");
    assertThat(letter).exists();
  }
}
