package network.superblock.protocol.scp;

import java.util.List;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxAccess.Consumed;
import network.superblock.protocol.mailbox.MailboxAccess.Written;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.vote.VoteRefusal;

/** The result of executing a leg, read from the client's receipts and call traces. */
public sealed interface SimulationResult {

  /**
   * Every transaction of the leg succeeded.
   *
   * @param accesses the leg's mailbox reads and writes, in order
   */
  record Succeeded(List<MailboxAccess> accesses) implements SimulationResult {
    public Succeeded {
      accesses = List.copyOf(accesses);
    }

    /** Returns the messages that the leg wrote, in order. */
    public List<MailboxMessage> written() {
      return accesses.stream()
          .filter(Written.class::isInstance)
          .map(MailboxAccess::message)
          .toList();
    }

    /** Returns the messages that the leg read, in order. */
    public List<MailboxMessage> consumed() {
      return accesses.stream()
          .filter(Consumed.class::isInstance)
          .map(MailboxAccess::message)
          .toList();
    }
  }

  /**
   * A transaction failed because it read a message that has not been delivered.
   *
   * @param header the header of the missing message
   * @param written the messages that the leg wrote before that read, in order, including those of
   *     the failed transaction
   */
  record MissingMessage(MailboxHeader header, List<MailboxMessage> written)
      implements SimulationResult {
    public MissingMessage {
      written = List.copyOf(written);
    }
  }

  /** A transaction failed or cannot be included, for a reason other than a missing message. */
  record Failed(VoteRefusal refusal) implements SimulationResult {}
}
