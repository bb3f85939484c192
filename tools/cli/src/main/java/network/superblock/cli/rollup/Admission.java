package network.superblock.cli.rollup;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.network.Registry;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.RegistryContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.Slot;
import org.web3j.protocol.core.DefaultBlockParameter;

/**
 * The network owner's steps for adding one rollup to the network.
 *
 * @param endpoint the URL at which the queue reaches the sequencer
 */
record Admission(
    ChainId chain,
    RollupKind kind,
    Address admin,
    Address sequencer,
    Address coordinator,
    URI endpoint) {

  /**
   * The planned registry entry of a rollup.
   *
   * @param calls the transactions that the registry's owner must still send
   * @param permit what the mailbox's owner must sign; empty if the mailbox needs no permit
   */
  record Plan(
      RegisteredRollup entry,
      boolean isVerified,
      List<Registry.Call> calls,
      Optional<PermitRequest> permit) {}

  /**
   * Plans the L1 registry transactions that admit a rollup to the network, without sending them.
   *
   * @param owner the address of the mailbox contract's owner
   * @param node a node of the joining rollup, which the network's owner must trust
   */
  Plan plan(
      Registry registry,
      Address owner,
      NodeClient node,
      Optional<Long> anchor,
      boolean unverified) {
    if (!node.chain().equals(chain)) {
      throw new RefusedException(node.source() + " belongs to the chain " + node.chain().value());
    }
    var mailbox = MailboxContract.address(owner);
    var named = registry.l1().read(registry.address(), RegistryContract.mailboxOwner());
    var code = registry.l1().read(registry.address(), RegistryContract.mailboxCodeHash());
    if (named.equals(owner) && !code.equals(MailboxContract.codeHash(owner))) {
      throw new RefusedException(
          "this release has another mailbox than the network: admit and join with the release that has made the network");
    }
    var rollups = registry.rollups();
    if (!rollups.isEmpty() && rollups.stream().noneMatch(it -> it.mailbox().equals(mailbox))) {
      throw new RefusedException(
          "this key gives the mailbox %s, but the network uses %s"
              .formatted(mailbox, rollups.getFirst().mailbox()));
    }
    if (!named.equals(owner)) {
      throw new RefusedException(
          "the network's mailbox names the key of " + named + ", not this one");
    }
    var known = registry.active(chain);
    var entry = known.orElseGet(() -> entry(owner, node, anchor));
    if (!entry.admin().equals(admin) || entry.kind() != kind) {
      throw new RefusedException(
          "the rollup is active as %s with the admin %s. Remove it first with 'rollup leave'"
              .formatted(entry.kind(), entry.admin()));
    }
    var wasWaived =
        registry.l1().read(registry.address(), RegistryContract.verificationWaived(chain));
    // The registry can exempt a rollup from having its blocks re-executed by a second client.
    // Rerunning 'rollup admit' must not revoke that exemption, or the rollup could stall.
    var isWaived = unverified || (wasWaived && known.isPresent());
    var calls = new ArrayList<Registry.Call>();
    if (isWaived != wasWaived) {
      var what = (isWaived ? "waive the" : "require a") + " verifying client for " + chain;
      calls.add(new Registry.Call(what, RegistryContract.waiveVerification(chain, isWaived)));
    }
    if (known.isEmpty()) {
      var what =
          "register the rollup %s with the anchor %d"
              .formatted(chain, entry.anchor().number().value());
      calls.add(new Registry.Call(what, RegistryContract.register(entry)));
    }
    return new Plan(entry, !isWaived, calls, PermitRequest.of(node, mailbox, admin, coordinator));
  }

  private RegisteredRollup entry(Address owner, NodeClient node, Optional<Long> anchor) {
    // Verify the mailbox's code, because a genesis can put any code at any address.
    var mailbox = MailboxContract.address(owner);
    var code = node.codeAt(mailbox);
    if (!code.isEmpty() && !code.equals(MailboxContract.code(owner))) {
      throw new RefusedException("the contract at " + mailbox + " is not the network's mailbox");
    }
    return new RegisteredRollup(
        chain,
        kind,
        admin,
        anchorAt(node, anchor),
        sequencer,
        coordinator,
        mailbox,
        endpoint.toString(),
        new Slot(1),
        true);
  }

  /**
   * Chooses a joining rollup's anchor, the block after which the network tracks its chain. An OP
   * Stack rollup's anchor must be finalized, because the network cannot recover if it is reorged.
   */
  private BlockRef anchorAt(NodeClient node, Optional<Long> wanted) {
    var tag = kind == RollupKind.OP_STACK ? "finalized" : "latest";
    var last =
        node.block(DefaultBlockParameter.valueOf(tag))
            .orElseThrow(() -> new RefusedException(node.source() + " has no " + tag + " block"));
    if (wanted.isEmpty()) {
      return last;
    }
    long anchor = wanted.get();
    if (anchor < 0 || anchor > last.number().value()) {
      throw new RefusedException(
          "the anchor must lie between 0 and the %s block %d"
              .formatted(tag, last.number().value()));
    }
    return node.block(NodeClient.at(anchor))
        .orElseThrow(() -> new RefusedException(node.source() + " lacks the block " + anchor));
  }
}
