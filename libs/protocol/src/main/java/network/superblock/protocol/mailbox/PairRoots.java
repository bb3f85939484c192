package network.superblock.protocol.mailbox;

import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;

/** Running hashes of the messages that a rollup has received from and sent to one other rollup. */
public record PairRoots(Hash32 inbox, Hash32 outbox) {

  public static final PairRoots NONE = new PairRoots(Hash32.ZERO, Hash32.ZERO);

  /**
   * Hashes an xT's id into the inbox and outbox roots, as the mailbox's {@code begin} call does.
   */
  public PairRoots begun(XtId xt) {
    return new PairRoots(MailboxHashChain.append(inbox, xt), MailboxHashChain.append(outbox, xt));
  }

  /** Hashes a sent message into the outbox root, or a received message into the inbox root. */
  public PairRoots after(MailboxAccess access) {
    return switch (access) {
      case MailboxAccess.Written(var message) ->
          new PairRoots(inbox, MailboxHashChain.append(outbox, message));
      case MailboxAccess.Consumed(var message) ->
          new PairRoots(MailboxHashChain.append(inbox, message), outbox);
    };
  }

  /** Returns true if two rollups' mailboxes agree: each inbox root is the other's outbox root. */
  public boolean mirrors(PairRoots peers) {
    return equals(peers.mirrored());
  }

  /**
   * Swaps the inbox and outbox roots, which gives the roots that the peer's mailbox should have.
   */
  public PairRoots mirrored() {
    return new PairRoots(/* inbox= */ outbox, /* outbox= */ inbox);
  }
}
