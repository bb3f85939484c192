package network.superblock.sequencer.domain.client;

import java.util.List;
import network.superblock.protocol.mailbox.MailboxMessage;

/**
 * An xT in the top of a block. The coordinator first calls the mailbox's {@code begin} to deliver
 * the xT's messages, and the leg's transactions follow.
 *
 * @param inbox the messages that {@code begin} delivers, in order
 */
public record TopXt(Leg leg, List<MailboxMessage> inbox) {

  public TopXt {
    inbox = List.copyOf(inbox);
  }
}
