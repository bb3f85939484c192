package network.superblock.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.acceptance.Handbook.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import network.superblock.acceptance.browser.Browser;
import network.superblock.api.xt.LegReport.LogReport;
import network.superblock.api.xt.XtReport;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.devnet.setup.EtherReserve;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.XtId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the cases of {@code src/test/onchain}, in which wallets open orders on their own rollup. */
@Timeout(600)
@WholeNetwork
@Tag(WholeNetwork.CONCURRENT)
class OnchainOrdersIT {

  private static final Hash32 TRANSFER_SINGLE =
      Keccak256.hash(
          Bytes.of("TransferSingle(address,address,address,uint256,uint256)".getBytes(UTF_8)));

  private final TestDevnet network;

  OnchainOrdersIT(TestDevnet network) {
    this.network = network;
  }

  @Test
  void anyWalletCrossesWithOneOrdinaryTransaction(@TempDir Path folder) throws Exception {
    run("orders.test.mjs", folder);

    try (var browser = Browser.start()) {
      browser.visit(network.console().url().resolve("/xt/" + latestPurchase()));
      browser.awaitParts("#summary", "The fee was");
      assertThat(browser.text("#summary"))
          .containsSubsequence(
              "sent 0.1 ETH from rollup 77777 to its account",
              "gave 0.09995 ETH for 0.1 ETH.77777.",
              "The account called",
              "On rollup 88888, the account of 0x",
              "received NFT #7 of 0x");
    }
  }

  private XtId latestPurchase() {
    return network.console().xts().list(100, null).items().stream()
        .map(XtReport::xtId)
        .filter(xt ->
            Stream.ofNullable(network.report(xt).results())
                .flatMap(legs -> legs.getLast().transactions().getLast().logs().stream())
                .anyMatch(OnchainOrdersIT::isMint))
        .findFirst()
        .orElseThrow();
  }

  private static boolean isMint(LogReport log) {
    return log.topics().size() == 4
        && log.topics().getFirst().equals(TRANSFER_SINGLE)
        && log.topics().get(2).equals(Hash32.ZERO);
  }

  @Test
  void aTransactionWithAnAuthorizationCrossesWithoutAnOrder(@TempDir Path folder) throws Exception {
    run("delegation.test.mjs", folder);
  }

  @Test
  void theSdkPaysAsOftenAsItReportsDespiteFaults(@TempDir Path folder) throws Exception {
    run("faults.test.mjs", folder);
  }

  private void run(String script, Path folder) throws Exception {
    var mailbox = ChainSetup.ON_ROLLUPS.mailbox();

    new SdkScripts(Path.of("src/test/onchain"), folder)
        .run(
            ROOT,
            "node --test-reporter=spec " + script,
            Map.of(
                "SUPERBLOCK_URL", network.console().url(),
                "KEY", network.newUser().privateKey(),
                "ORDERS", OrdersContract.address(mailbox),
                "BRIDGE", BridgeContract.address(mailbox),
                "ETHER_RESERVE", EtherReserve.ADDRESS));
  }
}
