package network.superblock.sequencer.domain.client;

import java.util.List;
import network.superblock.protocol.mailbox.MailboxMessage;

/**
 * An xT in the top of a block: the coordinator's {@code begin} with the xT's id and the messages,
 * then the leg's transactions. One {@code end} follows the last xT of the top.
 *
 * @param inbox the messages that {@code begin} delivers, in order
 */
public record TopXt(Leg leg, List<MailboxMessage> inbox) {

  public TopXt {
    inbox = List.copyOf(inbox);
  }
}
