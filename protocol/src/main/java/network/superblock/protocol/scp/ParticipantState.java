package network.superblock.protocol.scp;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.protocol.ChainId;
import network.superblock.protocol.mailbox.MailboxDigest;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.VoteRefusal;

/** Where one sequencer stands in the run of an xT. */
public sealed interface ParticipantState {

  Leg leg();

  /** Nothing speaks against the leg so far. */
  sealed interface Running extends ParticipantState {
    Exchange exchange();

    Running with(Exchange next);
  }

  /** The leg is to be executed on the head, behind the messages that the exchange delivers. */
  record Executing(Leg leg, Exchange exchange) implements Running {
    @Override
    public Executing with(Exchange next) {
      return new Executing(leg, next);
    }
  }

  /** The last execution asked for a message that has not arrived. */
  record AwaitingMessage(Leg leg, Exchange exchange, MailboxHeader missing) implements Running {
    @Override
    public AwaitingMessage with(Exchange next) {
      return new AwaitingMessage(leg, next, missing);
    }

    boolean awaits(MailboxMessage message) {
      return message.header().equals(missing);
    }
  }

  /**
   * The leg has succeeded on the head, with exactly the messages that were delivered.
   *
   * @param digests for every peer what was sent to it and consumed from it
   */
  record Executed(Leg leg, Exchange exchange, SortedMap<ChainId, MailboxDigest> digests)
      implements Running {

    public Executed {
      digests = Collections.unmodifiableSortedMap(new TreeMap<>(digests));
    }

    @Override
    public Executed with(Exchange next) {
      return new Executed(leg, next, digests);
    }
  }

  /** The leg cannot commit. */
  record Refused(Leg leg, VoteRefusal refusal) implements ParticipantState {}
}
