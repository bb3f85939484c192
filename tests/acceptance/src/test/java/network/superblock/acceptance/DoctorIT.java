package network.superblock.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import network.superblock.cli.SuperblockCli;
import network.superblock.cli.command.Exit;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The doctor examines the running network through the console's address alone. */
@Timeout(300)
@WholeNetwork
class DoctorIT {

  private final TestDevnet network;

  @TempDir private Path directory = Path.of("");

  DoctorIT(TestDevnet network) {
    this.network = network;
  }

  @Test
  void findsAllGoodAndSendsANewXtEachTime() throws IOException {
    var key = "--send-xt=" + fileOf(Accounts.user(11));

    var first = doctor(Exit.OK, "--wait=100s", key, "--verbose");
    var second = doctor(Exit.OK, "--wait=100s", key, "--until=INCLUDED");

    assertThat(first)
        .contains(
            "ok   relayer-service is ready",
            "ok   the key of slot-service is registered",
            "ok   the key of sequencer-77777 is registered",
            "ok   rollup 88888 is registered, and takes part in this slot",
            "ok   the verifying client of rollup 77777 is waived",
            "ok   rollup 88888: follows its settlement on L1",
            "ok   the L1 publisher has ",
            "ok   the coordinator of rollup 88888 has ",
            "ok   the relayer's poorest key on rollup 77777 has ether for ",
            "ok   the queue takes xTs",
            "ok   no pair of rollups is suspended",
            "ok   no xT is BROKEN",
            "ok   rollup 77777: its last block is ",
            "ok   rollup 77777: the network has block ",
            "ok   sbcp.slot has lost nothing",
            "on the rollups [77777, 88888]")
        .doesNotContain("ok   kafka", "ok   L1");
    assertThat(second).containsPattern("ok   the test xT \\S+ is (INCLUDED|SETTLED)");
    assertThat(second)
        .containsPattern("ok   \\d+ of \\d+ checks passed")
        .doesNotContain("is ready");
    assertThat(xtOf(second)).isNotEqualTo(xtOf(first));
  }

  @Test
  void namesTheTestKeyIfItHasNoEther() throws IOException {
    var poor = DevKey.named("a key without ether");
    doctor(Exit.OK, "--wait=100s");

    // It says that it waits only if its first round of checks ends within this time.
    assertThat(doctor(Exit.NO, "--wait=10s", "--send-xt=" + fileOf(poor)))
        .contains("Waiting: the test xT cannot be sent", "BAD  the test xT cannot be sent")
        .contains(poor.address() + " has ether, but it has ether on none");
  }

  private Path fileOf(DevKey key) throws IOException {
    return Files.writeString(directory.resolve("test.key"), key.privateKey() + "\n");
  }

  private static String xtOf(String said) {
    var found = Pattern.compile("Submitted xT (0x\\p{XDigit}{64})").matcher(said).results();
    return found.findFirst().orElseThrow().group(1);
  }

  private String doctor(int exit, String... options) {
    var line = new ArrayList<>(List.of(options));
    line.addAll(0, List.of("doctor", "--url=" + network.devnet().endpoints().console()));
    var said = new StringWriter();
    var out = new PrintWriter(said);
    var code =
        SuperblockCli.commandLine().setOut(out).setErr(out).execute(line.toArray(String[]::new));
    assertThat(code).as(said.toString()).isEqualTo(exit);
    return said.toString();
  }
}
