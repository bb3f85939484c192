package network.superblock.protocol.scp;

import java.util.List;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.vote.VoteRefusal;

/** Where one sequencer stands with its leg in an instance. */
public sealed interface ParticipantState {

  Leg leg();

  /** The leg can still commit. */
  sealed interface Running extends ParticipantState {
    LegMessages exchange();

    Running with(LegMessages next);
  }

  /** The leg is to be executed on the head, behind the messages that the exchange delivers. */
  record Executing(Leg leg, LegMessages exchange) implements Running {
    @Override
    public Executing with(LegMessages next) {
      return new Executing(leg, next);
    }
  }

  /** The last execution asked for a message that has not arrived. */
  record AwaitingMessage(Leg leg, LegMessages exchange, MailboxHeader missing) implements Running {
    @Override
    public AwaitingMessage with(LegMessages next) {
      return new AwaitingMessage(leg, next, missing);
    }

    boolean awaits(MailboxMessage message) {
      return message.header().equals(missing);
    }
  }

  /**
   * The leg has succeeded on the head, with exactly the messages that were delivered.
   *
   * @param accesses its reads and writes of the mailbox, in order
   */
  record Executed(Leg leg, LegMessages exchange, List<MailboxAccess> accesses) implements Running {

    @Override
    public Executed with(LegMessages next) {
      return new Executed(leg, next, accesses);
    }
  }

  /** The leg cannot commit. */
  record Refused(Leg leg, VoteRefusal refusal) implements ParticipantState {}
}
