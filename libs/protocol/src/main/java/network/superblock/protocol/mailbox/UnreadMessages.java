package network.superblock.protocol.mailbox;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Holds the messages of one instance that have arrived and that no execution has read yet. If two
 * have the same header, the first one counts.
 */
public record UnreadMessages(SortedMap<MailboxHeader, MailboxMessage> messages) {

  /** No honest source sends more for one leg. Further ones are dropped, which harms only its xT. */
  private static final int CAPACITY_PER_SOURCE = InboxLimits.MAX_MESSAGES;

  /** While an honest source revises its messages, some may be old and the others new. */
  private static final int BYTES_PER_SOURCE = 2 * InboxLimits.MAX_BYTES;

  public static final UnreadMessages EMPTY = new UnreadMessages(Collections.emptySortedMap());

  public UnreadMessages {
    messages = Collections.unmodifiableSortedMap(new TreeMap<>(messages));
  }

  /** Adds a message, unless it is a duplicate or its source has too much waiting. */
  public UnreadMessages with(MailboxMessage message) {
    var header = message.header();
    if (messages.containsKey(header) || !hasRoomFor(message)) {
      return this;
    }
    var more = new TreeMap<>(messages);
    more.put(header, message);
    return new UnreadMessages(more);
  }

  public UnreadMessages without(MailboxHeader header) {
    if (!messages.containsKey(header)) {
      return this;
    }
    var rest = new TreeMap<>(messages);
    rest.remove(header);
    return new UnreadMessages(rest);
  }

  public Optional<MailboxMessage> find(MailboxHeader header) {
    return Optional.ofNullable(messages.get(header));
  }

  private boolean hasRoomFor(MailboxMessage message) {
    var source = message.header().source();
    var held =
        messages.values().stream().filter(it -> it.header().source().equals(source)).toList();
    return held.size() < CAPACITY_PER_SOURCE
        && held.stream().mapToLong(MailboxMessage::size).sum() + message.size() <= BYTES_PER_SOURCE;
  }
}
