package network.superblock.devnet.cli;

import network.superblock.contracts.SharedContract;
import network.superblock.devnet.Endpoints;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.devnet.setup.EtherReserve;

/** Prints a devnet's URLs, contract addresses and test accounts after startup. */
final class Banner {
  private static final int USERS_SHOWN = 3;

  private Banner() {}

  /** Prints the devnet's addresses. L1's and Kafka's appear only if their ports are random. */
  static void print(Endpoints endpoints, boolean freePorts, Terminal out) {
    var l1 = ChainSetup.ON_L1;
    var l2 = ChainSetup.ON_ROLLUPS;
    out.line("");
    if (freePorts) {
      out.line("  L1            " + endpoints.l1());
      out.line("  Kafka         " + endpoints.kafka());
    }
    out.line("  on L1         registry " + l1.registry() + "  settlement " + l1.settlement());
    out.line("                the owner's public test key " + Accounts.owner().privateKey());
    out.line("  on rollups    mailbox  " + l2.mailbox() + "  PingPong   " + l2.pingPong());
    out.line("                token    " + l2.token() + "  Relay      " + l2.relay());
    for (var contract : SharedContract.of(l2.mailbox())) {
      out.line("                " + contract.address() + " is the " + contract.name());
    }
    out.line(
        "                " + EtherReserve.ADDRESS + " is the first two rollups' ether reserve");
    out.line("  These test accounts are funded on every rollup. Their keys are public:");
    for (var i = 0; i < USERS_SHOWN; i++) {
      out.line("    " + Accounts.user(i).address() + "  key " + Accounts.user(i).privateKey());
    }
    out.line("");
    out.line("  Open " + endpoints.console());
    out.line("    REST API    /api/v1, described at /swagger-ui.html");
    for (var chain : endpoints.sequencers().keySet()) {
      out.line(
          "    JSON-RPC    /rpc/%s, or /wallet/%s for cross-chain calls".formatted(chain, chain));
    }
    out.line("  Ctrl-C stops the network. Start it with --verbose to see the protocol at work.");
    out.line("");
  }
}
