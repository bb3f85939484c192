package network.superblock.devnet.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.CallRouterContract;
import network.superblock.devnet.Endpoints;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.devnet.setup.DevReserve;
import network.superblock.devnet.setup.EtherReserve;
import network.superblock.devnet.setup.Rollup;

/** Prints a devnet's URLs, contract addresses and test keys after startup. */
final class Banner {

  /** The demos sign with test account 0, and the example app with account 2. */
  private static final DevKey USER = Accounts.user(1);

  private Banner() {}

  /**
   * Prints the devnet's addresses as shell commands, and saves those in {@code envFile}.
   *
   * @param versions the app contracts that the rollups have, oldest first
   */
  static void print(Endpoints endpoints, List<AppContracts> versions, Path envFile, Terminal out) {
    // The plain names keep meaning the contracts that the network was created with, because its
    // wrappers and its reserve belong to those.
    var exports = new ArrayList<>(exports(endpoints, versions.getFirst()));
    for (var added : versions.subList(1, versions.size())) {
      exports.add(
          "# Added by an upgrade. BRIDGE, ORDERS and ETHER_RESERVE above belong to version "
              + versions.getFirst().version());
      exports.add(export("BRIDGE_V" + added.version(), added.bridge()));
      exports.add(export("ORDERS_V" + added.version(), added.orders()));
    }
    try {
      Files.write(envFile, exports);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + envFile, e);
    }
    out.line("");
    out.line("  # To use these in another terminal, run: source " + envFile);
    exports.forEach(line -> out.line("  " + line));
    out.line("");
    out.line("  Open " + endpoints.console());
    out.line("    REST API    /api/v1, described at /swagger-ui.html");
    for (var chain : endpoints.sequencers().keySet()) {
      out.line(
          "    JSON-RPC    /rpc/%s, or /wallet/%s for cross-rollup calls".formatted(chain, chain));
    }
    out.line("  Ctrl-C stops the network. Start it with --verbose to see the protocol at work.");
    out.line("");
  }

  private static List<String> exports(Endpoints endpoints, AppContracts contracts) {
    var l1 = ChainSetup.ON_L1;
    var l2 = ChainSetup.ON_ROLLUPS;
    var goldReserve = DevReserve.ofGold(Rollup.number(1).chain(), Rollup.number(0).chain());
    return List.of(
        export("SUPERBLOCK_URL", endpoints.console()),
        export("SUPERBLOCK_L1", endpoints.l1()),
        export("SUPERBLOCK_KAFKA", endpoints.kafka()),
        "# A test account with ether and GOLD on every rollup. All devnet keys are public.",
        export("ME", USER.address()),
        export("KEY", USER.privateKey()),
        "# Contracts on every rollup",
        export("GOLD", l2.token()),
        export("BRIDGE", contracts.bridge()),
        export("ROUTER", CallRouterContract.address(l2.mailbox())),
        export("ORDERS", contracts.orders()),
        export("MAILBOX", l2.mailbox()),
        export("PING_PONG", l2.pingPong()),
        export("ETHER_RESERVE", EtherReserve.ADDRESS),
        "# On rollup 88888: the wrapper GOLD.77777, and the reserve that exchanges it for GOLD",
        export("WRAPPED_GOLD", goldReserve.wrapper()),
        export("GOLD_RESERVE", goldReserve.address()),
        "# Contracts on L1, and the key of their owner",
        export("REGISTRY", l1.registry()),
        export("SETTLEMENT", l1.settlement()),
        export("OWNER_KEY", Accounts.owner().privateKey()));
  }

  private static String export(String name, Object value) {
    return "export " + name + "=" + value;
  }
}
