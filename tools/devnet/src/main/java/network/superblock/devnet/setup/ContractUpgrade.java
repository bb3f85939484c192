package network.superblock.devnet.setup;

import java.util.List;
import java.util.function.Consumer;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.SharedContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.contracts.node.NodeException;

/** Deploys the newest contracts beside those of a devnet that an earlier release has created. */
public final class ContractUpgrade {

  private ContractUpgrade() {}

  /** Lists the versions of the app contracts that a rollup has, oldest first. */
  public static List<AppContracts> versionsOn(NodeClient rollup) {
    return AppContracts.all(ChainSetup.ON_ROLLUPS.mailbox()).stream()
        .filter(it -> rollup.read(it.bridge(), BridgeContract.isDeployed()))
        .toList();
  }

  /**
   * Sends what a running rollup lacks, and makes the devnet's choice of no limit. A failure is only
   * reported, because the older contracts still work, and the next start continues from there.
   *
   * @param node the rollup's execution client
   * @param sequencer takes the transactions
   */
  public static void run(NodeClient node, NodeClient sequencer, Consumer<String> progress) {
    var mailbox = ChainSetup.ON_ROLLUPS.mailbox();
    var newest = AppContracts.newest(mailbox);
    var owner = Accounts.owner().signingKey();
    if (versionsOn(node).stream().allMatch(AppContracts::isNewest)) {
      return;
    }
    try {
      for (var contract : SharedContract.of(mailbox)) {
        if (node.codeAt(contract.address()).isEmpty()) {
          progress.accept(
              "deploying version %d of the %s on rollup %s"
                  .formatted(newest.version(), contract.name(), node.chain()));
          sequencer.transact(owner, contract.deployer(), contract.deployment());
        }
      }
      // Choose only once, so that a restart keeps what the user has chosen since.
      if (node.read(newest.bridge(), BridgeContract.etherLimit()).signum() == 0) {
        sequencer.transact(owner, newest.bridge(), BridgeContract.setUnlimitedByDefault(true));
        sequencer.transact(
            owner, newest.bridge(), BridgeContract.setEtherLimit(BridgeContract.NO_LIMIT));
      }
    } catch (NodeException e) {
      progress.accept(
          "version %d of the contracts is not ready on rollup %s, and the next start tries again: %s"
              .formatted(newest.version(), node.chain(), e.getMessage()));
    }
  }
}
