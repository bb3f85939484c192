package network.superblock.protocol.mailbox;

import java.util.Comparator;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.UntrustedText;

/**
 * The six fields that identify a mailbox message. Messages are matched by all of them, never by the
 * order of their arrival.
 *
 * @param source the rollup on which the message is written
 * @param destination the rollup on which it is read
 * @param sender the contract that writes on the source chain
 * @param receiver the contract that reads on the destination chain
 * @param session a 256-bit number that the contracts choose, big-endian
 * @param label the contracts' name for the message, as bytes; only one in UTF-8 can reach another
 *     rollup
 */
public record MailboxHeader(
    ChainId source,
    ChainId destination,
    Address sender,
    Address receiver,
    Hash32 session,
    Bytes label)
    implements Comparable<MailboxHeader> {

  private static final Comparator<MailboxHeader> ORDER =
      Comparator.comparing(MailboxHeader::source)
          .thenComparing(MailboxHeader::destination)
          .thenComparing(MailboxHeader::sender)
          .thenComparing(MailboxHeader::receiver)
          .thenComparing(MailboxHeader::session)
          .thenComparing(MailboxHeader::label);

  public MailboxHeader withLabel(Bytes other) {
    return new MailboxHeader(source, destination, sender, receiver, session, other);
  }

  /** Describes a mailbox message by its label and chains, for use inside a sentence. */
  public String text() {
    return "the message %s from chain %s to chain %s"
        .formatted(UntrustedText.wordOrHex(label), source, destination);
  }

  @Override
  public int compareTo(MailboxHeader other) {
    return ORDER.compare(this, other);
  }
}
