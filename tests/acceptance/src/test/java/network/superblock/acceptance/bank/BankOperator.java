package network.superblock.acceptance.bank;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import network.superblock.acceptance.TestDevnet;
import network.superblock.cli.SuperblockCli;

/**
 * Runs the command line against the network. Each command must end with the given exit code, and
 * returns what it has printed.
 */
record BankOperator(BankNetwork network) {

  String doctor(int exit) {
    return run(exit, "doctor", "--verbose", "--url=" + network.console().url());
  }

  /** Call it only when no rollup owes an xT, because it does not wait. */
  String audit(int exit) {
    return run(
        exit,
        "audit",
        "--l1=" + network.devnet().endpoints().l1(),
        "--settlement=" + TestDevnet.ON_L1.settlement(),
        "--rollup=" + network.clientsOf(A).getFirst(),
        "--rollup=" + network.clientsOf(B).getFirst(),
        "--lag-timeout=10s");
  }

  private static String run(int exit, String... line) {
    var said = new StringWriter();
    var out = new PrintWriter(said);
    var code = SuperblockCli.commandLine().setOut(out).setErr(out).execute(line);
    assertThat(code)
        .as("%s said: %s", line[0], said.toString().replaceAll("(?m)^ok .*\\n", ""))
        .isEqualTo(exit);
    return said.toString();
  }
}
