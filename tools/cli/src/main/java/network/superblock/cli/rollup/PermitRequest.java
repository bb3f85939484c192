package network.superblock.cli.rollup;

import java.util.Optional;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;

/**
 * The permit that the network's owner must sign before a rollup's mailbox accepts a coordinator.
 *
 * @param replaces the coordinator that the permit replaces; empty if it activates the mailbox
 */
record PermitRequest(Hash32 digest, Optional<Address> replaces) {

  /**
   * Reads from the rollup which permit its admin needs. Returns empty if the mailbox already
   * permits this coordinator.
   */
  static Optional<PermitRequest> of(
      NodeClient node, Address mailbox, Address admin, Address coordinator) {
    var chain = node.chain();
    if (node.codeAt(mailbox).isEmpty()
        || node.read(mailbox, MailboxContract.admin()).equals(Address.ZERO)) {
      return Optional.of(
          new PermitRequest(MailboxContract.permitHash(chain, admin), Optional.empty()));
    }
    var current = node.read(mailbox, MailboxContract.permitted());
    if (current.equals(coordinator)) {
      return Optional.empty();
    }
    var count = node.read(mailbox, MailboxContract.replacements());
    var digest = MailboxContract.replacementHash(chain, mailbox, count, current, coordinator);
    return Optional.of(new PermitRequest(digest, Optional.of(current)));
  }
}
