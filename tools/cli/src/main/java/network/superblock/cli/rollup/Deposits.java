package network.superblock.cli.rollup;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.BiConsumer;
import network.superblock.cli.command.Output;
import network.superblock.cli.command.RollupBridges;
import network.superblock.cli.rollup.BridgedFunds.Side;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;

/**
 * Stops the deposits to a rollup that leaves, by the limits of its bridge. Limits apply only to
 * what arrives, so wrapped tokens can still go home, and the rollup's own tokens can still return.
 */
final class Deposits {

  private Deposits() {}

  /**
   * Sends the transactions that are still missing, if the key is the mailbox's admin.
   *
   * @return the reasons why a deposit may still arrive
   */
  static List<String> stop(Side own, List<ChainId> partners, SigningKey key, Output output) {
    var node = own.node();
    var findings = new ArrayList<String>();
    try {
      var bridges = RollupBridges.on(node, own.mailbox());
      if (bridges.deployed().isEmpty()) {
        return findings;
      }
      var admin = node.read(own.mailbox(), MailboxContract.admin());
      BiConsumer<AppContracts, Bytes> send =
          (version, input) -> {
            if (admin.equals(key.address())) {
              var sent = node.transact(key, version.bridge(), input);
              output.note("Stopped deposits in the transaction " + sent);
            } else {
              findings.add(
                  "Rollup %s still takes deposits. Its admin %s stops them with this command."
                      .formatted(own.chain(), admin));
            }
          };
      // Withdraw the defaults first, so that they admit no new token while the others are closed.
      bridges.newest().ifPresent(version -> withdrawDefaults(node, version, send));
      for (var version : bridges.deployed()) {
        partners.forEach(partner -> closeWrappers(bridges, version, partner, send));
      }
    } catch (NodeException e) {
      findings.add(
          "This command cannot stop the deposits to rollup %s: %s"
              .formatted(own.chain(), e.getMessage()));
    }
    return findings;
  }

  private static void withdrawDefaults(
      NodeClient node, AppContracts version, BiConsumer<AppContracts, Bytes> send) {
    if (node.read(version.bridge(), BridgeContract.unlimitedByDefault())) {
      send.accept(version, BridgeContract.setUnlimitedByDefault(false));
    }
    if (node.read(version.bridge(), BridgeContract.etherLimit()).signum() > 0) {
      send.accept(version, BridgeContract.setEtherLimit(BigInteger.ZERO));
    }
  }

  /** Sets the limit of a partner's ether, and of each of its tokens that has a wrapper, to zero. */
  private static void closeWrappers(
      RollupBridges bridges,
      AppContracts version,
      ChainId partner,
      BiConsumer<AppContracts, Bytes> send) {
    var wrappers = new LinkedHashSet<>(List.of(version.wrapperOf(partner, Address.ZERO)));
    bridges.books(version, partner, List.of()).books().stream()
        .filter(BridgeContract.Book::isWrapper)
        .forEach(book -> wrappers.add(book.token()));
    for (var wrapper : wrappers) {
      var book = bridges.node().read(version.bridge(), BridgeContract.bookOf(partner, wrapper));
      if (book.limit().signum() > 0 || book.raise().isPresent()) {
        send.accept(version, BridgeContract.setHourlyLimit(partner, wrapper, BigInteger.ZERO));
      }
    }
  }
}
