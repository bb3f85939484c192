package network.superblock.acceptance;

import static network.superblock.acceptance.Handbook.ROOT;

import java.nio.file.Path;
import java.util.Map;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.OrdersContract;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.devnet.setup.EtherReserve;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the cases of {@code src/test/onchain}, in which wallets open orders on their own rollup. */
@Timeout(600)
@WholeNetwork
class OnchainOrdersIT {

  private final TestDevnet network;

  OnchainOrdersIT(TestDevnet network) {
    this.network = network;
  }

  @Test
  void anyWalletCrossesWithOneOrdinaryTransaction(@TempDir Path folder) throws Exception {
    run("orders.test.mjs", folder);
  }

  @Test
  void aTransactionWithAnAuthorizationCrossesWithoutAnOrder(@TempDir Path folder) throws Exception {
    run("delegation.test.mjs", folder);
  }

  private void run(String script, Path folder) throws Exception {
    var mailbox = ChainSetup.ON_ROLLUPS.mailbox();

    new SdkScripts(Path.of("src/test/onchain"), folder)
        .run(
            ROOT,
            "node --test-reporter=spec " + script,
            Map.of(
                "SUPERBLOCK_URL", network.console().url(),
                "KEY", Accounts.user(7).privateKey(),
                "ORDERS", OrdersContract.address(mailbox),
                "BRIDGE", BridgeContract.address(mailbox),
                "ETHER_RESERVE", EtherReserve.ADDRESS));
  }
}
