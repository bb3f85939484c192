package network.superblock.acceptance.upgrade;

import static network.superblock.acceptance.Handbook.ROOT;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import network.superblock.acceptance.Reputations;
import network.superblock.acceptance.TestDevnet;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.cli.SuperblockCli;
import network.superblock.devnet.network.RollupClient;
import network.superblock.embedded.opstack.OpPrograms;
import network.superblock.protocol.XtId;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.json.JsonMapper;

/** This build opens what the last release stored. See tests/README.md, "The upgrade tests". */
@WholeNetwork
@Tag(WholeNetwork.UNTIMED)
class UpgradeIT {

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @Test
  @Timeout(1800)
  void thisBuildContinuesAReleasedNetwork() throws Exception {
    Assumptions.assumeTrue(
        OpPrograms.ofThisProcess().areInstalled(), "see CONTRIBUTING.md for the OP Stack");
    var release = Release.checkout();
    var data = folder.resolve("network");
    var failpoints = Files.createDirectory(folder.resolve("failpoints"));
    FileSystemUtils.copyRecursively(Path.of("src/test/upgrade"), folder);
    System.out.println("The upgrade runs in " + folder);

    try (var network = new ReleasedDevnet(release, data, failpoints, folder.resolve("old.log"))) {
      runScript("store.mjs", release, network.awaitUrl());
    }

    run(
        new ProcessBuilder("bash", "-ec", "[ -d node_modules ] || npm ci; npm run build")
            .directory(ROOT.resolve("sdk/typescript").toFile()));
    try (var network = TestDevnet.start(data, RollupClient.OP_STACK, RollupClient.ANVIL)) {
      Files.writeString(
          data.resolve("env"), "export SUPERBLOCK_L1=" + network.devnet().endpoints().l1());
      runScript("reopen.mjs", ROOT, network.console().url());

      var result = JsonMapper.shared().readTree(folder.resolve("reopened.json"));
      var firstOfHolder = XtId.fromHex(result.required("firstOfHolder").stringValue());
      assertThat(Reputations.hasCovered(network, firstOfHolder))
          .as("the reputation that the holder earned before the upgrade covers its next xT")
          .isTrue();
      assertAuditIsClean(network);
    }
  }

  /** Runs one of the users' scripts on the SDK of a checkout. */
  private void runScript(String script, Path checkout, URI network) throws Exception {
    var install =
        """
        rm -rf node_modules
        mkdir -p node_modules/@superblock
        ln -s "$SUPERBLOCK/sdk/typescript" node_modules/@superblock/sdk
        ln -s "$SUPERBLOCK/sdk/typescript/node_modules/viem" node_modules/viem
        source network/env
        SUPERBLOCK_URL=$1 exec node "$0"
        """;
    var command = new ProcessBuilder("bash", "-ec", install, script, network.toString());
    command.environment().put("SUPERBLOCK", checkout.toString());
    run(command.directory(folder.toFile()));
  }

  private void run(ProcessBuilder command) throws Exception {
    var log = folder.resolve("script.log");
    var process = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      var exit = process.waitFor();
      System.out.print(Files.readString(log));
      assertThat(exit).as("%s", Files.readString(log)).isZero();
    } finally {
      process.destroyForcibly();
    }
  }

  private static void assertAuditIsClean(TestDevnet network) {
    var printed = new StringWriter();
    var out = new PrintWriter(printed);
    SuperblockCli.commandLine()
        .setOut(out)
        .setErr(out)
        .execute(
            "audit",
            "--l1=" + network.devnet().endpoints().l1(),
            "--settlement=" + TestDevnet.ON_L1.settlement(),
            "--rollup=" + network.console().rpcUrl(A),
            "--rollup=" + network.console().rpcUrl(B));
    assertThat(printed.toString()).containsPattern("result clean  heads [1-9]");
  }
}
