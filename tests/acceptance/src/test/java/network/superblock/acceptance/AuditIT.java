package network.superblock.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import network.superblock.cli.SuperblockCli;
import network.superblock.cli.command.Exit;
import network.superblock.devnet.setup.Accounts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A stranger audits the running network through L1 and the sequencers' public JSON-RPC. */
@Timeout(300)
@WholeNetwork
class AuditIT {

  private final TestDevnet network;

  AuditIT(TestDevnet network) {
    this.network = network;
  }

  @Test
  void anHonestNetworkIsClean() {
    network.finalizePingPong(Accounts.user(11));

    assertThat(audit(network, Exit.OK))
        .containsPattern("result clean  heads [1-9]")
        .doesNotContain("no-roots");
  }

  /** Runs the command, which must end with this exit code, and returns what it has printed. */
  static String audit(TestDevnet network, int exit, String... options) {
    var at = network.devnet().endpoints();
    var line = new ArrayList<>(List.of("audit", "--l1=" + at.l1()));
    line.add("--settlement=" + TestDevnet.ON_L1.settlement());
    at.sequencers().values().forEach(url -> line.add("--rollup=" + url));
    line.addAll(List.of(options));
    var said = new StringWriter();
    var out = new PrintWriter(said);
    var code =
        SuperblockCli.commandLine().setOut(out).setErr(out).execute(line.toArray(String[]::new));
    assertThat(code).as(said.toString()).isEqualTo(exit);
    return said.toString();
  }
}
