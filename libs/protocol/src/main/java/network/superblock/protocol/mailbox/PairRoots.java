package network.superblock.protocol.mailbox;

import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;

/** A chain's running mailbox roots towards one other chain, as its contract stores them. */
public record PairRoots(Hash32 inbox, Hash32 outbox) {

  public static final PairRoots NONE = new PairRoots(Hash32.ZERO, Hash32.ZERO);

  /** Returns the roots after the {@code begin} of an xT in which the other chain takes part. */
  public PairRoots begun(XtId xt) {
    return new PairRoots(MailboxHashChain.append(inbox, xt), MailboxHashChain.append(outbox, xt));
  }

  /** Returns the roots after a message to or from the other chain. */
  public PairRoots after(MailboxAccess access) {
    return switch (access) {
      case MailboxAccess.Written(var message) ->
          new PairRoots(inbox, MailboxHashChain.append(outbox, message));
      case MailboxAccess.Consumed(var message) ->
          new PairRoots(MailboxHashChain.append(inbox, message), outbox);
    };
  }

  /** Returns true if both chains ran the same xTs, and each consumed all the other's messages. */
  public boolean mirrors(PairRoots peers) {
    return equals(peers.mirrored());
  }

  /** Returns the roots that the other chain has if the two agree. */
  public PairRoots mirrored() {
    return new PairRoots(/* inbox= */ outbox, /* outbox= */ inbox);
  }
}
