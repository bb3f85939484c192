package network.superblock.simulator.ethereum;

import java.util.List;
import java.util.SortedSet;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxMessage;

/** What a transaction calls. */
public sealed interface Call {

  /**
   * A scripted contract.
   *
   * @param session the mailbox session of all its messages
   */
  record Script(int session, List<Op> ops) implements Call {

    public Script {
      ops = List.copyOf(ops);
    }
  }

  /** The mailbox's {@code begin}: it opens for the xT and holds these messages. */
  record Begin(
      BlockNumber number, XtId xt, SortedSet<ChainId> partners, List<MailboxMessage> messages)
      implements Call {

    public Begin {
      messages = List.copyOf(messages);
    }
  }

  /** The mailbox's {@code end}: it is closed. */
  record End() implements Call {}
}
