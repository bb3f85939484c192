package network.superblock.protocol.mailbox;

import network.superblock.ethereum.Hash32;

/**
 * Running hashes, starting from zero, of the messages that one rollup exchanged with one peer in
 * one xT. Two chains agree if each sent what the other received.
 */
public record MailboxDigest(Hash32 sent, Hash32 received) {

  public static final MailboxDigest NONE = new MailboxDigest(Hash32.ZERO, Hash32.ZERO);

  public boolean mirrors(MailboxDigest peers) {
    return sent.equals(peers.received) && received.equals(peers.sent);
  }

  MailboxDigest with(MailboxAccess access) {
    return switch (access) {
      case MailboxAccess.Written(var message) ->
          new MailboxDigest(MailboxHashChain.append(sent, message), received);
      case MailboxAccess.Consumed(var message) ->
          new MailboxDigest(sent, MailboxHashChain.append(received, message));
    };
  }
}
