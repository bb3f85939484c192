package network.superblock.devnet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.Create2Deployer;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.SharedContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.devnet.setup.ContractUpgrade;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.Mining;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("acceptance")
class ContractUpgradeIT {

  private static final Address MAILBOX = ChainSetup.ON_ROLLUPS.mailbox();
  private static final Address BRIDGE = BridgeContract.address(MAILBOX);

  @AutoClose
  private final EthereumNode anvil =
      EthereumNode.start(NodeOptions.l2(77777).mining(new Mining.EveryTransaction()));

  private final NodeClient node = new NodeClient(anvil.rpc());
  private final List<String> progress = new ArrayList<>();

  @Test
  void aReleasedRollupGainsTheNewestVersionAndKeepsLaterChoices() {
    deployAsReleased();
    setOwnersBalance("0x0");
    upgrade();
    assertThat(progress.getLast()).contains("the next start tries again");
    assertThat(ContractUpgrade.versionsOn(node)).hasSize(1);

    setOwnersBalance("0xde0b6b3a7640000");
    upgrade();
    assertThat(ContractUpgrade.versionsOn(node)).isEqualTo(AppContracts.all(MAILBOX));
    assertThat(node.read(BRIDGE, BridgeContract.unlimitedByDefault())).isTrue();

    send(BRIDGE, BridgeContract.setUnlimitedByDefault(false));
    var height = node.height();
    upgrade();
    assertThat(node.height()).isEqualTo(height);
  }

  /** Deploys the mailbox, the router, the adapter and version 1. */
  private void deployAsReleased() {
    var owner = Accounts.owner().address();
    setOwnersBalance("0xde0b6b3a7640000");
    send(Create2Deployer.ADDRESS, MailboxContract.deployment(owner));
    send(MAILBOX, MailboxContract.activate(Accounts.user(0).address(), Bytes.EMPTY));
    var contracts = new ArrayList<>(SharedContract.of(MAILBOX).subList(0, 2));
    contracts.addAll(SharedContract.ofVersion1(MAILBOX));
    contracts.forEach(it -> send(it.deployer(), it.deployment()));
  }

  private void upgrade() {
    ContractUpgrade.run(node, node, progress::add);
  }

  private void send(Address to, Bytes input) {
    Accounts.owner().transact(node, Optional.of(to), input, 6_000_000);
  }

  private void setOwnersBalance(String wei) {
    node.call("anvil_setBalance", Accounts.owner().address().toString(), wei);
  }
}
