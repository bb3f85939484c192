package network.superblock.blockstore.domain.validation;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.protocol.message.Bundle;

/** Computes the mailbox roots and message digests that result from a block's xTs. */
public final class XtMessages {

  /**
   * Bounds the size of a verdict, which lists the chains whose mailbox roots the rollup's admin has
   * reset. A chain that never shared an xT with the rollup is listed only below this count.
   */
  public static final int MAX_UNKNOWN_PEERS = 64;

  private final SortedMap<ChainId, PairRoots> roots = new TreeMap<>();
  private final SortedMap<InstanceId, Digests> digests = new TreeMap<>();

  private final SortedSet<ChainId> reset = new TreeSet<>();
  private final MailboxRoots parent;

  XtMessages(ExpectedBlock expected) {
    parent = expected.parent().mailbox();

    for (var peer : expected.peers()) {
      roots.put(peer, expected.parent().mailbox().towards(peer));
    }
  }

  /** Returns the mailbox's inbox and outbox roots after the block, for each rollup in its xTs. */
  MailboxRoots roots() {
    return new MailboxRoots(roots);
  }

  SortedSet<ChainId> reset() {
    return reset;
  }

  /** Records that the rollup's admin has zeroed the mailbox roots for another rollup. */
  void reset(ChainId peer) {
    // The verdict lists the chains whose roots were reset, and an admin can reset any chain id. So
    // cap the list, but always include chains that have shared an xT with this rollup.
    var hasRoots = roots.containsKey(peer) || parent.pairs().containsKey(peer);
    if (hasRoots) {
      roots.put(peer, PairRoots.NONE);
    }
    if (hasRoots || reset.size() < MAX_UNKNOWN_PEERS) {
      reset.add(peer);
    }
  }

  /** Returns the digests of the mailbox messages that this rollup wrote and read, by bundle. */
  SortedMap<InstanceId, Digests> digests() {
    return digests;
  }

  /** Updates the expected mailbox roots with the reads and writes of a bundle's xTs. */
  void add(InstanceId instance, Bundle bundle, List<List<MailboxAccess>> xts)
      throws InvalidBlockException {
    for (var position = 0; position < xts.size(); position++) {
      var xt = bundle.xts().get(position);
      var id = xt.id();
      for (var chain : xt.chains()) {
        roots.computeIfPresent(chain, (_, pair) -> pair.begun(id));
      }
      for (var access : xts.get(position)) {
        var peer = access.peer();
        var pair = roots.get(peer);
        if (pair == null || !bundle.concerns(peer)) {
          throw new InvalidBlockException(
              BlockFault.STRAY_MESSAGE,
              "instance "
                  + instance
                  + " has a message of chain "
                  + peer
                  + ", which takes no part in it");
        }
        roots.put(peer, pair.after(access));
      }
    }
    digests.put(instance, Digests.of(xts));
  }
}
