package network.superblock.acceptance.upgrade;

import static network.superblock.acceptance.Handbook.ROOT;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import network.superblock.acceptance.Reputations;
import network.superblock.acceptance.SdkScripts;
import network.superblock.acceptance.TestDevnet;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.api.ApiJson;
import network.superblock.api.network.ReserveList;
import network.superblock.api.network.ReserveList.ReserveReport;
import network.superblock.api.network.ReserveList.ReserveStock;
import network.superblock.cli.SuperblockCli;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.EtherReserve;
import network.superblock.devnet.setup.Rollup;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.embedded.opstack.OpPrograms;
import network.superblock.protocol.XtId;
import network.superblock.testkit.RawHttp;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** This build opens what the releases stored. See tests/README.md, "The upgrade tests". */
@WholeNetwork
@Tag(WholeNetwork.UNTIMED)
class UpgradeIT {

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @Test
  @Timeout(1800)
  void thisBuildContinuesANetworkOfTheLastRelease() throws Exception {
    assertContinues(Release.checkout(), 2);
  }

  @Test
  @Tag("nightly")
  @Timeout(1800)
  void thisBuildContinuesANetworkOfFormat1AndAddsVersion2() throws Exception {
    assertContinues(Release.checkout(Release.FORMAT_1), 1);
  }

  /** Has a release store one of everything with its version of the contracts, and reopens that. */
  private void assertContinues(Path release, int version) throws Exception {
    Assumptions.assumeTrue(
        OpPrograms.ofThisProcess().areInstalled() && Geth.isInstalled(),
        "see CONTRIBUTING.md for geth and the OP Stack");
    var data = folder.resolve("network");
    var failpoints = Files.createDirectory(folder.resolve("failpoints"));
    var scripts = new SdkScripts(Path.of("src/test/upgrade"), folder);
    System.out.println("The upgrade runs in " + folder);

    try (var network =
        new ReleasedDevnet(release, data, "op-stack,geth", failpoints, folder.resolve("old.log"))) {
      scripts.run(
          release,
          "source network/env; SUPERBLOCK_URL=$URL node store.mjs",
          Map.of("URL", network.awaitUrl(), "VERSION", version));
    }

    try (var network =
        TestDevnet.startKeepingContracts(data, RollupClient.OP_STACK, RollupClient.GETH)) {
      scripts.run(
          ROOT,
          "node reopen.mjs",
          Map.of(
              "VERSION", version,
              "SUPERBLOCK_URL", network.console().url(),
              "SUPERBLOCK_L1", network.devnet().endpoints().l1(),
              "ADMIN_A", adminOptions(network, Rollup.number(0)),
              "ADMIN_B", adminOptions(network, Rollup.number(1)),
              "JOIN_A", joinOptions(network, Rollup.number(0)),
              "JOIN_B", joinOptions(network, Rollup.number(1))));

      var result = JsonMapper.shared().readTree(folder.resolve("reopened.json"));
      var firstOfHolder = XtId.fromHex(result.required("firstOfHolder").stringValue());
      // The holder has earned its reputation before the upgrade.
      Reputations.assertCovered(network, firstOfHolder);
      assertAuditIsClean(network);
    }
  }

  @Test
  @Tag("nightly")
  @Timeout(900)
  void aDevnetOfFormat1GainsItsReservesOnce() throws Exception {
    var data = folder.resolve("network");
    var failpoints = Files.createDirectory(folder.resolve("failpoints"));
    var log = folder.resolve("old.log");
    try (var old =
        new ReleasedDevnet(
            Release.checkout(Release.FORMAT_1), data, "anvil,anvil", failpoints, log)) {
      var _ = old.awaitUrl();
    }

    long nonce;
    try (var network = TestDevnet.start(data, RollupClient.ANVIL, RollupClient.ANVIL)) {
      var gold = new ReserveStock("10000" + "0".repeat(18), "10000" + "0".repeat(18));
      var ether = new ReserveStock("100" + "0".repeat(18), "100" + "0".repeat(18));
      var response = new RawHttp(network.console().url()).send("GET", "/api/v1/reserves");
      assertThat(ApiJson.MAPPER.readValue(response.text(), ReserveList.class).reserves())
          .noneMatch(reserve -> reserve.address().equals(EtherReserve.ADDRESS))
          .extracting(ReserveReport::stock)
          .containsExactly(ether, gold, ether, gold);
      network.finalized(network.submit(network.sign(Demo.BRIDGE, Accounts.user(0))));
      nonce = network.console().rollup(A).nextNonce(Accounts.faucet().address());
    }

    try (var network = TestDevnet.start(data, RollupClient.ANVIL, RollupClient.ANVIL)) {
      assertThat(network.console().rollup(A).nextNonce(Accounts.faucet().address()))
          .isEqualTo(nonce);
      assertAuditIsClean(network);
    }
  }

  /** Returns the options with which a rollup's admin sends transactions. */
  private String adminOptions(TestDevnet network, Rollup rollup) throws IOException {
    Files.writeString(folder.resolve("admin.key"), Accounts.owner().privateKey());
    return "--key-file=admin.key --node="
        + network.devnet().endpoints().nodes().get(rollup.chain());
  }

  private String joinOptions(TestDevnet network, Rollup rollup) throws IOException {
    var sequencer = network.devnet().endpoints().sequencers().get(rollup.chain());
    var ofOpStack =
        network
            .devnet()
            .chains()
            .opChain(rollup)
            .map(chain -> " --op-node=%s --sequencer=%s".formatted(chain.node().rpc(), sequencer));
    return "%s --registry=%s --sequencer-address=%s --coordinator-address=%s%s"
        .formatted(
            adminOptions(network, rollup),
            TestDevnet.ON_L1.registry(),
            rollup.sequencer().address(),
            rollup.coordinator().address(),
            ofOpStack.orElse(""));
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
