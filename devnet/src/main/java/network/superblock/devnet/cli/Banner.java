package network.superblock.devnet.cli;

import java.util.ArrayList;
import java.util.List;
import network.superblock.contracts.L1Deployment;
import network.superblock.contracts.RollupDeployment;
import network.superblock.devnet.Devnet;
import network.superblock.devnet.setup.Accounts;

/** Tells people how to use the network that has just started. */
final class Banner {

  private static final int USERS_SHOWN = 3;

  private final Devnet devnet;
  private final List<String> lines = new ArrayList<>();

  private Banner(Devnet devnet) {
    this.devnet = devnet;
  }

  static List<String> of(Devnet devnet) {
    var banner = new Banner(devnet);
    banner.write();
    return banner.lines;
  }

  private void write() {
    line("");
    contracts();
    users();
    line("");
    line("  Open " + devnet.endpoints().console());
    line("    REST API    /api/v1, described at /swagger-ui.html");
    for (var chain : devnet.endpoints().sequencers().keySet())
      line("    JSON-RPC    /rpc/" + chain);
    line("  Ctrl-C stops the network.");
    line("");
  }

  private void contracts() {
    var l1 = L1Deployment.by(Accounts.deployer().address());
    var rollup = RollupDeployment.by(Accounts.deployer().address());
    line("  on L1         registry %s  settlement %s".formatted(l1.registry(), l1.settlement()));
    line(
        "  on rollups    mailbox  %s  PingPong   %s"
            .formatted(rollup.mailbox(), rollup.pingPong()));
    line("                bridge   %s  its token  %s".formatted(rollup.bridge(), rollup.token()));
    line("                relay    %s".formatted(rollup.relay()));
  }

  private void users() {
    line("  These test accounts have money on every rollup. Their keys are public:");
    for (var i = 0; i < USERS_SHOWN; i++) {
      var user = Accounts.user(i);
      line("    %s  key %s".formatted(user.address(), user.privateKey()));
    }
  }

  private void line(String text) {
    lines.add(text);
  }
}
