package network.superblock.protocol.message;

import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;

/**
 * All legs of the source have succeeded on the destination's revised messages, and it has no
 * earlier vote open. See docs/protocol.md, "Revised messages".
 *
 * @param revisions the sum of the rounds of the messages that it has from the destination
 */
public record DoneReport(InstanceId instance, ChainId source, ChainId destination, int revisions)
    implements MailboxRecord {

  public DoneReport {
    if (revisions < 1) {
      throw new IllegalArgumentException("a report answers at least one revision");
    }
  }
}
