package network.superblock.protocol.scp;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.mailbox.InboxLimits;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.mailbox.UnreadMessages;
import network.superblock.protocol.message.IdleReport.Counts;

/**
 * The messages of one xT, as one participant sees them.
 *
 * @param arrived messages that no execution has asked for yet
 * @param delivered messages that an execution has asked for, in that order: {@code begin} delivers
 *     them
 * @param sent messages on their way to peers, in the order in which they were first written
 */
public record LegMessages(
    UnreadMessages arrived, List<MailboxMessage> delivered, List<MailboxMessage> sent) {

  static final LegMessages NONE = new LegMessages(UnreadMessages.EMPTY, List.of(), List.of());

  public LegMessages {
    delivered = List.copyOf(delivered);
    sent = List.copyOf(sent);
  }

  LegMessages keeping(MailboxMessage message) {
    return hasDelivered(message.header())
        ? this
        : new LegMessages(arrived.with(message), delivered, sent);
  }

  /** Adds the messages to the counts for each peer. A message that came twice counts once. */
  public void countInto(Map<ChainId, Counts> counts) {
    for (var message : sent) {
      counts.merge(message.header().destination(), new Counts(1, 0), Counts::plus);
    }
    for (var received : List.of(arrived.messages().values(), delivered)) {
      for (var message : received) {
        counts.merge(message.header().source(), new Counts(0, 1), Counts::plus);
      }
    }
  }

  LegMessages delivering(MailboxMessage message) {
    return new LegMessages(
        arrived.without(message.header()), appended(delivered, List.of(message)), sent);
  }

  LegMessages sending(List<MailboxMessage> messages) {
    return messages.isEmpty()
        ? this
        : new LegMessages(arrived, delivered, appended(sent, messages));
  }

  boolean hasRoomFor(MailboxMessage message) {
    return InboxLimits.allow(appended(delivered, List.of(message)));
  }

  boolean hasDelivered(MailboxHeader header) {
    return delivered.stream().anyMatch(message -> message.header().equals(header));
  }

  /** Returns the written messages that were not sent yet. */
  List<MailboxMessage> unsent(List<MailboxMessage> written) {
    return written.stream().filter(message -> sentUnder(message.header()).isEmpty()).toList();
  }

  Optional<MailboxMessage> sentUnder(MailboxHeader header) {
    return sent.stream().filter(message -> message.header().equals(header)).findFirst();
  }

  private static List<MailboxMessage> appended(
      List<MailboxMessage> messages, List<MailboxMessage> more) {
    var all = new ArrayList<>(messages);
    all.addAll(more);
    return all;
  }
}
